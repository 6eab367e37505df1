namespace Interview.Simulation.Clusters;

/// <summary>
/// Picks a canonical state among those that differ only by a permutation of interchangeable processes.
/// </summary>
/// <remarks>
/// The canonical state is the smallest by process digests, then by state digest. Comparing one process rules out most
/// permutations, so full states are built only for ties.
/// </remarks>
internal sealed class ClusterSymmetry<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private const int MaxProcesses = 6;

    /// <summary>Symmetry is checked for the first N states, and for about one in N after that.</summary>
    private const int Sample = 256;

    private readonly ClusterSystem<TState, TMessage> _system;
    private readonly ClusterDraft<TState, TMessage> _draft;
    private readonly Renumbering[] _all;
    private readonly Images<TState> _nodes;
    private readonly Images<Envelope<TMessage>> _messages;
    private readonly List<int> _least = [];
    private long _states;

    public ClusterSymmetry(ClusterSystem<TState, TMessage> system, ClusterDraft<TState, TMessage> draft)
    {
        var node = system.Node as ISymmetricNode<TState, TMessage> ?? throw new ArgumentException(
            "The node doesn't say which processes are interchangeable: implement ISymmetricNode.", nameof(system));
        var (first, count) = node.Interchangeable.GetOffsetAndLength(system.Options.Processes);
        Cluster.CheckRange(count, 0, MaxProcesses, "The number of interchangeable processes");
        _system = system;
        _draft = draft;
        _all = Renumbering.All(system.Options.Processes, first, count);
        _nodes = new(_all, (state, other) => draft.PartOf(node.Renumbered(state, other.Numbers)));
        _messages = new(_all, (sent, other) => draft.CreateEnvelope(
            other.Numbers[sent.From], other.Numbers[sent.To], node.Renumbered(sent.Message, other.Numbers)));
    }

    public ClusterState<TState, TMessage> Canonical(ClusterState<TState, TMessage> state)
    {
        if (_states++ < Sample || state.Digest % Sample == 0)
        {
            ThrowIfAsymmetric(state);
        }

        _least.Clear();
        _least.Add(0);
        for (var other = 1; other < _all.Length; other++)
        {
            var order = CompareProcesses(state, other, _least[0]);
            if (order < 0)
            {
                _least.Clear();
            }

            if (order <= 0)
            {
                _least.Add(other);
            }
        }

        return _least.Select(other => Renumber(state, other)).MinBy(other => other.Digest)!;
    }

    private int CompareProcesses(ClusterState<TState, TMessage> state, int left, int right)
    {
        var order = 0;
        for (var number = 0; number < state.NodeParts.Length && order == 0; number++)
        {
            order = Process(state, left, number).Digest.CompareTo(Process(state, right, number).Digest);
        }

        return order;
    }

    private Part<TState> Process(ClusterState<TState, TMessage> state, int renumbering, int number) =>
        _nodes.Of(state.NodeParts[_all[renumbering].OldOf(number)], renumbering);

    private ClusterState<TState, TMessage> Renumber(ClusterState<TState, TMessage> state, int other)
    {
        if (other == 0)
        {
            return state;
        }

        return _draft.Build(
        [.. Enumerable.Range(0, state.NodeParts.Length).Select(number => Process(state, other, number))],
        Array.ConvertAll(state.MessageParts, message => _messages.Of(message, other)),
        _all[other].HistoryOf(state.History),
        _all[other].SurroundingsOf(state.SurroundingsPart.Value));
    }

    /// <summary>Swapping two processes before the next step has to be the same as swapping them after it.</summary>
    private void ThrowIfAsymmetric(ClusterState<TState, TMessage> state)
    {
        var next = Successors(state);
        foreach (var (other, swap) in _all.Index().Where(item => next is not null && item.Item.IsSwap))
        {
            if (Successors(Renumber(state, other))?.SetEquals(next!.Select(item => Renumber(item, other))) != true)
            {
                var first = Enumerable.Range(0, swap.Numbers.Length).First(number => swap.OldOf(number) != number);
                throw new InvalidOperationException(
                    $"Processes {first} and {first + 1} aren't interchangeable: swapping them changes what can happen "
                    + "next. Either their code or their faults differ, or Renumbered misses a process number.");
            }
        }
    }

    /// <summary>
    /// Returns the successor states, or null if a step throws. The search reports the exception later.
    /// </summary>
    private HashSet<ClusterState<TState, TMessage>>? Successors(ClusterState<TState, TMessage> state)
    {
        var enabled = new List<ClusterAction>();
        _system.Enabled(state, enabled);
        try
        {
            return
            [
                .. enabled.SelectMany(action => _system.TryApply(state, action, out var next) ? new[] { next } : []),
            ];
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            return null;
        }
    }

    /// <summary>Caches the renumbered versions of parts. The cache is cleared when full.</summary>
    private sealed class Images<T>(Renumbering[] all, Func<T, Renumbering, Part<T>> renumber)
        where T : IEquatable<T>
    {
        private const int MaxEntries = 1 << 18;

        private readonly Dictionary<Part<T>, Part<T>?[]> _known = [];

        public Part<T> Of(Part<T> part, int renumbering)
        {
            if (!_known.TryGetValue(part, out var images))
            {
                if (_known.Count * all.Length > MaxEntries)
                {
                    _known.Clear();
                }

                _known[part] = images = new Part<T>?[all.Length];
            }

            return images[renumbering] ??= renumber(part.Value, all[renumbering]);
        }
    }
}
