namespace Interview.Simulation.Programs;

/// <summary>Serializable snapshot isolation: finds the conflicts that a snapshot alone lets through.</summary>
/// <remarks>
/// Every cycle of dependencies among transactions on snapshots has two neighboring read-write conflicts between
/// transactions that overlap: T1 read a row that T2 then wrote, and T2 read a row that T3 then wrote, with T3 the first
/// of them to commit (A. Fekete et al., "Making Snapshot Isolation Serializable", TODS 30, 2005). T2 is refused, or T1
/// where T2 has committed (D. Ports, K. Grittner, "Serializable Snapshot Isolation in PostgreSQL", VLDB 2012, section
/// 5.4). PostgreSQL spares some read-only transactions more (section 4); that exception is left out.
/// </remarks>
internal static class SerializableRules
{
    /// <summary>Notes which transactions overlap with one whose snapshot has now been taken.</summary>
    public static ProgramState Begin(ProgramState state, int thread)
    {
        if (Find(state, thread) is not { } own)
        {
            return state;
        }

        var concurrent = 0;
        for (var other = 0; other < state.Threads.Count; other++)
        {
            if (other != thread && Find(state, other) is { IsOpen: true, HasSnapshot: true } there)
            {
                concurrent |= 1 << other;
                state = Put(state, other, there with { Concurrent = there.Concurrent | 1 << thread });
            }
        }

        return Put(state, thread, own with { Concurrent = concurrent });
    }

    /// <summary>Records a read, and its conflicts with concurrent writers of the row.</summary>
    public static ProgramState Read(ProgramState state, int thread, int row)
    {
        if (Find(state, thread) is not { IsOpen: true } own)
        {
            return state;
        }

        var overtaken = own.Overtaken;
        for (var other = 0; other < state.Threads.Count; other++)
        {
            overtaken |= Rows.Has(own.Concurrent, other)
                && Find(state, other) is { } there && Rows.Has(there.Written, row) ? 1 << other : 0;
        }

        return Put(state, thread, own with { Reads = own.Reads | 1 << row, Overtaken = overtaken });
    }

    /// <summary>Records a write's conflicts with concurrent readers of the row.</summary>
    public static ProgramState Write(ProgramState state, int thread, int row)
    {
        if (Find(state, thread) is not { IsOpen: true } own)
        {
            return state;
        }

        for (var other = 0; other < state.Threads.Count; other++)
        {
            if (Rows.Has(own.Concurrent, other)
                && Find(state, other) is { } reader && Rows.Has(reader.Reads, row))
            {
                state = Put(state, other, reader with { Overtaken = reader.Overtaken | 1 << thread });
            }
        }

        return state;
    }

    /// <summary>
    /// Whether a transaction must abort as T1 or T2 of a dangerous structure (see the class remarks).
    /// </summary>
    public static bool MustAbort(ProgramState state, int thread) =>
        Find(state, thread) is { IsOpen: true } own
        && (Overtakers(state, own).Any(last => ClosesAsSecond(state, thread, last))
            || Overtakers(state, own).Any(second => ClosesAsFirst(state, second)));

    /// <summary>Returns the conflict state to retain after a commit, or null if it isn't serializable.</summary>
    public static TransactionState? AfterCommit(ProgramState state, TransactionState open) =>
        open.Level != IsolationLevel.Serializable
            ? null
            : new TransactionState(open.Level)
            {
                IsOpen = false,
                Written = open.Written,
                Reads = open.Reads,
                Concurrent = open.Concurrent,
                Overtaken = open.Overtaken,
                Rank = Enumerable.Range(0, state.Threads.Count)
                    .Count(other => Find(state, other) is { IsOpen: false }),
            };

    /// <summary>Removes a rolled-back transaction from the others' conflict sets.</summary>
    public static ProgramState Forget(ProgramState state, int thread)
    {
        for (var other = 0; other < state.Threads.Count; other++)
        {
            if (other != thread && Find(state, other) is { } there)
            {
                state = Put(state, other, there with
                {
                    Concurrent = there.Concurrent & ~(1 << thread),
                    Overtaken = there.Overtaken & ~(1 << thread),
                });
            }
        }

        return state;
    }

    /// <summary>Whether this thread is the pivot T2, where T3 has committed and T1 didn't commit before it.</summary>
    private static bool ClosesAsSecond(ProgramState state, int thread, int last) =>
        Find(state, last) is { IsOpen: false } third
        && Enumerable.Range(0, state.Threads.Count).Any(first =>
            Find(state, first) is { } reader
            && Rows.Has(reader.Overtaken, thread)
            && (reader.IsOpen || reader.Rank >= third.Rank));

    /// <summary>Whether this thread is T1, where the pivot T2 has committed after T3.</summary>
    private static bool ClosesAsFirst(ProgramState state, int second) =>
        Find(state, second) is { IsOpen: false } pivot
        && Overtakers(state, pivot).Any(last =>
            Find(state, last) is { IsOpen: false } third && third.Rank < pivot.Rank);

    private static IEnumerable<int> Overtakers(ProgramState state, TransactionState transaction) =>
        Enumerable.Range(0, state.Threads.Count).Where(other => Rows.Has(transaction.Overtaken, other));

    private static TransactionState? Find(ProgramState state, int thread) =>
        state.Threads[thread].Transaction is { Level: IsolationLevel.Serializable } found ? found : null;

    private static ProgramState Put(ProgramState state, int thread, TransactionState transaction) =>
        state.With(thread, state.Threads[thread] with { Transaction = transaction });
}
