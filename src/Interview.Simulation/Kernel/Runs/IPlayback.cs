using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>An interactive run that can be stepped, rewound, and forked.</summary>
/// <remarks>
/// A run is a list of choices. Rewinding keeps the later steps until a different choice is made, and even then the
/// previous run remains available for comparison.
/// </remarks>
public interface IPlayback
{
    /// <summary>The current position: the number of steps taken.</summary>
    int Step { get; }

    /// <summary>The total number of recorded steps, including any after the current position.</summary>
    int Length { get; }

    /// <summary>
    /// The choice at each recorded step. The first <see cref="Step"/> choices lead to the current state.
    /// </summary>
    ImmutableArray<ushort> Choices { get; }

    /// <summary>The choices of the run that this run last branched from, or empty if it never branched.</summary>
    ImmutableArray<ushort> DepartedFrom { get; }

    /// <summary>The currently enabled actions; empty at the end of a run.</summary>
    ImmutableArray<PlayOption> Options { get; }

    /// <summary>The actions that a user might expect but that are currently disabled, with reasons.</summary>
    ImmutableArray<DisabledAction> Disabled { get; }

    /// <summary>The current status of each property, in the model's order.</summary>
    ImmutableArray<PropertyStatus> Properties { get; }

    /// <summary>The trace up to the current step.</summary>
    Trace Trace { get; }

    /// <summary>The hash of the current state.</summary>
    ulong StateFingerprint { get; }

    /// <summary>Takes an enabled action. After rewinding, a different choice discards the later steps.</summary>
    /// <param name="choice">The <see cref="PlayOption.Choice"/> of the option.</param>
    /// <exception cref="ArgumentOutOfRangeException">It is not one of the <see cref="Options"/>.</exception>
    void Choose(int choice);

    /// <summary>Moves to the state after a recorded step.</summary>
    /// <param name="step">From 0, before the first step, to <see cref="Length"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    void GoTo(int step);

    /// <summary>Moves back one step, or returns false at the start.</summary>
    bool Back();

    /// <summary>Replays the next recorded step, or returns false if there is none.</summary>
    bool Forward();

    /// <summary>Creates an independent run that shares this run's first steps.</summary>
    /// <param name="step">How many steps to keep, from 0 to <see cref="Length"/>.</param>
    /// <returns>The new run, whose <see cref="DepartedFrom"/> holds this run's choices.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    IPlayback Fork(int step);
}

/// <summary>An action that can be chosen next in an interactive run.</summary>
/// <param name="Choice">The action's index among the state's enabled actions, as stored in links.</param>
/// <param name="Name">A short label for the action.</param>
/// <param name="Event">
/// The first trace event that the action would add, or null. Its cause, kind, and lane identify the message, fault, and
/// process involved.
/// </param>
public sealed record PlayOption(ushort Choice, string Name, TraceEvent? Event)
{
    /// <summary>The lane of the process that acts, or null if that's unknown.</summary>
    public int? Lane { get; init; }

    /// <summary>Whether the action loses a message, although its first event is of another kind.</summary>
    public bool LosesMessage { get; init; }
}

/// <summary>The status of a property at one point in a run.</summary>
/// <param name="Property">The property.</param>
/// <param name="Standing">Whether a property is undecided, satisfied, or violated.</param>
/// <param name="Step">
/// The step at which the property was first violated or satisfied, from 0; null if undecided.
/// </param>
public sealed record PropertyStatus(ModelProperty Property, PropertyStanding Standing, int? Step);

/// <summary>Whether a property is undecided, satisfied, or violated.</summary>
public enum PropertyStanding
{
    /// <summary>The property has been neither violated nor satisfied so far.</summary>
    Open,

    /// <summary>The run reached a state that satisfies a Reachable or Eventually property.</summary>
    Met,

    /// <summary>
    /// A state violated an Always or Never property, or the run ended without satisfying an Eventually property.
    /// </summary>
    Broken,
}
