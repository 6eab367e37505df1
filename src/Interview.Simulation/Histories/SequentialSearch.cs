namespace Interview.Simulation.Histories;

/// <summary>Looks for an order that keeps the order of each client and explains every answer.</summary>
/// <remarks>
/// L. Lamport, "How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs", IEEE TC 28(9),
/// 1979. NP-complete (P. Gibbons, E. Korach, "Testing Shared Memories", SIAM J. Comput. 26(4), 1997, section 3), hence
/// the budget.
/// </remarks>
internal sealed class SequentialSearch<TState, TOperation, TResult>
    : OrderSearch<TState, TOperation, TResult>
    where TState : IEquatable<TState>
    where TResult : IEquatable<TResult>
{
    private readonly Operation<TOperation, TResult>[] _operations;
    private readonly Processes _processes;
    private readonly NextOperations _next;
    private readonly ProcessCounts _counts;
    private readonly bool[] _isDone;

    /// <summary>For each operation, the latest invocation time of an update that can be ordered before it.</summary>
    private readonly long[] _deadlines;

    /// <summary>The cached minimum of those times over unplaced operations, or null if stale.</summary>
    private long? _earliestDeadline;

    /// <summary>Initializes a search that limits how far updates can deviate from real time.</summary>
    /// <param name="model">The sequential specification of one object.</param>
    /// <param name="budget">The limit on states explored.</param>
    /// <param name="lag">
    /// The number of calls after an operation's return within which an update can still precede it. With 0, updates
    /// follow real time.
    /// </param>
    /// <param name="readsFirst">
    /// False to branch on reads too. With unlimited lag, this finds the first order by invocation time.
    /// </param>
    public SequentialSearch(
        ISequentialModel<TState, TOperation, TResult> model,
        Operation<TOperation, TResult>[] operations,
        StateBudget budget,
        int lag,
        bool readsFirst = true)
        : base(model, operations, budget, readsFirst)
    {
        _operations = operations;
        _processes = Processes.Of(operations);
        _next = new NextOperations(_processes, Array.ConvertAll(operations, operation => operation.Call));
        _counts = new ProcessCounts([.. _processes.All.Select(process => process.Count)]);
        _isDone = new bool[operations.Length];
        _deadlines = GetDeadlines(operations, lag);
    }

    /// <summary>Whether the lag limit may have excluded some orders.</summary>
    public bool IsPartial { get; private set; }

    /// <inheritdoc/>
    protected override int First => FindReady(_next.First);

    /// <inheritdoc/>
    protected override ReadOnlySpan<ulong> Done => _counts.Words;

    /// <inheritdoc/>
    protected override int After(int operation) => FindReady(_next.After(operation));

    /// <inheritdoc/>
    protected override int Blocking()
    {
        var operation = _next.First;
        while (_operations[operation].Return is null)
        {
            operation = _next.After(operation);
        }

        return operation;
    }

    /// <inheritdoc/>
    protected override bool CanChange(int operation)
    {
        _earliestDeadline ??= FindEarliestDeadline();
        if (_operations[operation].Call > _earliestDeadline)
        {
            IsPartial = true;
            return false;
        }

        return true;
    }

    /// <inheritdoc/>
    protected override void Do(int operation)
    {
        _next.Do(operation);
        _counts.Increase(_processes.ProcessOf(operation));
        _isDone[operation] = true;
        _earliestDeadline = null;
    }

    /// <inheritdoc/>
    protected override void Undo(int operation)
    {
        _next.Undo(operation);
        _counts.Decrease(_processes.ProcessOf(operation));
        _isDone[operation] = false;
        _earliestDeadline = null;
    }

    /// <summary>
    /// Returns, for each operation, the time of the call that is <paramref name="lag"/> calls past its return.
    /// </summary>
    private static long[] GetDeadlines(Operation<TOperation, TResult>[] operations, int lag)
    {
        var calls = Array.ConvertAll(operations, operation => operation.Call);
        Array.Sort(calls);
        return Array.ConvertAll(operations, operation =>
        {
            if (operation.Return is not { } end)
            {
                return long.MaxValue;
            }

            // If no call has that time, the search returns the complement of the next call's index.
            var index = Array.BinarySearch(calls, end);
            var callAtReturn = index >= 0 ? index : ~index - 1;
            var last = callAtReturn + (long)lag;
            return last < calls.Length ? calls[last] : long.MaxValue;
        });
    }

    /// <summary>Returns the minimum bound over unplaced operations, stopping once later calls can't lower it.</summary>
    private long FindEarliestDeadline()
    {
        var earliest = long.MaxValue;
        for (var operation = _next.First;
            operation != None && _operations[operation].Call <= earliest;
            operation = _next.After(operation))
        {
            earliest = Math.Min(earliest, _deadlines[operation]);
        }

        return earliest;
    }

    /// <summary>Returns the first operation, starting at the given one, whose predecessors are all placed.</summary>
    private int FindReady(int operation)
    {
        while (operation != None && IsWaiting(operation))
        {
            operation = _next.After(operation);
        }

        return operation;
    }

    private bool IsWaiting(int operation)
    {
        foreach (var earlier in _processes.Earlier(operation))
        {
            if (!_isDone[earlier])
            {
                return true;
            }
        }

        return false;
    }
}
