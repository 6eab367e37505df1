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
    /// <param name="violation">What's wrong with the run, even if it keeps the program's promise, or null.</param>
    /// <exception cref="ArgumentException">A turn is not possible.</exception>
    public static ProgramRun Of(ProgramSystem system, IEnumerable<Turn> turns, string? violation = null)
    {
        var narrator = new ProgramNarrator(system);
        var state = system.Initial;
        var taken = ImmutableArray.CreateBuilder<Turn>();
        var choices = ImmutableArray.CreateBuilder<ushort>();
        var enabled = new List<Turn>();
        foreach (var turn in turns)
        {
            enabled.Clear();
            system.Enabled(state, enabled);
            if (!system.TryApply(state, turn, out var next))
            {
                throw new ArgumentException($"Turn {taken.Count + 1} is not possible.", nameof(turns));
            }

            narrator.Step(state, turn, next);
            choices.Add((ushort)enabled.IndexOf(turn));
            taken.Add(turn);
            state = next;
        }

        if (violation is not null && !system.IsBroken(state))
        {
            narrator.AddViolation(violation);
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
