using System.Collections.Immutable;
using System.Numerics;
using System.Runtime.InteropServices;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>An immutable snapshot of an entire cluster in an untimed run.</summary>
/// <typeparam name="TState">The state of one process.</typeparam>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <remarks>
/// Only <see cref="ClusterSystem{TState, TMessage}"/> creates instances, so callers can't set any property. The
/// properties are computed from the state's parts. Their empty <c>init</c> accessors stay because they were released.
/// </remarks>
public sealed class ClusterState<TState, TMessage> : IEquatable<ClusterState<TState, TMessage>>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    internal ClusterState(
        Part<TState>[] nodes,
        Part<Envelope<TMessage>>[] messages,
        Part<ClientHistory> history,
        Part<Surroundings> surroundings,
        ulong digest)
    {
        NodeParts = nodes;
        MessageParts = messages;
        HistoryPart = history;
        SurroundingsPart = surroundings;
        Digest = digest;
    }

    internal ClusterState(
        Part<TState>[] nodes,
        Part<Envelope<TMessage>>[] messages,
        Part<ClientHistory> history,
        Part<Surroundings> surroundings)
        : this(nodes, messages, history, surroundings, digest: 0)
    {
        var digest = new Fingerprint().Add(messages.Length);
        foreach (var node in nodes)
        {
            digest.Add(unchecked((long)node.Digest));
        }

        foreach (var message in messages)
        {
            digest.Add(unchecked((long)message.Digest));
        }

        Digest = digest.Add(unchecked((long)history.Digest)).Add(unchecked((long)surroundings.Digest)).Value;
    }

    /// <summary>The states of the processes, in order.</summary>
    public Sequence<TState> Nodes
    {
        get => Part<TState>.Values(NodeParts);
        init { }
    }

    /// <summary>
    /// The in-flight messages, sorted by receiver and sender. Within a link, they are in send order on an ordered
    /// network, and in digest order otherwise.
    /// </summary>
    public Sequence<Envelope<TMessage>> InFlight
    {
        get => Part<Envelope<TMessage>>.Values(MessageParts);
        init { }
    }

    /// <summary>The pending timers, sorted by process and timer ID.</summary>
    public Sequence<SetTimer> Timers
    {
        get => SurroundingsPart.Value.Timers;
        init { }
    }

    /// <summary>Each client's operations and results.</summary>
    public ClientHistory History
    {
        get => HistoryPart.Value;
        init { }
    }

    /// <summary>The network links that are currently cut.</summary>
    public Cuts Cuts
    {
        get => SurroundingsPart.Value.Cuts;
        init { }
    }

    /// <summary>The remaining fault budget.</summary>
    public FaultBudget Faults
    {
        get => SurroundingsPart.Value.Faults;
        init { }
    }

    /// <summary>The number of clock jumps for each process; empty until the first jump.</summary>
    public Sequence<int> ClockJumps
    {
        get => SurroundingsPart.Value.ClockJumps;
        init { }
    }

    /// <summary>A hash of the entire state that is stable across OS processes.</summary>
    public ulong Digest { get; init; }

    internal Part<TState>[] NodeParts { get; }

    internal Part<Envelope<TMessage>>[] MessageParts { get; }

    internal Part<ClientHistory> HistoryPart { get; }

    internal Part<Surroundings> SurroundingsPart { get; }

    internal ulong DownMask => SurroundingsPart.Value.Down;

    internal ulong PausedMask => SurroundingsPart.Value.Paused;

    /// <summary>The number of crashed processes.</summary>
    public int Down => BitOperations.PopCount(DownMask);

    /// <summary>Whether a process is crashed.</summary>
    /// <param name="process">The process index.</param>
    public bool IsDown(int process) => (DownMask & (1UL << process)) != 0;

    /// <summary>Whether a process is paused.</summary>
    /// <param name="process">The process index.</param>
    public bool IsPaused(int process) => (PausedMask & (1UL << process)) != 0;

    /// <summary>Returns the in-flight messages with their senders and receivers.</summary>
    public ImmutableArray<(int From, int To, TMessage Message)> Messages() =>
        [.. MessageParts.Select(part => (part.Value.From, part.Value.To, part.Value.Message))];

    /// <inheritdoc/>
    public bool Equals(ClusterState<TState, TMessage>? other)
    {
        if (ReferenceEquals(this, other))
        {
            return true;
        }

        if (other is null || Digest != other.Digest)
        {
            return false;
        }

        return NodeParts.AsSpan().SequenceEqual(other.NodeParts)
            && MessageParts.AsSpan().SequenceEqual(other.MessageParts)
            && HistoryPart.Equals(other.HistoryPart)
            && SurroundingsPart.Equals(other.SurroundingsPart);
    }

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as ClusterState<TState, TMessage>);

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)Digest);

    /// <summary>Returns the index of the message that an action refers to, or -1.</summary>
    internal int IndexOf(ClusterAction action) =>
        InFlightMessages<TMessage>.IndexOf(MessageParts, action);
}

/// <summary>A process's pending timer.</summary>
/// <param name="Process">The process index.</param>
/// <param name="Timer">The timer ID that the node chose.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct SetTimer(int Process, int Timer)
{
    internal int CompareTo(SetTimer other) =>
        Process == other.Process ? Timer.CompareTo(other.Timer) : Process.CompareTo(other.Process);
}
