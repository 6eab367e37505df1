using System.Globalization;
using System.Numerics;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters.Protocols.PrimaryBackup;

/// <summary>
/// A register with a primary that ships its log to backups, and a monitor that promotes a backup when it suspects the
/// primary.
/// </summary>
/// <param name="options">The replication and failover settings of a primary-backup group.</param>
/// <remarks>
/// P. Alsberg, J. Day, "A Principle for Resilient Sharing of Distributed Resources", ICSE 1976; N. Budhiraja et al.,
/// "The Primary-Backup Approach", in S. Mullender (ed.), "Distributed Systems", 2nd edition, 1993, chapter 8. The
/// epochs that fence a replaced primary are the configuration numbers of Vertical Paxos II (L. Lamport, D. Malkhi, L.
/// Zhou, PODC 2009). The monitor relies on heartbeats and can be wrong; in an untimed run, it can suspect the primary
/// at any step. It never fails here, whereas a real system would replicate it. A primary ships its whole log, so the
/// next write repairs a lost one. A restarted replica is a backup. Not modeled: reads and adding replicas.
/// </remarks>
internal sealed class PrimaryBackupNode(ReplicationOptions options)
    : INode<ReplicationProcess, ReplicationMessage>, INarratedNode<ReplicationProcess, ReplicationMessage>
{
    internal const int WriteTimer = 0;
    internal const int HeartbeatTimer = 1;
    internal const int SuspicionTimer = 2;

    private readonly Replication _replication = new(options.Validate());

    /// <summary>The replication and failover settings of a primary-backup group.</summary>
    public ReplicationOptions Options { get; } = options;

    /// <inheritdoc/>
    public ReplicationProcess Start(int self, Effects<ReplicationMessage> effects)
    {
        if (self < Options.Replicas)
        {
            var replica = new Replica(Epoch: 0, LogEpoch: 0, Log: []);
            if (self == 0)
            {
                return _replication.Lead(replica, effects);
            }

            return replica;
        }

        if (self == Options.Monitor)
        {
            SetSuspicionTimer(epoch: 0, effects);
            return new Monitor(Epoch: 0, Primary: 0);
        }

        SetWriteTimer(sent: 0, effects);
        return new ReplicationClient(Sent: 0, Target: 0, Acknowledged: []);
    }

    /// <inheritdoc/>
    public ReplicationProcess On(
        int self,
        in ReplicationProcess state,
        in Input<ReplicationMessage> input,
        Effects<ReplicationMessage> effects) => (state, input.Kind) switch
        {
            (Replica node, InputKind.Deliver) => _replication.OnMessage(self, node, input.From, input.Message, effects),
            (Replica node, _) => _replication.SendHeartbeat(node, effects),
            (Monitor node, InputKind.Deliver) => OnMonitorMessage(node, input.From, input.Message, effects),
            (Monitor node, _) => Seal(node, effects),
            (ReplicationClient node, InputKind.Deliver) => OnClientMessage(node, input.Message),
            (ReplicationClient node, _) => Write(node, effects),
        };

    /// <inheritdoc/>
    public ReplicationProcess Restart(
        int self, in ReplicationProcess crashed, Effects<ReplicationMessage> effects) =>
        crashed is Replica node ? new Replica(node.Epoch, node.LogEpoch, node.Log) : crashed;

    /// <inheritdoc/>
    public void AddTo(in ReplicationProcess state, Fingerprint digest)
    {
        switch (state)
        {
            case Replica node:
                digest.Add(node.Epoch).Add(node.LogEpoch).Add(node.IsPrimary ? 1 : 0).Add(node.Answered);
                Add(node.Log, digest);
                Add(node.Held, digest);
                break;
            case Monitor node:
                digest.Add(node.Epoch).Add(node.Primary).Add((long)node.Heard).Add(node.Candidate).Add(node.LogEpoch)
                    .Add(node.Count);
                break;
            case ReplicationClient node:
                digest.Add(node.Sent).Add(node.Target);
                Add(node.Acknowledged, digest);
                break;
        }
    }

    /// <inheritdoc/>
    public void AddTo(in ReplicationMessage message, Fingerprint digest)
    {
        digest.Add((int)message.Kind).Add(message.Epoch).Add(message.Number);
        Add(message.Log, digest);
    }

    /// <inheritdoc/>
    public Lane Lane(int self)
    {
        if (self < Options.Replicas)
        {
            return new(string.Create(CultureInfo.InvariantCulture, $"S{self + 1}"), "replica");
        }

        return self == Options.Monitor ? new("M", "monitor") : new("C", "client");
    }

    /// <inheritdoc/>
    public string Describe(in ReplicationMessage message) => ReplicationText.DescribeMessage(message);

    /// <inheritdoc/>
    public void Describe(int self, in ReplicationProcess state, ICollection<StateChange> into) =>
        ReplicationText.DescribeState(state, into);

    /// <inheritdoc/>
    public string DescribeTimer(int timer) => timer switch
    {
        WriteTimer => "the write timer",
        HeartbeatTimer => "the heartbeat timer",
        _ => "the suspicion timer",
    };

    private Monitor Seal(Monitor state, Effects<ReplicationMessage> effects)
    {
        var epoch = state.Epoch + 1;
        effects.Note($"M suspects S{state.Primary + 1} and begins epoch {epoch}.");
        for (var replica = 0; replica < Options.Replicas; replica++)
        {
            if (replica != state.Primary)
            {
                effects.Send(replica, new(ReplicationMessageKind.Seal, epoch));
            }
        }

        return new Monitor(epoch, state.Primary);
    }

    private Monitor OnMonitorMessage(
        Monitor state, int from, in ReplicationMessage message, Effects<ReplicationMessage> effects)
    {
        if (message.Kind == ReplicationMessageKind.Heartbeat)
        {
            if (from == state.Primary)
            {
                SetSuspicionTimer(state.Epoch, effects);
            }

            return state;
        }

        var heard = state.Heard | (1UL << from);
        var earlierReplies = BitOperations.PopCount(state.Heard);
        var isNewReply = message.Kind == ReplicationMessageKind.Sealed && heard != state.Heard;
        if (!isNewReply || earlierReplies == Options.RequiredReplies)
        {
            return state;
        }

        var after = IsBetterCandidate(message, state)
            ? state with { Heard = heard, Candidate = from, LogEpoch = message.Epoch, Count = message.Number }
            : state with { Heard = heard };
        if (earlierReplies + 1 == Options.RequiredReplies)
        {
            return Promote(after, effects);
        }

        return after;
    }

    private bool IsBetterCandidate(in ReplicationMessage reply, Monitor state)
    {
        if (state.Candidate < 0)
        {
            return true;
        }

        var isMoreAdvanced = (reply.Epoch, reply.Number).CompareTo((state.LogEpoch, state.Count)) > 0;
        return Options.Promotion == Promotion.MostAdvanced ? isMoreAdvanced : !isMoreAdvanced;
    }

    private Monitor Promote(Monitor state, Effects<ReplicationMessage> effects)
    {
        effects.Send(state.Candidate, new(ReplicationMessageKind.Promote, state.Epoch));
        effects.Send(Options.Client, new(ReplicationMessageKind.Moved, state.Epoch, state.Candidate));
        SetSuspicionTimer(state.Epoch, effects);
        return state with { Primary = state.Candidate };
    }

    private ReplicationClient Write(ReplicationClient state, Effects<ReplicationMessage> effects)
    {
        var number = state.Sent + 1;
        effects.Send(state.Target, new(ReplicationMessageKind.Write, Epoch: 0, number));
        SetWriteTimer(number, effects);
        return state with { Sent = number };
    }

    private static ReplicationClient OnClientMessage(ReplicationClient state, in ReplicationMessage message)
    {
        if (message.Kind == ReplicationMessageKind.Moved)
        {
            return state with { Target = message.Number };
        }

        if (state.Acknowledged.Contains(message.Number))
        {
            return state;
        }

        return state with { Acknowledged = state.Acknowledged.Add(message.Number) };
    }

    private void SetSuspicionTimer(int epoch, Effects<ReplicationMessage> effects)
    {
        if (epoch < Options.MaxFailovers)
        {
            effects.SetTimer(SuspicionTimer, Options.SuspicionMicroseconds, Options.SuspicionMicroseconds);
        }
    }

    private void SetWriteTimer(int sent, Effects<ReplicationMessage> effects)
    {
        if (sent < Options.Writes)
        {
            effects.SetTimer(WriteTimer, Options.WriteMicroseconds, Options.WriteMicroseconds);
        }
    }

    private static void Add(Sequence<int> numbers, Fingerprint digest)
    {
        digest.Add(numbers.Count);
        foreach (var number in numbers)
        {
            digest.Add(number);
        }
    }
}
