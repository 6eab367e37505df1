using System.Collections.Immutable;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>A non-generic view of a system that can be stepped through and model checked.</summary>
public interface IModel
{
    /// <summary>The properties checked on this model's runs, in display order.</summary>
    ImmutableArray<ModelProperty> Properties { get; }

    /// <summary>Starts a run at the initial state.</summary>
    IPlayback Start();

    /// <summary>Replays a list of choices and returns the run, positioned after the last one.</summary>
    /// <param name="choices">The index chosen at each step.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// A choice isn't enabled. The message gives the one-based step and the valid choices.
    /// </exception>
    IPlayback Replay(IReadOnlyList<ushort> choices);

    /// <summary>Runs the model with a chooser until it ends or reaches a step limit.</summary>
    /// <param name="chooser">The strategy that picks each action, among those that have an effect.</param>
    /// <param name="maxSteps">The maximum number of steps; at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="maxSteps"/> is negative.</exception>
    IPlayback Run(IChooser chooser, int maxSteps);

    /// <summary>
    /// Searches all runs for a counterexample to a property, or a witness if it is a reachability property.
    /// </summary>
    /// <param name="property">The name of one of the <see cref="Properties"/>.</param>
    /// <param name="options">Limits and pruning; the search ends when the property has its verdict.</param>
    /// <param name="cancel">Ends the search early, with the verdict unknown.</param>
    /// <exception cref="ArgumentException">There is no such property.</exception>
    Finding Search(string property, ExploreOptions options, CancellationToken cancel);

    /// <summary>Searches as <see cref="Search"/> does, starting from the state after the given choices.</summary>
    /// <param name="choices">The index chosen at each of these steps.</param>
    /// <param name="property">The name of one of the <see cref="Properties"/>.</param>
    /// <param name="options">Limits and pruning; a path is counted from the state after these steps.</param>
    /// <param name="cancel">Ends the search early, with the verdict unknown.</param>
    /// <returns>The result. Its choices and loop position are relative to the start of the whole run.</returns>
    /// <exception cref="ArgumentException">There is no such property.</exception>
    /// <exception cref="ArgumentOutOfRangeException">
    /// A choice isn't enabled. The message gives the one-based step and the valid choices.
    /// </exception>
    /// <remarks>Violations and witnesses before the starting state are ignored.</remarks>
    Finding SearchFrom(
        IReadOnlyList<ushort> choices, string property, ExploreOptions options, CancellationToken cancel);

    /// <summary>Counts all runs, and those that violate a property, exactly and without enumerating them.</summary>
    /// <param name="property">The name of one of the <see cref="Properties"/>.</param>
    /// <param name="maxStates">
    /// The maximum states to visit, from 1 to <see cref="ExploreOptions.LargestBudget"/>.
    /// </param>
    /// <param name="cancel">Ends the count early, with the numbers unknown.</param>
    /// <exception cref="ArgumentException">There is no such property, or the budget is out of range.</exception>
    /// <remarks>
    /// A run is a maximal sequence of choices, and two choices with the same effect give two runs. A run is wrong if
    /// any state violates the property (Always, Never), or if it ends without satisfying it (Eventually, Reachable).
    /// For programs, <see cref="Programs.Counting"/> defines what counts as a run.
    /// </remarks>
    RunCount Count(string property, int maxStates, CancellationToken cancel);
}

/// <summary>The name and kind of a model's property.</summary>
/// <param name="Name">The property in a few words.</param>
/// <param name="Kind">Specifies when a property's predicate must be true.</param>
public sealed record ModelProperty(string Name, PropertyKind Kind);

/// <summary>The result of checking one property of a model.</summary>
/// <param name="Outcome">The verdict.</param>
/// <param name="Choices">
/// The counterexample or witness as choices to replay; null if the verdict has none.
/// </param>
/// <param name="LoopStart">The step after which the run loops forever, or null if it doesn't loop.</param>
/// <param name="Extent">The size of the search behind the verdict, and why it ended.</param>
public sealed record Finding(Outcome Outcome, ImmutableArray<ushort>? Choices, int? LoopStart, SearchExtent Extent)
{
    /// <summary>The number of distinct states explored to reach the verdict.</summary>
    public long States => Extent.Distinct;
}
