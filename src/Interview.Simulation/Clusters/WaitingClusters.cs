using System.Runtime.InteropServices;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Clusters;

/// <summary>A search frontier that stores cluster states as flat lists of parts, with no object per state.</summary>
internal sealed class WaitingClusters<TState, TMessage>(int processes) : WaitingStates<ClusterState<TState, TMessage>>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private const int ReferenceBytes = 8;
    private const int EntryBytes = 32;

    private readonly List<Part<TState>> _nodes = [];
    private readonly List<Part<Envelope<TMessage>>> _messages = [];
    private readonly List<Entry> _entries = [];

    /// <summary>The digests of the parts already included in the memory estimate.</summary>
    private readonly HashSet<ulong> _counted = [];

    /// <summary>A token for the current search level, which marks the parts that it has already counted.</summary>
    private object _level = new();

    public override int Count => _entries.Count;

    public override ClusterState<TState, TMessage> this[int index]
    {
        get
        {
            var entry = _entries[index];
            var messagesStart = index == 0 ? 0 : _entries[index - 1].MessagesEnd;
            return new(
                CollectionsMarshal.AsSpan(_nodes).Slice(index * processes, processes).ToArray(),
                CollectionsMarshal.AsSpan(_messages)[messagesStart..entry.MessagesEnd].ToArray(),
                entry.History,
                entry.Surroundings,
                entry.Digest);
        }
    }

    /// <summary>Returns a state's size in the frontier, in bytes.</summary>
    public static int BytesOf(ClusterState<TState, TMessage> state) =>
        (ReferenceBytes * (state.NodeParts.Length + state.MessageParts.Length)) + EntryBytes;

    public override void Add(in ClusterState<TState, TMessage> state)
    {
        _nodes.AddRange(state.NodeParts);
        _messages.AddRange(state.MessageParts);
        _entries.Add(new(state.HistoryPart, state.SurroundingsPart, state.Digest, _messages.Count));
        CountBytes<TState>(state.NodeParts);
        CountBytes<Envelope<TMessage>>(state.MessageParts);
        CountBytes<ClientHistory>([state.HistoryPart]);
        CountBytes<Surroundings>([state.SurroundingsPart]);
    }

    public override void Clear()
    {
        _nodes.Clear();
        _messages.Clear();
        _entries.Clear();
        _counted.Clear();
        _level = new();
        SharedBytes = 0;
    }

    private void CountBytes<T>(ReadOnlySpan<Part<T>> parts)
        where T : IEquatable<T>
    {
        foreach (var part in parts)
        {
            if (part.CountedIn != _level)
            {
                part.CountedIn = _level;
                if (_counted.Add(part.Digest))
                {
                    SharedBytes += part.Bytes;
                }
            }
        }
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Entry(
        Part<ClientHistory> History, Part<Surroundings> Surroundings, ulong Digest, int MessagesEnd);
}
