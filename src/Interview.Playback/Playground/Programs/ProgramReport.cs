using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;
using Interview.Simulation.Traces;

namespace Interview.Playback.Playground.Programs;

/// <summary>The results of checking all of a program's schedules.</summary>
/// <param name="Promise">What should be true at the end, as a sentence without its period.</param>
/// <param name="Counts">The schedule counts, or null if counting didn't finish.</param>
/// <param name="States">How many states were visited.</param>
/// <param name="Wrong">The schedule whose violation becomes inevitable earliest, or null if none was found.</param>
public sealed record ProgramReport(string Promise, RunTotals? Counts, int States, ProgramCounterexample? Wrong)
{
    /// <summary>A thread that retries can run for a long time.</summary>
    private const int MaxSampleTurns = 100;

    /// <summary>The shared variables before the first step.</summary>
    public required ImmutableArray<StateChange> Initial { get; init; }

    /// <summary>The run in which the threads take turns.</summary>
    public required Trace Sample { get; init; }

    /// <summary>Reads a program and counts its schedules.</summary>
    /// <param name="text">The program.</param>
    /// <param name="counting">Whether to count schedules or executions.</param>
    /// <param name="cancel">Ends the count early, with the numbers unknown.</param>
    /// <exception cref="FormatException">The text isn't a valid program; the message says where.</exception>
    internal static ProgramReport Analyze(string text, Counting counting, CancellationToken cancel)
    {
        var system = new ProgramSystem(ProgramText.Parse(text), counting);
        var promise = system.Program.Promise.IsEmpty
            ? "Every thread ends"
            : $"In the end {system.ToModel().Properties[0].Name["in the end ".Length..]}";
        var (space, states) = ScheduleSpace.Count(system, TryLimits.MaxStates, cancel);
        return new ProgramReport(
            promise,
            space is null ? null : new RunTotals(space.Total, space.Wrong),
            states,
            space?.ShortestWrong() is { } wrong ? ProgramCounterexample.Of(system, wrong) : null)
        {
            Initial =
            [
                .. system.Program.Variables.Select(
                    variable =>
                        new StateChange(variable.Name, variable.Initial.ToString(CultureInfo.InvariantCulture))),
            ],
            Sample = RunRoundRobin(system),
        };
    }

    private static Trace RunRoundRobin(ProgramSystem system)
    {
        var (choices, enabled, state) = (new List<ushort>(), new List<Turn>(), system.Initial);
        system.Enabled(state, enabled);
        while (enabled.Count > 0 && choices.Count < MaxSampleTurns)
        {
            choices.Add((ushort)(choices.Count % enabled.Count));
            system.TryApply(state, enabled[choices[^1]], out state);
            enabled.Clear();
            system.Enabled(state, enabled);
        }

        return system.ToModel().Replay(choices).Trace;
    }
}
