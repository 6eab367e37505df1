namespace Interview.Simulation.Programs;

/// <summary>Treats shared variables as database rows, with visibility rules and row locks.</summary>
public static class Rows
{
    /// <summary>The other thread whose open transaction has locked a row, or null.</summary>
    public static int? Holder(ProgramState state, int thread, int row)
    {
        for (var other = 0; other < state.Threads.Count; other++)
        {
            if (other != thread && state.Threads[other].Open is { } open && Has(open.Locked, row))
            {
                return other;
            }
        }

        return null;
    }

    /// <summary>Takes an open transaction's snapshot if it needs one and has none yet.</summary>
    internal static ProgramState EnsureSnapshot(ProgramState state, int thread)
    {
        var threadState = state.Threads[thread];
        var open = threadState.Open;
        if (open is null || open.HasSnapshot || open.Level == IsolationLevel.ReadCommitted)
        {
            return state;
        }

        var transaction = open with { HasSnapshot = true, Snapshot = state.Values };
        return SerializableRules.Begin(state.With(thread, threadState with { Transaction = transaction }), thread);
    }

    /// <summary>Returns the value that a non-locking read sees.</summary>
    internal static long Visible(ProgramState state, int thread, int row) => state.Threads[thread].Open switch
    {
        { } open when Has(open.Written, row) => open.Pending[row],
        { HasSnapshot: true } open => open.Snapshot[row],
        _ => state.Values[row],
    };

    /// <summary>Returns the transaction's own write, or else the latest committed value.</summary>
    public static long Newest(ProgramState state, int thread, int row) =>
        state.Threads[thread].Open is { } open && Has(open.Written, row) ? open.Pending[row] : state.Values[row];

    /// <summary>Whether writing a row must fail because it changed after the transaction's snapshot.</summary>
    internal static bool HasWriteConflict(ProgramState state, int thread, int row) =>
        state.Threads[thread].Open is { Level: IsolationLevel.Snapshot or IsolationLevel.Serializable } open
        && Has(open.Changed, row);

    /// <summary>Locks an available row until the transaction ends. Does nothing outside a transaction.</summary>
    /// <param name="columns">The row's variables, as bits.</param>
    internal static ProgramState Lock(ProgramState state, int thread, int columns)
    {
        var threadState = state.Threads[thread];
        if (threadState.Open is not { } open)
        {
            return state;
        }

        return state.With(thread, threadState with { Transaction = open with { Locked = open.Locked | columns } });
    }

    /// <summary>Writes a row that no other thread has locked.</summary>
    /// <param name="row">The variable that changes.</param>
    /// <param name="columns">All of the row's variables, as bits. The others keep their newest values.</param>
    internal static ProgramState Put(ProgramState state, int thread, int row, int columns, long value)
    {
        var threadState = state.Threads[thread];
        if (threadState.Open is not { } open)
        {
            return Publish(state with { Values = state.Values.With(row, value) }, thread, columns);
        }

        // MySQL writes no new version if the value is the same, so later reads still see the snapshot.
        if (open.Level == IsolationLevel.MySqlRepeatableRead && value == Newest(state, thread, row))
        {
            return Lock(state, thread, columns);
        }

        var pending = open.Written == 0 ? state.Values : open.Pending;
        var unwrittenColumns = columns & ~open.Written;
        for (var column = 0; column < state.Values.Count; column++)
        {
            if (column != row && Has(unwrittenColumns, column))
            {
                pending = pending.With(column, state.Values[column]);
            }
        }

        return state.With(thread, threadState with
        {
            Transaction = open with
            {
                Locked = open.Locked | columns,
                Written = open.Written | columns,
                Pending = pending.With(row, value),
            },
        });
    }

    /// <summary>Makes the writes of a transaction visible and ends it.</summary>
    internal static ProgramState Commit(ProgramState state, int thread)
    {
        var threadState = state.Threads[thread];
        var open = threadState.Open!;
        var values = state.Values;
        for (var row = 0; row < values.Count; row++)
        {
            if (Has(open.Written, row))
            {
                values = values.With(row, open.Pending[row]);
            }
        }

        var published = Publish(
            state with { Values = values, Events = state.Events?.Commit(thread) }, thread, open.Written);
        var retained = SerializableRules.AfterCommit(published, open);
        return published.With(thread, threadState with { Transaction = retained });
    }

    /// <summary>Rolls back a thread's transaction and removes it from conflict tracking.</summary>
    internal static ProgramState RollBack(ProgramState state, int thread)
    {
        if (state.Threads[thread].Open is null)
        {
            return state;
        }

        return SerializableRules.Forget(state with { Events = state.Events?.RollBack(thread) }, thread)
            .With(thread, state.Threads[thread] with { Transaction = null });
    }

    public static bool Has(int bits, int index) => ((bits >> index) & 1) != 0;

    private static ProgramState Publish(ProgramState state, int thread, int rows)
    {
        state = SerializableRules.Replace(state, thread, rows);
        for (var other = 0; other < state.Threads.Count; other++)
        {
            if (other != thread && state.Threads[other].Open is { HasSnapshot: true } open)
            {
                var transaction = open with { Changed = open.Changed | rows };
                state = state.With(other, state.Threads[other] with { Transaction = transaction });
            }
        }

        return state;
    }
}
