namespace Interview.Simulation.Programs;

/// <summary>Serializable snapshot isolation: finds the conflicts that a snapshot alone lets through.</summary>
/// <remarks>
/// Every cycle of dependencies among transactions on snapshots has two neighboring read-write conflicts between
/// transactions that overlap: T1 read a row that T2 then wrote, and T2 read a row that T3 then wrote, with T3 the first
/// of them to commit (A. Fekete et al., "Making Snapshot Isolation Serializable", TODS 30, 2005). T2 is refused, or T1
/// where T2 has committed (D. Ports, K. Grittner, "Serializable Snapshot Isolation in PostgreSQL", VLDB 2012, section
/// 5.4). A T1 that committed without writing counts only if T3 committed before its snapshot (section 4.1).
/// </remarks>
internal static class SerializableRules
{
    /// <summary>PostgreSQL's default max_pred_locks_per_page. Each of a program's tables fits on one page.</summary>
    private const int MaxRowLocksPerPage = 2;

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
            if (other != thread && Find(state, other) is { IsOpen: true, HasSnapshot: true } peer)
            {
                concurrent |= 1 << other;
                state = Put(state, other, peer with { Concurrent = peer.Concurrent | (1 << thread) });
            }
        }

        var replacedBy = ProgramSystem.Zeros(state.Threads.Count);
        return Put(state, thread, own with { Concurrent = concurrent, ReplacedBy = replacedBy });
    }

    /// <summary>Records a read, and its conflict with the writer of the row's next version.</summary>
    public static ProgramState Read(ConcurrentProgram program, ProgramState state, int thread, int row)
    {
        var own = Find(state, thread);
        if (own is null || !own.IsOpen || Rows.Has(own.Written, row))
        {
            return state;
        }

        var overtaken = own.Overtaken;
        for (var other = 0; other < state.Threads.Count; other++)
        {
            var isWriting = Find(state, other) is { IsOpen: true } peer && Rows.Has(peer.Written & ~own.Changed, row);
            if (isWriting || Rows.Has((int)own.ReplacedBy[other], row))
            {
                overtaken |= 1 << other;
            }
        }

        var reads = own.Reads | (1 << row);
        var page = program.GetTableMask(row);
        var pageReads = own.PageReads;
        if (int.PopCount(reads & page) > MaxRowLocksPerPage)
        {
            pageReads |= page;
        }

        var updated = own with { Reads = reads & ~pageReads, PageReads = pageReads, Overtaken = overtaken };
        return Doom(Put(state, thread, updated));
    }

    /// <summary>Records a write's conflicts with concurrent readers. The row lock replaces a predicate lock.</summary>
    public static ProgramState Write(ProgramState state, int thread, int row)
    {
        if (Find(state, thread) is not { IsOpen: true } own)
        {
            return state;
        }

        for (var other = 0; other < state.Threads.Count; other++)
        {
            if (Rows.Has(own.Concurrent, other) && Find(state, other) is { } reader && HasPredicateLock(reader, row))
            {
                state = Put(state, other, reader with { Overtaken = reader.Overtaken | (1 << thread) });
            }
        }

        return Doom(Put(state, thread, own with { Reads = own.Reads & ~(1 << row) }));
    }

    /// <summary>Records that a thread commits new versions of some rows, which earlier reads don't cover.</summary>
    public static ProgramState Replace(ProgramState state, int thread, int rows)
    {
        for (var other = 0; other < state.Threads.Count; other++)
        {
            var reader = Find(state, other);
            if (reader is { IsOpen: false })
            {
                state = Put(state, other, reader with { Reads = reader.Reads & ~rows });
            }
            else if (reader is { HasSnapshot: true } && Find(state, thread) is { IsOpen: true })
            {
                var replacedBy = reader.ReplacedBy.With(thread, rows & ~reader.Changed);
                state = Put(state, other, reader with { ReplacedBy = replacedBy });
            }
        }

        return state;
    }

    public static bool IsDoomed(ProgramState state, int thread) => state.Threads[thread].Open is { IsDoomed: true };

    /// <summary>Marks each transaction that has to abort as T1 or T2 (see the class remarks).</summary>
    public static ProgramState Doom(ProgramState state) => DoomInOrder(state, Enumerable.Range(0, state.Threads.Count));

    /// <summary>Whether dooming one transaction spares another, so that the order of the checks matters.</summary>
    public static bool HasChoiceOfVictims(ProgramState state) =>
        Doom(state) != DoomInOrder(state, Enumerable.Range(0, state.Threads.Count).Reverse());

    /// <summary>Whether a transaction read a version that a committed one replaced, and so could become T2.</summary>
    public static bool IsOvertaken(ProgramState state, int thread) => Find(state, thread) is { IsOpen: true } own
        && Overtakers(state, own).Any(other => Find(state, other) is { IsOpen: false });

    /// <summary>Returns the conflict state to retain after a commit, or null if it isn't serializable.</summary>
    public static TransactionState? AfterCommit(ProgramState state, TransactionState open)
    {
        if (open.Level != IsolationLevel.Serializable)
        {
            return null;
        }

        return new TransactionState(open.Level)
        {
            IsOpen = false,
            Written = open.Written,
            Reads = open.Reads & ~open.Changed,
            PageReads = open.PageReads,
            Concurrent = open.Concurrent,
            Overtaken = open.Overtaken,
            Rank = Enumerable.Range(0, state.Threads.Count)
                .Count(other => Find(state, other) is { IsOpen: false }),
        };
    }

    /// <summary>Removes a rolled-back transaction from the others' conflict sets.</summary>
    public static ProgramState Forget(ProgramState state, int thread)
    {
        for (var other = 0; other < state.Threads.Count; other++)
        {
            if (other != thread && Find(state, other) is { } peer)
            {
                state = Put(state, other, peer with
                {
                    Concurrent = peer.Concurrent & ~(1 << thread),
                    Overtaken = peer.Overtaken & ~(1 << thread),
                });
            }
        }

        return state;
    }

    /// <summary>Whether a transaction has a predicate lock on a row's current version or on its page.</summary>
    private static bool HasPredicateLock(TransactionState reader, int row) =>
        Rows.Has((reader.Reads & ~reader.Changed) | reader.PageReads, row);

    private static ProgramState DoomInOrder(ProgramState state, IEnumerable<int> threads)
    {
        foreach (var thread in threads)
        {
            state = DoomIfDangerous(state, thread);
        }

        return state;
    }

    private static ProgramState DoomIfDangerous(ProgramState state, int thread)
    {
        if (Find(state, thread) is { IsOpen: true, IsDoomed: false, Overtaken: not 0 } own
            && Overtakers(state, own).Any(other => IsPivot(state, thread, other) || IsCommittedPivot(state, other)))
        {
            return Put(state, thread, own with { IsDoomed = true });
        }

        return state;
    }

    /// <summary>Whether this thread is the pivot T2, where T3 has committed and T1 didn't commit before it.</summary>
    private static bool IsPivot(ProgramState state, int thread, int last)
    {
        if (Find(state, last) is not { IsOpen: false } third)
        {
            return false;
        }

        for (var first = 0; first < state.Threads.Count; first++)
        {
            var reader = Find(state, first);
            if (reader is null || reader.IsDoomed || !Rows.Has(reader.Overtaken, thread))
            {
                continue;
            }

            var hasCommittedBeforeThird = !reader.IsOpen && reader.Rank < third.Rank;
            var isSafeReadOnly = !reader.IsOpen && reader.Written == 0 && Rows.Has(reader.Concurrent, last);
            if (!hasCommittedBeforeThird && !isSafeReadOnly)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether a thread is a pivot T2 that has committed after T3, so that T1 has to abort.</summary>
    private static bool IsCommittedPivot(ProgramState state, int second) =>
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
