using System.Runtime.InteropServices;
using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>The states that a search has found, numbered in that order, and the transitions between them.</summary>
internal sealed class StateGraph
{
    /// <summary>The state in which the check has returned.</summary>
    public const int Finished = 0;
    public const int Initial = 1;

    private const int None = -1;
    private const long BytesPerNode = 24;
    private const long BytesPerEdge = 12;
    private const long BytesPerSlot = sizeof(int);

    private readonly ChunkedList<Node> _nodes = new();
    private readonly ChunkedList<Edge> _edges = new();

    /// <summary>A hash table of state numbers with linear probing; 0 marks a free slot.</summary>
    private int[] _table = new int[1024];

    public StateGraph(ulong initialFingerprint)
    {
        // The first node stands for the finished state.
        _nodes.Add(new(Fingerprint: 0, Parent: None, Transition: 0, LastIncoming: None));
        GetOrAdd(initialFingerprint, parent: None, transition: 0);
    }

    public int Count => _nodes.Count;

    public long Bytes => (BytesPerNode * _nodes.Count) + (BytesPerEdge * _edges.Count) + (BytesPerSlot * _table.Length);

    /// <summary>Returns a state's number. If it's new, records the parent and transition that reached it.</summary>
    public int GetOrAdd(ulong fingerprint, int parent, int transition)
    {
        if (Count > _table.Length / 2)
        {
            _table = new int[2 * _table.Length];
            for (var state = Initial; state < Count; state++)
            {
                FindSlot(_nodes[state].Fingerprint) = state;
            }
        }

        ref var slot = ref FindSlot(fingerprint);
        if (slot == 0)
        {
            slot = _nodes.Add(new(fingerprint, parent, transition, None));
        }

        return slot;
    }

    public void AddEdge(int source, int target, Delay delay, int line) =>
        _nodes[target].LastIncoming = _edges.Add(new(source, _nodes[target].LastIncoming, (ushort)line, delay));

    public IEnumerable<Edge> GetIncoming(int state)
    {
        for (var edge = _nodes[state].LastIncoming; edge != None; edge = _edges[edge].Previous)
        {
            yield return _edges[edge];
        }
    }

    /// <summary>Which transition to take in each state on a shortest path from the initial one.</summary>
    public List<int> GetPath(int state)
    {
        var path = new List<int>();
        for (; state != Initial; state = _nodes[state].Parent)
        {
            path.Add(_nodes[state].Transition);
        }

        path.Reverse();
        return path;
    }

    /// <summary>For each state, whether the check can finish from there with no delay beyond the given one.</summary>
    public bool[] FindFinishing(Delay maxDelay)
    {
        var canFinish = new bool[Count];
        canFinish[Finished] = true;
        var pending = new Queue<int>([Finished]);
        while (pending.TryDequeue(out var state))
        {
            foreach (var edge in GetIncoming(state))
            {
                if (edge.Delay <= maxDelay && !canFinish[edge.Source])
                {
                    canFinish[edge.Source] = true;
                    pending.Enqueue(edge.Source);
                }
            }
        }

        return canFinish;
    }

    private ref int FindSlot(ulong fingerprint)
    {
        var mask = _table.Length - 1;
        var index = (int)fingerprint & mask;
        while (_table[index] != 0 && _nodes[_table[index]].Fingerprint != fingerprint)
        {
            index = (index + 1) & mask;
        }

        return ref _table[index];
    }

    /// <summary>A transition, linked to the previous one with the same target.</summary>
    [StructLayout(LayoutKind.Auto)]
    public readonly record struct Edge(int Source, int Previous, ushort Line, Delay Delay);

    [StructLayout(LayoutKind.Auto)]
    private record struct Node(ulong Fingerprint, int Parent, int Transition, int LastIncoming);
}
