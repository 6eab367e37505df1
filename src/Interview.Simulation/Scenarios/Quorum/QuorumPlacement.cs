using System.Collections.Immutable;
using Interview.Simulation.Formulas.Quorums;

namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>Diagram data for one run: which replicas store a write, and which the following read queries.</summary>
/// <param name="System">N, W and R.</param>
/// <param name="Replicas">The N replicas, S1 first.</param>
/// <param name="StandIns">Nodes outside the N that acknowledged the write; reads never ask them.</param>
/// <param name="Outcome">How the run ends.</param>
/// <param name="HaveReturned">
/// Whether the read occurs after the failed replicas recover but before they get the write. If false, they're still
/// down.
/// </param>
/// <param name="WhileDown">
/// The read quorum counts among live replicas, or null if the write or read is rejected.
/// </param>
/// <param name="AfterReturn">
/// The read quorum counts after all replicas recover, or null if the write is rejected.
/// </param>
public sealed record QuorumPlacement(
    QuorumSystem System,
    ImmutableArray<ReplicaPlacement> Replicas,
    int StandIns,
    QuorumOutcome Outcome,
    bool HaveReturned,
    ReadSetCount? WhileDown,
    ReadSetCount? AfterReturn)
{
    /// <summary>The number of replicas that are up during the write, from 0 to N.</summary>
    public int Live => Replicas.Count(replica => !replica.IsDown);

    /// <summary>The number of replicas that store the write, excluding stand-ins, from 0 to W.</summary>
    public int Holders => Replicas.Count(replica => replica.HoldsWrite);

    /// <summary>Whether the write reaches a quorum, including any sloppy-quorum stand-ins.</summary>
    public bool WriteWorks => Outcome != QuorumOutcome.WriteRefused;

    /// <summary>Whether the live replicas are enough for a read quorum.</summary>
    public bool ReadWorks => LiveAtRead >= System.ReadQuorum;

    /// <summary>How many replicas go down after they store the write. If any do, all others are up.</summary>
    public int HoldersDown { get; init; }

    public int LiveAtRead => HoldersDown > 0 ? System.Replicas - HoldersDown : Live;

    /// <summary>W + R, not counting stand-ins.</summary>
    public int QuorumSum => System.WriteQuorum - StandIns + System.ReadQuorum;
}

/// <summary>One replica's role in a quorum write and the read that follows it.</summary>
/// <param name="Name">Its name, S1 to S7.</param>
/// <param name="IsDown">Whether it is down when the write is made.</param>
/// <param name="HoldsWrite">Whether it has stored the write.</param>
/// <param name="IsAsked">Whether the read asks it.</param>
public sealed record ReplicaPlacement(string Name, bool IsDown, bool HoldsWrite, bool IsAsked);

/// <summary>The numbers of possible read quorums that see and that miss a write.</summary>
/// <param name="Seeing">Sets with at least one replica that holds the write.</param>
/// <param name="Missing">Sets without such a replica.</param>
public sealed record ReadSetCount(int Seeing, int Missing);

/// <summary>The outcome of a quorum write and the read that follows it.</summary>
public enum QuorumOutcome
{
    /// <summary>The read returns the acknowledged write.</summary>
    Sees,

    /// <summary>The read returns the stale value from before the acknowledged write.</summary>
    Misses,

    /// <summary>The write is rejected because too few replicas are up. Nothing is stored or read.</summary>
    WriteRefused,

    /// <summary>The write is acknowledged, but the read is rejected because too few replicas are up.</summary>
    ReadRefused,
}
