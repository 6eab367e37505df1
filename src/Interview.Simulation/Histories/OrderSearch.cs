namespace Interview.Simulation.Histories;

/// <summary>A backtracking search that builds a total order one operation at a time.</summary>
/// <remarks>
/// J. Wing, C. Gong, "Testing and Verifying Concurrent Objects", JPDC 17, 1993, with the memoization of G. Lowe, 2017.
/// Read-only operations are placed as soon as they fit, which never rules out a valid order, so the search branches
/// only on updates.
/// </remarks>
/// <param name="model">The sequential specification of one object.</param>
/// <param name="budget">The limit on states explored.</param>
/// <param name="readsFirst">False to branch on read-only operations too.</param>
internal abstract class OrderSearch<TState, TOperation, TResult>(
    ISequentialModel<TState, TOperation, TResult> model,
    Operation<TOperation, TResult>[] operations,
    StateBudget budget,
    bool readsFirst = true)
    where TState : IEquatable<TState>
    where TResult : IEquatable<TResult>
{
    /// <summary>The index that means no operation.</summary>
    protected const int None = Processes.None;

    private readonly bool[] _isRead = Array.ConvertAll(
        operations, operation =>
            readsFirst && operation.Return is not null && model.ChangesNothing(operation.Input, operation.Result!));
    private readonly Placements<TState> _placed = new(operations.Length);
    private TState _state = model.Initial;

    /// <summary>The number of completed operations not yet placed. The order is legal when this reaches 0.</summary>
    private int _unplacedCompleted = operations.Count(operation => operation.Return is not null);
    private int? _blocking;

    /// <summary>The first candidate for the next position, or None.</summary>
    protected abstract int First { get; }

    /// <summary>A canonical encoding of the set of placed operations.</summary>
    protected abstract ReadOnlySpan<ulong> Done { get; }

    /// <summary>Searches for a valid order within the state budget.</summary>
    public OrderSearchResult Run()
    {
        var seen = new Configurations<TState>(Done.Length);
        if (!TryTakeReads())
        {
            return OrderSearchResult.Unknown;
        }

        var operation = First;
        while (_unplacedCompleted > 0)
        {
            if (operation == None)
            {
                RecordDeadEnd();
                if (!TryBacktrack(out operation))
                {
                    return new OrderSearchResult(Outcome.Illegal, _placed.Longest, _blocking);
                }
            }
            else if (!IsViableUpdate(operation, out var after))
            {
                operation = After(operation);
            }
            else if (!TryTake(operation, after) || !TryTakeReads())
            {
                return OrderSearchResult.Unknown;
            }
            else if (seen.Add(Done, _state, model.Fingerprint(_state)))
            {
                operation = First;
            }
            else
            {
                TryBacktrack(out operation);
            }
        }

        return new OrderSearchResult(Outcome.Legal, _placed.Order, null);
    }

    /// <summary>Returns the next candidate for the same position, or None.</summary>
    /// <param name="operation">A candidate, or the operation that was just placed.</param>
    protected abstract int After(int operation);

    /// <summary>Returns the first completed operation that hasn't been placed.</summary>
    protected abstract int Blocking();

    /// <summary>Whether an update can be tried at the current position.</summary>
    protected virtual bool CanChange(int operation) => true;

    /// <summary>Whether lookahead shows that placing an operation leads to a dead end.</summary>
    protected virtual bool IsHopeless(int operation, in TState after) => false;

    /// <summary>Whether an operation completed and is read-only.</summary>
    protected bool IsRead(int operation) => _isRead[operation];

    /// <summary>Marks an operation as placed.</summary>
    protected abstract void Do(int operation);

    /// <summary>Unmarks the most recently placed operation.</summary>
    protected abstract void Undo(int operation);

    /// <summary>Remembers the longest order so far, and the operation that can't follow it.</summary>
    private void RecordDeadEnd()
    {
        var isLongest = _placed.TryNoteLongest();
        if (isLongest || _blocking is null)
        {
            _blocking = Blocking();
        }
    }

    /// <summary>Whether an operation is an update that is worth placing at the current position.</summary>
    private bool IsViableUpdate(int operation, out TState after)
    {
        if (_isRead[operation] || !CanChange(operation))
        {
            after = default!;
            return false;
        }

        return Fits(operation, out after) && !IsHopeless(operation, after);
    }

    /// <summary>
    /// Whether an operation produces its recorded result here or, if indeterminate, changes the state.
    /// </summary>
    private bool Fits(int operation, out TState after)
    {
        var recorded = operations[operation];
        var result = model.Apply(_state, recorded.Input, out after);
        return recorded.Return is null ? !after.Equals(_state) : result.Equals(recorded.Result!);
    }

    /// <summary>Places an operation, or returns false if the budget is exhausted.</summary>
    private bool TryTake(int operation, in TState after)
    {
        if (!budget.TryTake())
        {
            return false;
        }

        _placed.Push(operation, _state);
        _state = after;
        if (operations[operation].Return is not null)
        {
            _unplacedCompleted--;
        }

        Do(operation);
        return true;
    }

    /// <summary>Places all read-only operations that fit, or returns false if the budget is exhausted.</summary>
    private bool TryTakeReads()
    {
        for (var operation = First; operation != None; operation = After(operation))
        {
            if (_isRead[operation] && Fits(operation, out var after) && !TryTake(operation, after))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Backtracks past the last update, or returns false if there is none.</summary>
    /// <param name="next">The next candidate to try, or None.</param>
    private bool TryBacktrack(out int next)
    {
        while (_placed.Count > 0)
        {
            var operation = _placed.Pop(out _state);
            if (operations[operation].Return is not null)
            {
                _unplacedCompleted++;
            }

            Undo(operation);
            if (!_isRead[operation])
            {
                next = After(operation);
                return true;
            }
        }

        next = None;
        return false;
    }
}
