using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>Checks the <c>quorum</c> scenario's invariant, and explains it with the run's numbers.</summary>
internal static class QuorumVerdict
{
    public static InvariantVerdict Evaluate(Invariant invariant, QuorumPlacement placement) =>
        new(invariant, placement.Outcome != QuorumOutcome.Misses, Explain(placement));

    private static string Explain(QuorumPlacement placement) => placement switch
    {
        { Outcome: QuorumOutcome.WriteRefused } =>
            $"No guarantee applies: a write needs {ProseNumber.Count(placement.System.WriteQuorum, "replica")} "
            + $"and finds {placement.Live}, so none is acknowledged.",
        { Outcome: QuorumOutcome.Misses, HoldersDown: > 0 } =>
            $"{DescribeSum(placement)}: the read can be answered by replicas that don't have the write.",
        { Outcome: QuorumOutcome.Misses, HaveReturned: false } =>
            $"{DescribeSum(placement)}: "
            + $"{DescribeMisses(placement.WhileDown!, "read quorum", " among the replicas that are up")}.",
        { Outcome: QuorumOutcome.Misses } =>
            $"{DescribeSum(placement)}: once the replicas that were down are back, and before the write is "
            + $"handed to them, {DescribeMisses(placement.AfterReturn!, "possible read quorum")}.",
        { Outcome: QuorumOutcome.ReadRefused } =>
            $"{DescribeSum(placement)}. Now no read works: it needs "
            + $"{ProseNumber.Count(placement.System.ReadQuorum, "replica")} and finds {placement.LiveAtRead}. Once "
            + "the others are back, every read quorum sees the write.",
        _ => $"{DescribeSum(placement)}: every read quorum sees the write.",
    };

    private static string DescribeSum(QuorumPlacement placement)
    {
        var system = placement.System;
        var sum = placement.QuorumSum;
        var compared = $"{sum}, {(sum > system.Replicas ? "more" : "not more")} than N = {system.Replicas}";
        if (placement.StandIns == 0)
        {
            return $"W + R = {system.WriteQuorum} + {system.ReadQuorum} = {compared}";
        }

        return $"{ProseNumber.Count(placement.StandIns, "stand-in")} acknowledged, so {placement.Holders} of the N "
            + $"replicas {(placement.Holders == 1 ? "holds" : "hold")} the write, and {placement.Holders} + R = "
            + compared;
    }

    private static string DescribeMisses(ReadSetCount sets, string noun, string among = "") =>
        $"of {ProseNumber.Count(sets.Missing + sets.Seeing, noun)}{among}, "
        + $"{sets.Missing} {(sets.Missing == 1 ? "misses" : "miss")} the write";
}
