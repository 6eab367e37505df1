using System.Collections.Immutable;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios;

/// <summary>Extension methods that create step-by-step playbacks of scenarios.</summary>
public static class Playing
{
    /// <summary>Creates a playback of a completed run, with one step per event, positioned at the end.</summary>
    /// <returns>
    /// A playback that offers no choices. Its properties are the invariants. A failed invariant is marked as broken
    /// from the first violation on, or at the end if the trace shows none.
    /// </returns>
    public static IPlayback Recorded(this ScenarioRun run)
    {
        var last = run.Trace.Events.Length;
        var brokenAt = run.Trace.FirstViolation() is { } violation ? violation + 1 : last;
        var statuses = run.Verdicts.Select(verdict => new PropertyStatus(
            new ModelProperty(verdict.Invariant.Name, PropertyKind.Always),
            verdict.Holds ? PropertyStanding.Open : PropertyStanding.Broken,
            verdict.Holds ? null : brokenAt));
        var playback = new RecordedPlayback(run.Trace, [.. statuses]);
        playback.GoTo(last);
        return playback;
    }

    /// <summary>Replays choices on a scenario's model and returns the playback, positioned at the end.</summary>
    /// <param name="choices">The index of the action chosen at each step, or empty for the initial state.</param>
    /// <exception cref="ArgumentOutOfRangeException">
    /// A choice is invalid. The message gives the 1-based step and the valid choices.
    /// </exception>
    public static IPlayback Steered(
        this IPlayableScenario scenario, Settings settings, ImmutableArray<ushort> choices) =>
        scenario.Model(settings).Replay(choices);
}
