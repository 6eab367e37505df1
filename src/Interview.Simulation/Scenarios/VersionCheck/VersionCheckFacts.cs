using System.Collections.Immutable;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.VersionCheck;

/// <summary>The facts of the scenario <c>version-check</c>, for its worst order: all writers in lockstep.</summary>
internal static class VersionCheckFacts
{
    public static readonly ImmutableArray<FactDefinition> Definitions =
    [
        new("attempts", "Attempts in lockstep", "The total write attempts when writers run in lockstep.", "attempts"),
        new("successes", "Successes in lockstep", "How many writers have stored their change in the end.", "writers"),
        new("failed", "Failures in lockstep", "How many writers have given up or never succeed.", "writers"),
        new("rounds", "Rounds in lockstep", "How many rounds the writers keep trying.", "rounds"),
        new("time", "Time in lockstep", "When the last write is tried: rounds times the think time.", "milliseconds"),
    ];

    private static readonly WordValue WithoutEnd = new("without end");

    public static void AddFacts(RaceRunBuilder builder, RaceRun lockstep, LockstepRounds rounds, int thinkMs)
    {
        var failed = rounds.Writers - rounds.Successes;
        builder
            .Fact(
                "attempts",
                rounds.Attempts is { } attempts ? new WholeValue(attempts.Value) : WithoutEnd,
                lockstep,
                rounds.Attempts?.Steps ?? [])
            .Fact("successes", new WholeValue(rounds.Successes), lockstep, rounds.WhySuccesses)
            .Fact("failed", new WholeValue(failed), lockstep, new FormulaStep(
                "The other writers.",
                FormattableString.Invariant($"{rounds.Writers} - {rounds.Successes} = {failed}")));
        if (rounds.Rounds is not { } roundCount)
        {
            builder.Fact("rounds", WithoutEnd, lockstep).Fact("time", WithoutEnd, lockstep);
            return;
        }

        var totalMs = roundCount * thinkMs;
        builder
            .Fact("rounds", new WholeValue(roundCount), lockstep)
            .Fact("time", new WholeValue(totalMs), lockstep, new FormulaStep(
                "All writers have the same think time, so rounds run back to back.",
                FormattableString.Invariant($"{roundCount} * {thinkMs} ms = {totalMs} ms")));
    }
}
