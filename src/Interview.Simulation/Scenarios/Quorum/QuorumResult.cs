using Interview.Simulation.Formulas.Quorums;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>The result of a <c>quorum</c> run, from which its facts, narration, and picture are made.</summary>
public sealed record QuorumResult(QuorumPlacement Placement, bool IsSloppy, Trace Trace)
{
    public QuorumSystem System => Placement.System;

    /// <summary>How many replicas can be down. With a sloppy quorum, only reads limit that.</summary>
    public int ToleratedCrashes => IsSloppy
        ? System.ReadCrashesTolerated.Value
        : Math.Min(System.ReadCrashesTolerated.Value, System.WriteCrashesTolerated.Value);

    /// <summary>The chance that a read among the live replicas is stale. Both operations have to work.</summary>
    public Explained<Fraction> GetMissChanceNow() =>
        QuorumSystem.Miss(Placement.LiveAtRead, Placement.Holders - Placement.HoldersDown, System.ReadQuorum);

    /// <summary>The chance that a read is stale once all replicas are back. The write has to work.</summary>
    public Explained<Fraction> GetMissChanceAfterReturn() =>
        QuorumSystem.Miss(System.Replicas, Placement.Holders, System.ReadQuorum);

    /// <summary>Gives the same roles to other replicas, so that the quorums overlap the least.</summary>
    /// <remarks>Replicas are interchangeable, so the outcome and the numbers stay the same.</remarks>
    /// <param name="down">The one-based numbers of the replicas to show as down, in ascending order.</param>
    public QuorumResult Rearrange(IReadOnlySet<int> down)
    {
        var live = Enumerable.Range(1, System.Replicas).Except(down).ToList();
        var holders = live.Take(Placement.Holders).ToList();
        var reachable = live.Skip(Placement.HoldersDown).ToList();
        if (Placement.HaveReturned)
        {
            reachable.AddRange(down);
        }

        var asked = reachable.TakeLast(Placement.Replicas.Count(replica => replica.IsAsked)).ToList();
        var replicas = Enumerable.Range(1, System.Replicas).Select(number => new ReplicaPlacement(
            Placement.Replicas[number - 1].Name,
            down.Contains(number),
            holders.Contains(number),
            asked.Contains(number)));
        var placement = Placement with { Replicas = [.. replicas] };
        return this with { Placement = placement, Trace = QuorumTrace.Build(placement) };
    }
}
