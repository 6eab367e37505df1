using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Programs;

/// <summary>One run of a program.</summary>
/// <param name="Turns">The thread that was scheduled at each step.</param>
/// <param name="Choices">Each turn's index among the enabled turns, as stored in links.</param>
/// <param name="Last">The final state.</param>
/// <param name="Trace">The run's trace.</param>
internal sealed record ProgramRun(
    ImmutableArray<Turn> Turns, ImmutableArray<ushort> Choices, ProgramState Last, Trace Trace)
{
    /// <summary>Runs a program with a given schedule.</summary>
    /// <param name="system">The program.</param>
    /// <param name="turns">The schedule. Each turn must be enabled when it is reached.</param>
    /// <exception cref="ArgumentException">A turn is not possible.</exception>
    public static ProgramRun Of(ProgramSystem system, IEnumerable<Turn> turns) =>
        Of(system, turns.Select(turn => (turn, AtMicroseconds: (long?)null)));

    /// <summary>Runs a program with a schedule of timestamped turns.</summary>
    /// <param name="system">The program.</param>
    /// <param name="turns">The turns with their times since the start, in microseconds, or null.</param>
    /// <exception cref="ArgumentException">A turn is not possible.</exception>
    public static ProgramRun Of(ProgramSystem system, IEnumerable<(Turn Turn, long? AtMicroseconds)> turns)
    {
        var narrator = new ProgramNarrator(system);
        var state = system.Initial;
        var taken = ImmutableArray.CreateBuilder<Turn>();
        var choices = ImmutableArray.CreateBuilder<ushort>();
        var enabled = new List<Turn>();
        foreach (var (turn, at) in turns)
        {
            enabled.Clear();
            system.Enabled(state, enabled);
            if (!system.TryApply(state, turn, out var next))
            {
                throw new ArgumentException($"Turn {taken.Count + 1} is not possible.", nameof(turns));
            }

            narrator.At(at);
            narrator.Step(state, turn, next);
            choices.Add((ushort)enabled.IndexOf(turn));
            taken.Add(turn);
            state = next;
        }

        return new ProgramRun(taken.ToImmutable(), choices.ToImmutable(), state, narrator.Build());
    }

    /// <summary>Runs a program to completion with round-robin scheduling, so that its threads contend.</summary>
    /// <param name="system">The program.</param>
    public static ProgramRun InTurn(ProgramSystem system)
    {
        var turns = new List<Turn>();
        var state = system.Initial;
        var enabled = new List<Turn>();
        var previousThread = -1;
        while (!system.IsLast(state))
        {
            enabled.Clear();
            system.Enabled(state, enabled);
            var turn = enabled.FirstOrDefault(turn => turn.Thread > previousThread, enabled[0]);
            system.TryApply(state, turn, out state);
            turns.Add(turn);
            previousThread = turn.Thread;
        }

        return Of(system, turns);
    }
}
