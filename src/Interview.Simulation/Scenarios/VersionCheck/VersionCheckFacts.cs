using System.Collections.Immutable;
using System.Globalization;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.VersionCheck;

/// <summary>The facts of the scenario <c>version-check</c>: over all schedules, and in lockstep.</summary>
internal static class VersionCheckFacts
{
    /// <summary>Each writer takes two steps: a read and a conditional write.</summary>
    private const int StepsPerWriter = 2;

    /// <summary>The index of the program's <c>stored</c> counter, which counts the successful writes.</summary>
    private const int StoredCounter = 0;

    public static readonly ImmutableArray<FactDefinition> Definitions =
    [
        new("schedules", "Interleavings", "How many ways the reads and writes can interleave.", string.Empty),
        new("all-succeed", "All succeed", "How many interleavings let every first attempt succeed.", string.Empty),
        new("succeed-1", "One succeeds", "How many interleavings let one first attempt succeed.", string.Empty),
        new("succeed-2", "Two succeed", "How many interleavings let two first attempts succeed.", string.Empty),
        new("succeed-3", "Three succeed", "How many interleavings let three first attempts succeed.", string.Empty),
        new("succeed-4", "Four succeed", "How many interleavings let four first attempts succeed.", string.Empty),
        new("attempts", "Attempts in lockstep", "The total write attempts when writers run in lockstep.", "attempts"),
        new("successes", "Successes in lockstep", "How many writers have stored their change in the end.", "writers"),
        new("failed", "Failures in lockstep", "How many writers have given up or never succeed.", "writers"),
        new("rounds", "Rounds in lockstep", "How many rounds the writers keep trying.", "rounds"),
        new("time", "Time in lockstep", "When the last write is tried: rounds times the think time.", "milliseconds"),
    ];

    private static readonly WordValue TooMany = new("only for 2 to 4 writers");
    private static readonly WordValue WithoutEnd = new("without end");

    public static void AddFacts(RunBuilder builder, ScheduleSpace? space, LockstepRounds rounds, int thinkMs)
    {
        if (space is null)
        {
            builder.Fact("schedules", TooMany);
        }
        else
        {
            builder.Fact(
                "schedules",
                new WholeValue((int)space.Total),
                Interleavings.Count(rounds.Writers, StepsPerWriter).Steps);
        }

        builder.Fact("all-succeed", Succeeding(space, rounds.Writers), ExplainCount(space, rounds.Writers));
        for (var count = 1; count <= VersionCheckScenario.MaxScheduledWriters; count++)
        {
            builder.Fact(
                string.Create(CultureInfo.InvariantCulture, $"succeed-{count}"),
                Succeeding(space, count),
                ExplainCount(space, count));
        }

        AddLockstepFacts(builder, rounds, thinkMs);
    }

    private static void AddLockstepFacts(RunBuilder builder, LockstepRounds rounds, int thinkMs)
    {
        var failed = rounds.Writers - rounds.Successes;
        builder
            .Fact(
                "attempts",
                rounds.Attempts is { } attempts ? new WholeValue(attempts.Value) : WithoutEnd,
                rounds.Attempts?.Steps ?? [])
            .Fact("successes", new WholeValue(rounds.Successes), rounds.WhySuccesses)
            .Fact("failed", new WholeValue(failed), new FormulaStep(
                "The other writers.",
                FormattableString.Invariant($"{rounds.Writers} - {rounds.Successes} = {failed}")));
        if (rounds.Rounds is not { } roundCount)
        {
            builder.Fact("rounds", WithoutEnd).Fact("time", WithoutEnd);
            return;
        }

        var totalMs = roundCount * thinkMs;
        builder
            .Fact("rounds", new WholeValue(roundCount))
            .Fact("time", new WholeValue(totalMs), new FormulaStep(
                "All writers have the same think time, so rounds run back to back.",
                FormattableString.Invariant($"{roundCount} * {thinkMs} ms = {totalMs} ms")));
    }

    private static FactValue Succeeding(ScheduleSpace? space, int count) => space is null
        ? TooMany
        : new WholeValue((int)space.CountWhere(state => state.Counters[StoredCounter] == count));

    private static ImmutableArray<FormulaStep> ExplainCount(ScheduleSpace? space, int count)
    {
        if (space is null)
        {
            return [];
        }

        return
        [
            new FormulaStep(
                "Every interleaving is counted.",
                FormattableString.Invariant($"#({count} succeed) = {Succeeding(space, count).Text}")),
        ];
    }
}
