using System.Globalization;
using System.Numerics;
using System.Runtime.InteropServices;
using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.QuorumInversion;

/// <summary>
/// Replicas of one value, a writer, and two readers. The first reader notifies the second when it finishes, so the
/// reads are provably not concurrent.
/// </summary>
/// <remarks>
/// A read takes the newest of R responses. With write-back, it stores a new value on the responding replicas before
/// returning (H. Attiya, A. Bar-Noy, and D. Dolev, JACM 42(1), 1995, section 3). With a leader, the writer contacts
/// only the first replica, which replicates the write. The leader acknowledges the write and exposes it to reads once a
/// write quorum has stored it.
/// </remarks>
internal sealed class InversionNode(InversionRules rules)
    : INode<InversionProcess, InversionMessage>, INarratedNode<InversionProcess, InversionMessage>
{
    public const long Read = 0;
    public const long Write = 1;
    public const int Leader = 0;

    private const ulong LeaderOnly = 1UL << Leader;

    public int Writer => rules.Replicas;

    public int FirstReader => rules.Replicas + 1;

    public int SecondReader => rules.Replicas + 2;

    public int Processes => rules.Replicas + 3;

    private ulong All => (1UL << rules.Replicas) - 1;

    public InversionProcess Start(int self, Effects<InversionMessage> effects)
    {
        if (self == Writer)
        {
            effects.Invoke(Write);
            var recipients = rules.HasLeader ? LeaderOnly : All;
            Send(recipients & ~rules.Holders, new(InversionMessageKind.Store, IsNew: true), effects);
            return OnWriteAck(new InversionProcess { Stored = rules.Holders }, effects);
        }

        if (self == FirstReader)
        {
            return BeginRead(rules.FirstAsked, effects);
        }

        var hasNew = self < rules.Replicas && Contains(rules.Holders, self);
        if (hasNew && IsLeader(self))
        {
            return Copy(rules.Holders, effects);
        }

        return new InversionProcess { HasNew = hasNew };
    }

    public InversionProcess On(
        int self, in InversionProcess state, in Input<InversionMessage> input, Effects<InversionMessage> effects)
    {
        var senderBit = 1UL << input.From;
        var message = input.Message;
        switch (message.Kind)
        {
            case InversionMessageKind.Store when IsLeader(self):
                return AckIfCommitted(Copy(LeaderOnly, effects), before: 0, effects);
            case InversionMessageKind.Store:
                effects.Send(input.From, new(InversionMessageKind.Stored, IsNew: true));
                return state with { HasNew = true };
            case InversionMessageKind.Ask:
                effects.Send(input.From, new(InversionMessageKind.Answer, ReturnsNewValue(self, state)));
                return state;
            case InversionMessageKind.Word when state.Stage == ReaderStage.Idle:
                return BeginRead(rules.IsSameSet ? message.Set : rules.SecondAsked, effects);
            case InversionMessageKind.Answer when state.Stage == ReaderStage.Asks:
                var heard = state with { Heard = state.Heard | senderBit, HasNew = state.HasNew || message.IsNew };
                return OnReadResponse(self, heard, effects);
            case InversionMessageKind.Stored when state.Stage == ReaderStage.WritesBack:
                return OnWriteBackAck(self, state with { Stored = state.Stored | senderBit }, effects);
            case InversionMessageKind.Stored when IsLeader(self):
                return AckIfCommitted(state with { Stored = state.Stored | senderBit }, state.Stored, effects);
            case InversionMessageKind.Stored when self == Writer && !state.HasNew:
                // A leader acknowledges only a committed write, so its one acknowledgment is enough.
                return OnWriteAck(state with { Stored = rules.HasLeader ? All : state.Stored | senderBit }, effects);
            default:
                return state;
        }
    }

    public InversionProcess Restart(int self, in InversionProcess crashed, Effects<InversionMessage> effects) =>
        crashed;

    public void AddTo(in InversionProcess state, Fingerprint digest) => digest
        .Add((int)state.Stage).Add(state.HasNew ? 1 : 0)
        .Add(unchecked((long)state.Heard)).Add(unchecked((long)state.Stored));

    public void AddTo(in InversionMessage message, Fingerprint digest) =>
        digest.Add((int)message.Kind).Add(message.IsNew ? 1 : 0).Add(unchecked((long)message.Set));

    public Lane Lane(int self)
    {
        if (self < rules.Replicas)
        {
            return new(string.Create(CultureInfo.InvariantCulture, $"S{self + 1}"), "replica");
        }

        if (self == Writer)
        {
            return new("writer", "client");
        }

        return new(self == FirstReader ? "reader 1" : "reader 2", "client");
    }

    public string Mention(int self) => self == Writer ? "the writer" : Lane(self).Id;

    public string Describe(in InversionMessage message) => message.Kind switch
    {
        InversionMessageKind.Store => "the new value",
        InversionMessageKind.Stored => "an acknowledgment",
        InversionMessageKind.Ask => "a read request",
        InversionMessageKind.Word => $"word that it has read the {Value(message.IsNew)} value",
        _ => $"the {Value(message.IsNew)} value",
    };

    public string Label(in InversionMessage message) => message.Kind switch
    {
        InversionMessageKind.Stored => "acknowledgment",
        InversionMessageKind.Ask => "read request",
        InversionMessageKind.Word => "",
        _ => $"{Value(message.IsNew)} value",
    };

    public void Describe(int self, in InversionProcess state, ICollection<StateChange> into)
    {
        if (self < rules.Replicas)
        {
            into.Add(new StateChange("value", Value(ReturnsNewValue(self, state))));
        }

        if (IsLeader(self))
        {
            into.Add(new StateChange("uncommitted", state.HasNew && !ReturnsNewValue(self, state) ? "new" : "none"));
        }
    }

    public string DescribeOperation(long operation) => operation == Write ? "its write" : "its read";

    public string DescribeResult(long operation, long result) =>
        operation == Write ? "enough acknowledgments" : $"the {Value(result == 1)} value";

    public string WhyIgnored(int self, in InversionProcess state, in Input<InversionMessage> input) =>
        "It already has enough responses.";

    private static string Value(bool isNew) => isNew ? "new" : "old";

    private static bool Contains(ulong replicas, int replica) => (replicas & (1UL << replica)) != 0;

    private bool IsLeader(int self) => rules.HasLeader && self == Leader;

    private bool IsWriteQuorum(ulong stored) => BitOperations.PopCount(stored) >= rules.Acknowledgements;

    /// <summary>Determines whether a replica returns the new value. A leader does only after the commit.</summary>
    private bool ReturnsNewValue(int self, in InversionProcess state) =>
        state.HasNew && (!IsLeader(self) || IsWriteQuorum(state.Stored));

    /// <summary>Stores the write on the leader and sends it to the replicas that lack it.</summary>
    private InversionProcess Copy(ulong stored, Effects<InversionMessage> effects)
    {
        Send(All & ~stored, new(InversionMessageKind.Store, IsNew: true), effects);
        return new InversionProcess { HasNew = true, Stored = stored };
    }

    /// <summary>Acknowledges the write if it has just reached a quorum.</summary>
    private InversionProcess AckIfCommitted(InversionProcess state, ulong before, Effects<InversionMessage> effects)
    {
        if (!IsWriteQuorum(before) && IsWriteQuorum(state.Stored))
        {
            effects.Send(Writer, new(InversionMessageKind.Stored, IsNew: true));
        }

        return state;
    }

    private static InversionProcess BeginRead(ulong asked, Effects<InversionMessage> effects)
    {
        effects.Invoke(Read);
        Send(asked, new(InversionMessageKind.Ask, IsNew: false), effects);
        return new InversionProcess(ReaderStage.Asks, HasNew: false, Heard: 0, Stored: 0);
    }

    private static void Send(ulong replicas, InversionMessage message, Effects<InversionMessage> effects)
    {
        for (var i = 0; replicas >> i != 0; i++)
        {
            if (Contains(replicas, i))
            {
                effects.Send(i, message);
            }
        }
    }

    private InversionProcess OnReadResponse(int self, InversionProcess state, Effects<InversionMessage> effects)
    {
        if (BitOperations.PopCount(state.Heard) < rules.Answers)
        {
            return state;
        }

        if (!rules.WriteBack || !state.HasNew)
        {
            return CompleteRead(self, state, effects);
        }

        Send(state.Heard, new(InversionMessageKind.Store, IsNew: true), effects);
        return state with { Stage = ReaderStage.WritesBack };
    }

    private InversionProcess OnWriteBackAck(int self, InversionProcess state, Effects<InversionMessage> effects)
    {
        if (state.Stored != state.Heard)
        {
            return state;
        }

        return CompleteRead(self, state, effects);
    }

    private InversionProcess CompleteRead(int self, InversionProcess state, Effects<InversionMessage> effects)
    {
        effects.Return(state.HasNew ? 1 : 0);
        if (self == FirstReader)
        {
            effects.Send(SecondReader, new(InversionMessageKind.Word, state.HasNew, state.Heard));
        }

        return state with { Stage = ReaderStage.Done };
    }

    private InversionProcess OnWriteAck(InversionProcess state, Effects<InversionMessage> effects)
    {
        if (!IsWriteQuorum(state.Stored))
        {
            return state;
        }

        effects.Return(0);
        return state with { HasNew = true };
    }
}

/// <summary>The rules of a run. Sets of replicas are bitmasks, with bit 0 for the first replica.</summary>
internal sealed record InversionRules(
    int Replicas, int Acknowledgements, int Answers, bool WriteBack, ulong FirstAsked, ulong SecondAsked)
{
    /// <summary>The replicas that initially have the write. It's in flight to the others.</summary>
    public ulong Holders { get; init; }

    /// <summary>Whether the second read queries the replicas that responded to the first.</summary>
    public bool IsSameSet { get; init; }

    /// <summary>Whether the first replica is a leader that replicates the write and serves all reads.</summary>
    public bool HasLeader { get; init; }
}

/// <summary>The state of any process. A plain replica tracks only whether it has the new value.</summary>
/// <param name="Stage">A reader's progress.</param>
/// <param name="HasNew">Whether the process has the new value. For the writer, whether the write is done.</param>
/// <param name="Heard">A bitmask of the replicas that have responded to a read.</param>
/// <param name="Stored">A bitmask of the replicas that the process counts as having stored the new value.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct InversionProcess(ReaderStage Stage, bool HasNew, ulong Heard, ulong Stored);

internal enum ReaderStage
{
    Idle,
    Asks,
    WritesBack,
    Done,
}

/// <summary>A message. The first reader's notification also lists the replicas that responded.</summary>
public readonly record struct InversionMessage(InversionMessageKind Kind, bool IsNew, ulong Set = 0);

public enum InversionMessageKind
{
    Store,
    Stored,
    Ask,
    Answer,
    Word,
}
