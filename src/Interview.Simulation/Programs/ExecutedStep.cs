using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Programs;

/// <summary>The data of the trace event in which a program's step runs, blocks, or is rolled back.</summary>
/// <param name="Thread">The name of the thread.</param>
/// <param name="Kind">What happens to the step.</param>
public sealed record ExecutedStep(string Thread, HappeningKind Kind)
{
    /// <summary>The shared variables that the step read, with their values.</summary>
    public ImmutableArray<StateChange> Reads { get; init; } = [];

    /// <summary>The mutex or the row that the step locked, or null.</summary>
    public string? Lock { get; init; }

    /// <summary>The name of the thread that a blocked step waits for, or null.</summary>
    public string? WaitsFor { get; init; }
}
