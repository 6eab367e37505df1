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
    private const int SampleInterval = 256;

    /// <summary>The index of the renumbering that changes nothing.</summary>
    private const int Identity = 0;

    private readonly ClusterSystem<TState, TMessage> _system;
    private readonly ClusterDraft<TState, TMessage> _draft;
    private readonly Renumbering[] _renumberings;
    private readonly RenumberedParts<TState> _nodes;
    private readonly RenumberedParts<Envelope<TMessage>> _messages;
    private readonly List<int> _bestRenumberings = [];
    private long _statesSeen;

    public ClusterSymmetry(ClusterSystem<TState, TMessage> system, ClusterDraft<TState, TMessage> draft)
    {
        var node = system.Node as ISymmetricNode<TState, TMessage> ?? throw new ArgumentException(
            "The node doesn't say which processes are interchangeable: implement ISymmetricNode.", nameof(system));
        var (first, count) = node.Interchangeable.GetOffsetAndLength(system.Options.Processes);
        Cluster.CheckRange(count, 0, MaxProcesses, "The number of interchangeable processes");
        _system = system;
        _draft = draft;
        _renumberings = Renumbering.All(system.Options.Processes, first, count);
        _nodes = new(_renumberings, (state, renumbering) => draft.GetPart(node.Renumbered(state, renumbering.Numbers)));
        _messages = new(_renumberings, (sent, renumbering) =>
        {
            var numbers = renumbering.Numbers;
            return draft.CreateEnvelope(numbers[sent.From], numbers[sent.To], node.Renumbered(sent.Message, numbers));
        });
    }

    public ClusterState<TState, TMessage> Canonical(ClusterState<TState, TMessage> state)
    {
        var isSampled = _statesSeen < SampleInterval || state.Digest % SampleInterval == 0;
        _statesSeen++;
        if (isSampled)
        {
            ThrowIfAsymmetric(state);
        }

        _bestRenumberings.Clear();
        _bestRenumberings.Add(Identity);
        for (var renumbering = 1; renumbering < _renumberings.Length; renumbering++)
        {
            var order = CompareProcesses(state, renumbering, _bestRenumberings[0]);
            if (order < 0)
            {
                _bestRenumberings.Clear();
            }

            if (order <= 0)
            {
                _bestRenumberings.Add(renumbering);
            }
        }

        var candidates = _bestRenumberings.Select(index => Renumber(state, index));
        return candidates.MinBy(candidate => candidate.Digest)!;
    }

    private int CompareProcesses(ClusterState<TState, TMessage> state, int left, int right)
    {
        for (var number = 0; number < state.NodeParts.Length; number++)
        {
            var order = ProcessAt(state, left, number).Digest.CompareTo(ProcessAt(state, right, number).Digest);
            if (order != 0)
            {
                return order;
            }
        }

        return 0;
    }

    private Part<TState> ProcessAt(ClusterState<TState, TMessage> state, int renumbering, int number) =>
        _nodes.Of(state.NodeParts[_renumberings[renumbering].GetOld(number)], renumbering);

    private ClusterState<TState, TMessage> Renumber(ClusterState<TState, TMessage> state, int renumbering)
    {
        if (renumbering == Identity)
        {
            return state;
        }

        return _draft.Build(
            [.. Enumerable.Range(0, state.NodeParts.Length).Select(number => ProcessAt(state, renumbering, number))],
            Array.ConvertAll(state.MessageParts, message => _messages.Of(message, renumbering)),
            _renumberings[renumbering].GetHistory(state.History),
            _renumberings[renumbering].GetSurroundings(state.SurroundingsPart.Value));
    }

    /// <summary>Throws unless swapping two processes gives the same states before a step as after it.</summary>
    private void ThrowIfAsymmetric(ClusterState<TState, TMessage> state)
    {
        var successors = Successors(state);
        if (successors is null)
        {
            return;
        }

        foreach (var (renumbering, swap) in _renumberings.Index().Where(item => item.Item.IsSwap))
        {
            var swappedBefore = Successors(Renumber(state, renumbering));
            var swappedAfter = successors.Select(successor => Renumber(successor, renumbering));
            if (swappedBefore is null || !swappedBefore.SetEquals(swappedAfter))
            {
                var first = Enumerable.Range(0, swap.Numbers.Length).First(number => swap.GetOld(number) != number);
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
            var successors = new HashSet<ClusterState<TState, TMessage>>();
            foreach (var action in enabled)
            {
                if (_system.TryApply(state, action, out var next))
                {
                    successors.Add(next);
                }
            }

            return successors;
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            return null;
        }
    }

    /// <summary>Caches the renumbered versions of parts. The cache is cleared when full.</summary>
    private sealed class RenumberedParts<T>(Renumbering[] all, Func<T, Renumbering, Part<T>> renumber)
        where T : IEquatable<T>
    {
        private const int MaxEntries = 1 << 18;

        private readonly Dictionary<Part<T>, Part<T>?[]> _known = [];

        public Part<T> Of(Part<T> part, int renumbering)
        {
            if (!_known.TryGetValue(part, out var renumbered))
            {
                if (_known.Count * all.Length > MaxEntries)
                {
                    _known.Clear();
                }

                renumbered = new Part<T>?[all.Length];
                _known[part] = renumbered;
            }

            return renumbered[renumbering] ??= renumber(part.Value, all[renumbering]);
        }
    }
}
