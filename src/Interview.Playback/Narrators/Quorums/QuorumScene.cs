using Interview.Playback.Drawing;

namespace Interview.Playback.Narrators.Quorums;

/// <summary>A row of replicas between a writer and a reader.</summary>
internal sealed record QuorumScene(
    QuorumScene.Client Writer,
    QuorumScene.Client Reader,
    IReadOnlyList<QuorumScene.Replica> Replicas,
    IReadOnlyList<QuorumScene.Replica> StandIns) : StageScene
{
    public override string Kind => "quorum";

    /// <summary>Returns the scene up to some time before either operation ends.</summary>
    public QuorumScene CutAt(double time)
    {
        return this with
        {
            Writer = Writer with { Result = null },
            Reader = Reader with { Result = null },
            Replicas = [.. Replicas.Select(Cut)],
            StandIns = [.. StandIns.Select(Cut)],
            End = time,
        };

        Replica Cut(Replica replica) => new(
            replica.Name,
            replica.WrittenAt <= time ? replica.WrittenAt : null,
            replica.ReadAt <= time ? replica.ReadAt : null,
            [.. replica.Outages.Where(at => at <= time)],
            Change: null);
    }

    /// <summary>The writer or the reader.</summary>
    /// <param name="Quorum">How many replies it needs.</param>
    /// <param name="Result">How its operation ends, or null if it doesn't.</param>
    internal sealed record Client(string Name, int Quorum, OperationResult? Result);

    internal sealed record OperationResult(double At, string Text, DesignOutcome? Look = null);

    /// <summary>A replica or a stand-in.</summary>
    /// <param name="WrittenAt">When it stores the write.</param>
    /// <param name="ReadAt">When the read reaches it.</param>
    /// <param name="Outages">When it goes down and comes back, alternately.</param>
    /// <param name="Change">The query that a tap on it applies.</param>
    internal sealed record Replica(
        string Name, double? WrittenAt, double? ReadAt, IReadOnlyList<double> Outages, string? Change);
}
