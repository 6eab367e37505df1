using System.Collections.Immutable;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>Shrinks a counterexample or witness to as few actions as possible.</summary>
/// <remarks>
/// Applies ddmin to the run's actions (A. Zeller, R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input",
/// IEEE TSE 28(2), 2002, section 3), skipping actions that become disabled. No single action can be removed from the
/// result. A search then checks for a shorter run.
/// </remarks>
public static class Reduction
{
    /// <summary>Shrinks a run while preserving its violation or witness of a property.</summary>
    /// <typeparam name="TState">The state type.</typeparam>
    /// <typeparam name="TAction">The action type, which must have value equality.</typeparam>
    /// <param name="actions">The actions of the run, in order.</param>
    /// <param name="property">
    /// The property that the run violates or witnesses; any kind except Eventually and AlwaysReachable.
    /// </param>
    /// <param name="options">The limits of the search that proves minimality. Its depth limit is overridden.</param>
    /// <param name="cancel">Ends the search early, leaving the run reduced but not proven shortest.</param>
    /// <returns>A run that ends at the first state that violates or witnesses the property.</returns>
    /// <exception cref="ArgumentException">
    /// The run doesn't violate or witness the property, or its kind is Eventually.
    /// </exception>
    public static ReducedRun<TState, TAction> Of<TState, TAction>(
        ISystem<TState, TAction> system,
        IReadOnlyList<TAction> actions,
        Property<TState> property,
        ExploreOptions options,
        CancellationToken cancel)
        where TState : IEquatable<TState>
    {
        if (property.Kind == PropertyKind.Eventually)
        {
            throw new ArgumentException("No single state decides a property of kind Eventually.", nameof(property));
        }

        Path<TState, TAction>? Try(IReadOnlyList<TAction> candidate) => Attempt(system, candidate, property);
        var deciding = Try(actions)
            ?? throw new ArgumentException($"The run does not decide \"{property.Name}\".", nameof(actions));
        var reduced = Ddmin(deciding, Try);
        return SearchForShorter(system, reduced, property, options, cancel);
    }

    private static Path<TState, TAction> Ddmin<TState, TAction>(
        Path<TState, TAction> failing, Func<IReadOnlyList<TAction>, Path<TState, TAction>?> attempt)
    {
        var parts = 2;
        while (failing.Actions.Length > 0)
        {
            var actions = failing.Actions;
            parts = Math.Min(parts, actions.Length);
            var ranges = Enumerable.Range(0, parts)
                .Select(part => (From: actions.Length * part / parts, To: actions.Length * (part + 1) / parts))
                .ToArray();
            var complements = ranges.Select(range => actions.RemoveRange(range.From, range.To - range.From));
            if (FindFirstFailing(ranges.Select(range => actions[range.From..range.To])) is { } subset)
            {
                failing = subset;
                parts = 2;
            }
            else if (FindFirstFailing(complements) is { } rest)
            {
                failing = rest;
                parts = Math.Max(parts - 1, 2);
            }
            else if (parts == actions.Length)
            {
                break;
            }
            else
            {
                parts *= 2;
            }

            // A part may still be the whole run: only a shorter one is progress.
            Path<TState, TAction>? FindFirstFailing(IEnumerable<ImmutableArray<TAction>> candidates) => candidates
                .Where(candidate => candidate.Length < actions.Length)
                .Select(candidate => attempt(candidate))
                .FirstOrDefault(path => path is not null);
        }

        return failing;
    }

    /// <summary>
    /// Replays the actions that are enabled until the property is decided, or returns null if it never is.
    /// </summary>
    private static Path<TState, TAction>? Attempt<TState, TAction>(
        ISystem<TState, TAction> system, IReadOnlyList<TAction> actions, Property<TState> property)
        where TState : IEquatable<TState>
    {
        var run = new PathBuilder<TState, TAction>(system, system.Initial);
        foreach (var action in actions)
        {
            if (property.IsDecidedBy(run.Last))
            {
                break;
            }

            run.TryStep((enabled, _) => EqualityComparer<TAction>.Default.Equals(enabled, action));
        }

        return property.IsDecidedBy(run.Last) ? run.Build() : null;
    }

    private static ReducedRun<TState, TAction> SearchForShorter<TState, TAction>(
        ISystem<TState, TAction> system,
        Path<TState, TAction> reduced,
        Property<TState> property,
        ExploreOptions options,
        CancellationToken cancel)
        where TState : IEquatable<TState>
    {
        if (reduced.Actions.IsEmpty)
        {
            return new(reduced, IsShortest: true, States: 1);
        }

        var limits = options with { MaxDepth = reduced.Actions.Length, StopWhenDecided = true };
        var search = Explorer.Search(system, [property], limits, cancel).OrThrow();
        if (search.Verdicts[0].Path is { } shorter)
        {
            return new(shorter, IsShortest: true, search.Distinct);
        }

        var isCovered = search.End is SearchEnd.Exhausted or SearchEnd.DepthBound;
        return new(reduced, isCovered, search.Distinct);
    }
}

/// <summary>The result of shrinking a counterexample or witness.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <typeparam name="TAction">The action type.</typeparam>
/// <param name="Path">The run.</param>
/// <param name="IsShortest">
/// Whether a search proved that no run of fewer actions does the same; false if it ended before it could tell.
/// </param>
/// <param name="States">How many distinct states that search visited.</param>
public sealed record ReducedRun<TState, TAction>(Path<TState, TAction> Path, bool IsShortest, long States);
