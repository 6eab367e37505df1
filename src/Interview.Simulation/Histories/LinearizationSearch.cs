namespace Interview.Simulation.Histories;

/// <summary>Looks for an order of the operations that respects real time and explains every answer.</summary>
/// <remarks>
/// Modeled on A. Athalye's Porcupine: calls and returns form a doubly linked list. A linearized operation is unlinked,
/// and relinked on backtracking. At equal times, calls come first.
/// </remarks>
internal sealed class LinearizationSearch<TState, TOperation, TResult>
    : OrderSearch<TState, TOperation, TResult>
    where TState : IEquatable<TState>
    where TResult : IEquatable<TResult>
{
    private const int Head = 0;

    /// <summary>
    /// Up to this many operations, lookahead saves nothing and would only shorten the reported prefix.
    /// </summary>
    private const int FewOperations = 16;

    /// <summary>The maximum number of events to scan for the next read.</summary>
    private const int MaxLookahead = 128;

    private readonly Operation<TOperation, TResult>[] _operations;
    private readonly IAppendOnly<TState, TOperation, TResult>? _appendOnly;

    // Each call and return is a node. The head serves as the return of an unfinished operation.
    private readonly (int Operation, bool IsReturn)[] _nodes;
    private readonly int[] _next;
    private readonly int[] _previous;
    private readonly int[] _callNode;
    private readonly int[] _returnNode;
    private readonly DoneOperations _done;

    public LinearizationSearch(
        ISequentialModel<TState, TOperation, TResult> model,
        Operation<TOperation, TResult>[] operations,
        StateBudget budget)
        : base(model, operations, budget)
    {
        _operations = operations;
        _appendOnly = operations.Length > FewOperations ? model as IAppendOnly<TState, TOperation, TResult> : null;
        _nodes = Nodes(operations);
        _next = new int[_nodes.Length];
        _previous = new int[_nodes.Length];
        _callNode = new int[operations.Length];
        _returnNode = new int[operations.Length];
        for (var node = 0; node < _nodes.Length; node++)
        {
            _next[node] = node + 1 < _nodes.Length ? node + 1 : Head;
            _previous[_next[node]] = node;
            var (operation, isReturn) = _nodes[node];
            if (isReturn)
            {
                _returnNode[operation] = node;
            }
            else if (node != Head)
            {
                _callNode[operation] = node;
            }
        }

        _done = new DoneOperations(operations.Length, _nodes.AsSpan(1));
    }

    /// <inheritdoc/>
    protected override int First => OperationCalledAt(_next[Head]);

    /// <inheritdoc/>
    protected override ReadOnlySpan<ulong> Done => _done.Words;

    /// <inheritdoc/>
    protected override int After(int operation) => OperationCalledAt(_next[_callNode[operation]]);

    /// <inheritdoc/>
    protected override int Blocking()
    {
        var node = _next[Head];
        while (!_nodes[node].IsReturn)
        {
            node = _next[node];
        }

        return _nodes[node].Operation;
    }

    /// <inheritdoc/>
    /// <remarks>The state must be a prefix of the next read's result, unless a write can intervene.</remarks>
    protected override bool IsHopeless(int operation, in TState after)
    {
        if (_appendOnly is null)
        {
            return false;
        }

        var read = NextReturnOfRead();
        if (read == Head)
        {
            return false;
        }

        var result = _operations[_nodes[read].Operation].Result!;
        if (_appendOnly.CanGrowTo(after, result))
        {
            return false;
        }

        for (var node = _next[Head]; node != read; node = _next[node])
        {
            var other = OperationCalledAt(node);
            if (other != None && other != operation && _appendOnly.StartsAnew(_operations[other].Input, result))
            {
                return false;
            }
        }

        return true;
    }

    /// <inheritdoc/>
    protected override void Do(int operation)
    {
        _done.Add(operation);
        if (_returnNode[operation] != Head)
        {
            Unlink(_returnNode[operation]);
        }

        // Unlink last, so that this node's next pointer stays valid.
        Unlink(_callNode[operation]);
    }

    /// <inheritdoc/>
    protected override void Undo(int operation)
    {
        _done.Remove(operation);
        Link(_callNode[operation]);
        if (_returnNode[operation] != Head)
        {
            Link(_returnNode[operation]);
        }
    }

    /// <summary>All calls and returns by time, after the head; at equal times calls come first.</summary>
    private static (int Operation, bool IsReturn)[] Nodes(Operation<TOperation, TResult>[] operations)
    {
        var events = new List<(long Time, bool IsReturn, int Operation)>(2 * operations.Length);
        for (var i = 0; i < operations.Length; i++)
        {
            events.Add((operations[i].Call, false, i));
            if (operations[i].Return is { } end)
            {
                events.Add((end, true, i));
            }
        }

        events.Sort();
        return [(None, false), .. events.ConvertAll(item => (item.Operation, item.IsReturn))];
    }

    /// <summary>Returns a call node's operation, or None for a return node, which later calls can't pass.</summary>
    private int OperationCalledAt(int node) => _nodes[node].IsReturn ? None : _nodes[node].Operation;

    /// <summary>
    /// Returns the return node of the next unlinearized read, or the head if none is within the lookahead.
    /// </summary>
    private int NextReturnOfRead()
    {
        var node = _next[Head];
        for (var skipped = 0; skipped <= MaxLookahead && node != Head; skipped++)
        {
            if (_nodes[node].IsReturn && IsRead(_nodes[node].Operation))
            {
                return node;
            }

            node = _next[node];
        }

        return Head;
    }

    private void Unlink(int node)
    {
        _next[_previous[node]] = _next[node];
        _previous[_next[node]] = _previous[node];
    }

    private void Link(int node)
    {
        _next[_previous[node]] = node;
        _previous[_next[node]] = node;
    }
}
