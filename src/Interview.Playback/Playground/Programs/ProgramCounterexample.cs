using Interview.Simulation.Programs;
using Interview.Simulation.Traces;

namespace Interview.Playback.Playground.Programs;

/// <summary>An execution of a program that violates its invariant.</summary>
/// <param name="Schedule">The threads in the order of their turns, such as <c>ABAB</c>.</param>
/// <param name="DecidedAfter">The number of turns after which every continuation violates the invariant.</param>
/// <param name="Trace">The execution's events.</param>
public sealed record ProgramCounterexample(string Schedule, int DecidedAfter, Trace Trace)
{
    /// <summary>Runs the turns of a schedule.</summary>
    internal static ProgramCounterexample Of(ProgramSystem system, WrongSchedule wrong)
    {
        var choices = new List<ushort>();
        var state = system.Initial;
        foreach (var turn in wrong.Turns)
        {
            var enabled = new List<Turn>();
            system.Enabled(state, enabled);
            choices.Add((ushort)enabled.IndexOf(turn));
            system.TryApply(state, turn, out state);
        }

        return new ProgramCounterexample(
            ScheduleText.Print(system.Program, wrong.Turns),
            wrong.DecidedAfter,
            system.ToModel().Replay(choices).Trace);
    }
}
