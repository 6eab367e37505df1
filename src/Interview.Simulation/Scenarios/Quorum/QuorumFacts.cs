using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>The facts of the scenario <c>quorum</c>.</summary>
public static class QuorumFacts
{
    internal static readonly FactDefinition Overlap = new(
        "overlap",
        "Overlap",
        "The minimum number of replicas that any read quorum shares with any write quorum.",
        "replicas");

    internal static readonly FactDefinition WriteTolerates = new(
        "write-tolerates", "Crashes that writes survive", "How many replicas can be down while writes still work.",
        "crashes");

    internal static readonly FactDefinition ReadTolerates = new(
        "read-tolerates", "Crashes that reads survive", "How many replicas can be down while reads still work.",
        "crashes");

    internal static readonly FactDefinition WriteSetsMeet = new(
        "write-sets-meet", "Write quorums overlap", "Whether any two write quorums share a replica.", string.Empty);

    internal static readonly FactDefinition Works = new(
        "works",
        "What still works",
        "The operations that can reach enough replicas while some are down.",
        string.Empty);

    public static readonly FactDefinition Miss = new(
        "miss",
        "Stale read chance",
        "The chance that a random read quorum misses the acknowledged write, with every replica up throughout.",
        string.Empty);

    internal static readonly FactDefinition MissNow = new(
        "miss-now",
        "Stale read chance now",
        "The same chance for a read among the live replicas, after a write that only they could store.",
        string.Empty);

    internal static readonly FactDefinition MissAfterReturn = new(
        "miss-after-return",
        "Stale read chance after recovery",
        "The same chance once the down replicas are back, but before they receive the write.",
        string.Empty);

    internal static readonly ImmutableArray<FactDefinition> Definitions =
        [Overlap, WriteTolerates, ReadTolerates, WriteSetsMeet, Works, Miss, MissNow, MissAfterReturn];

    /// <summary>Enough samples to come within one point of the exact value in about a millisecond.</summary>
    private const int Trials = 20_000;

    private static readonly WordValue NoWrite = new("no write");
    private static readonly WordValue NoRead = new("no read");

    /// <summary>Computes all facts of a run, in definition order.</summary>
    internal static ImmutableArray<Fact> Compute(QuorumResult result, ulong seed)
    {
        var system = result.System;
        return
        [
            Explain(Overlap, system.Overlap, value => new WholeValue(value)),
            Explain(WriteTolerates, system.WriteCrashesTolerated, value => new WholeValue(value)),
            Explain(ReadTolerates, system.ReadCrashesTolerated, value => new WholeValue(value)),
            Explain(WriteSetsMeet, system.WriteQuorumsIntersect, value => new YesNoValue(value)),
            WhatWorks(result.Placement),
            Explain(Miss, system.MissProbability, value => new FractionValue(value)) with
            {
                Sampled = system.SampleMissProbability(Trials, new Xoshiro256(seed)),
            },
            ChanceNow(result),
            ChanceAfterReturn(result),
        ];
    }

    private static Fact WhatWorks(QuorumPlacement placement)
    {
        var word = (placement.WriteWorks, placement.ReadWorks) switch
        {
            (true, true) => "both",
            (false, true) => "reads only",
            (true, false) => "writes only",
            (false, false) => "neither",
        };
        return new Fact(
            Works, new WordValue(word), [ExplainWriteQuorum(placement), ExplainReadQuorum(placement)], Sampled: null);
    }

    private static Fact ChanceNow(QuorumResult result) => result.Placement switch
    {
        { WriteWorks: false } => NotApplicable(MissNow, NoWrite, ExplainWriteQuorum(result.Placement)),
        { ReadWorks: false } => NotApplicable(MissNow, NoRead, ExplainReadQuorum(result.Placement)),
        _ => Explain(MissNow, result.GetMissChanceNow(), value => new FractionValue(value)),
    };

    private static Fact ChanceAfterReturn(QuorumResult result) => result.Placement.WriteWorks
        ? Explain(MissAfterReturn, result.GetMissChanceAfterReturn(), value => new FractionValue(value))
        : NotApplicable(MissAfterReturn, NoWrite, ExplainWriteQuorum(result.Placement));

    private static Fact NotApplicable(FactDefinition definition, WordValue reason, FormulaStep step) =>
        new(definition, reason, [step], Sampled: null);

    private static Fact Explain<T>(FactDefinition definition, Explained<T> explained, Func<T, FactValue> value) =>
        new(definition, value(explained.Value), explained.Steps, Sampled: null);

    private static FormulaStep ExplainWriteQuorum(QuorumPlacement placement)
    {
        var note = placement.StandIns == 0 ? string.Empty : $" (with {placement.StandIns} outside the N)";
        return ExplainQuorum("write", "W", placement.System.WriteQuorum, placement.Live + placement.StandIns, note);
    }

    private static FormulaStep ExplainReadQuorum(QuorumPlacement placement) =>
        ExplainQuorum("read", "R", placement.System.ReadQuorum, placement.LiveAtRead, string.Empty);

    private static FormulaStep ExplainQuorum(string operation, string letter, int quorum, int nodes, string note)
    {
        var hasQuorum = nodes >= quorum;
        var verdict = hasQuorum ? "works" : "is refused";
        var sign = hasQuorum ? ">=" : "<";
        return new FormulaStep(
            $"A {operation} {verdict}: it needs {letter} answers and finds "
            + $"{ProseNumber.Count(nodes, "live node")}{note}.",
            $"{nodes} {sign} {quorum} = {letter}");
    }
}
