namespace Interview.Simulation.Programs;

/// <content>The statements that read and write rows.</content>
internal sealed partial class StatementRun
{
    public static StatementResult Abort(ProgramState state, int thread, SqlError error)
    {
        var text = error switch
        {
            SqlError.Deadlock => "is rolled back to end a deadlock",
            SqlError.DuplicateKey => "is rejected for a duplicate key",
            _ => "is rejected with error 40001 and rolled back",
        };
        return Stop(state, thread, ThreadEnd.Refused, text) with { Error = error };
    }

    private StatementResult CommitOrAbort(ProgramState state, int thread)
    {
        if (SerializableRules.IsDoomed(state, thread))
        {
            return Abort(state, thread, SqlError.ReadWriteDependencies);
        }

        var committed = Rows.Commit(state, thread);
        return new(SerializableRules.Doom(committed), "commits")
        {
            IsUncertain = describes && SerializableRules.HasChoiceOfVictims(committed),
        };
    }

    private StatementResult Read(ProgramState state, int thread, string variable, string local)
    {
        var row = program.Variable(variable);
        var snapshot = Rows.EnsureSnapshot(state, thread);
        var scanned = SerializableRules.Read(program, snapshot, thread, program.GetFirstColumn(row));
        var value = Rows.Visible(scanned, thread, row);
        var next = Set(scanned, thread, local, value);
        var text = Describe($"reads {variable} = {value}");

        // A doomed transaction fails only when it finds a row. A real server may also count a rolled-back row.
        var isAbsent = IsMarker(row)
            && Rows.Newest(scanned, thread, row) == 0
            && Rows.Holder(scanned, thread, row) is null;
        if (isAbsent)
        {
            return new(next, text) { Values = [value], IsUncertain = SerializableRules.IsDoomed(scanned, thread) };
        }

        return CheckSerializable(next, thread, value, text);
    }

    private StatementResult LockingRead(ProgramState state, int thread, LockingRead read)
    {
        var row = program.Variable(read.Variable);
        var scanned = Scan(state, thread, row);
        if (FindObstacle(scanned, thread, row, guard: null) is { } obstacle)
        {
            return obstacle;
        }

        var value = Rows.Newest(scanned, thread, row);
        var text = Describe($"locks {read.Variable} and reads {read.Variable} = {value}");
        var locked = Rows.Lock(scanned, thread, program.GetRowMask(row));
        return new(Set(locked, thread, read.Local, value), text) { Values = [value] };
    }

    private StatementResult Update(ProgramState state, int thread, Update update)
    {
        // Each new value comes from the row as it was.
        var before = LocalsWithRow(state, thread, Rows.Newest);
        var result = Store(state, thread, update.Variable, new Literal(Evaluate(update.Value)), update.When);
        if (result.State.Threads[thread].End == ThreadEnd.NoRow)
        {
            return update.Continues ? result with { State = KeepLock(state, thread, update.Variable) } : result;
        }

        if (result.Holder is not null || result.Error is not null)
        {
            return result;
        }

        // The thread has its lock now, so these writes can't wait.
        foreach (var column in update.OtherColumns)
        {
            var index = program.Variable(column.Variable);
            var value = Evaluate(column.Value);
            result = result with { State = Rows.Put(result.State, thread, index, program.GetRowMask(index), value) };
        }

        return result;

        long Evaluate(Expression value) => update.IsCommand ? value.EvaluateAsSql(before) : value.Evaluate(before);
    }

    /// <summary>Returns the state after an update that changed no row.</summary>
    private ProgramState KeepLock(ProgramState state, int thread, string variable)
    {
        var row = program.Variable(variable);
        var scanned = Scan(state, thread, row);

        // MySQL locks every row that it looks at, and PostgreSQL a row that it has waited for and checked again.
        var keepsLock = UsesMySql(state, thread) || state.Queue.IndexOf(thread) >= 0;
        return keepsLock ? Rows.Lock(scanned, thread, program.GetRowMask(row)) : scanned;
    }

    private StatementResult Insert(ProgramState state, int thread, Insert insert)
    {
        var isMissing = new Condition(new Named(insert.Marker), Comparison.Equal, new Literal(0));
        var result = Store(state, thread, insert.Marker, new Literal(1), isMissing);
        var exists = result.State.Threads[thread].End == ThreadEnd.NoRow;

        // At Serializable, PostgreSQL reports a conflict instead if the client had looked for the row.
        var hasLooked = state.Threads[thread].Open is { Level: IsolationLevel.Serializable } open
            && Rows.Has(open.Reads | open.PageReads, program.Variable(insert.Marker));
        if (insert.FailsOnDuplicate && (exists || result.Error == SqlError.ConcurrentUpdate))
        {
            return Abort(state, thread, hasLooked && !exists ? SqlError.ReadWriteDependencies : SqlError.DuplicateKey);
        }

        if (insert.Continues && exists)
        {
            return result with { State = Rows.EnsureSnapshot(state, thread) };
        }

        return result;
    }

    private StatementResult Swap(ProgramState state, int thread, CompareAndSet swap)
    {
        var guard = swap.Guard;
        var threadState = state.Threads[thread];
        var result = Store(state, thread, swap.Variable, swap.Value, guard);
        var after = result.State.Threads[thread];
        if (after.End != ThreadEnd.NoRow)
        {
            return result;
        }

        if (swap.OnLoss == Loss.Stop || threadState.Retries >= swap.MaxRetries)
        {
            return result with { State = result.State.With(thread, after with { HasConflict = true }) };
        }

        var row = program.Variable(swap.Variable);
        var lossText = Describe($"finds {swap.Variable} = {state.Values[row]}, not what it read");
        var retries = swap.MaxRetries is null ? threadState.Retries : threadState.Retries + 1;
        if (counting != Counting.Schedules)
        {
            var (step, at) = RetryPath.GetPlace(program.Threads[thread], swap);
            var rewound = threadState with { Next = step, Statement = at, Retries = retries };
            var action = swap.Resends ? "sends it again" : "goes back to read again";
            return new(state.With(thread, rewound), Describe($"{lossText}, and {action}"), HasJumped: true);
        }

        var retryState = state.With(thread, threadState with { Retries = retries });
        foreach (var statement in RetryPath.Find(program.Threads[thread], swap))
        {
            retryState = Execute(retryState, thread, statement).State;
        }

        var retried = Store(retryState, thread, swap.Variable, swap.Value, guard);
        return swap.Resends ? retried : retried with { Text = Describe($"{lossText}, reads again and {retried.Text}") };
    }

    private StatementResult Store(
        ProgramState state, int thread, string variable, Expression value, Condition? guard)
    {
        var row = program.Variable(variable);
        var scanned = Scan(state, thread, row);
        if (FindObstacle(scanned, thread, row, guard) is { } obstacle)
        {
            return obstacle;
        }

        var valueOf = LocalsWithRow(scanned, thread, Rows.Newest);
        if (guard?.Holds(valueOf) == false)
        {
            return NoRow(scanned, thread, guard);
        }

        var written = value.Evaluate(valueOf);
        var stored = Rows.Put(scanned, thread, row, program.GetRowMask(row), written);
        var recorded = SerializableRules.Write(stored, thread, program.GetFirstColumn(row));
        var result = CheckSerializable(recorded, thread, written, Describe($"sets {variable} = {written}"));

        // PostgreSQL wakes a waiter just before it drops the holder's predicate locks.
        return result with
        {
            IsUncertain = state.Queue.IndexOf(thread) >= 0 && SerializableRules.IsOvertaken(result.State, thread),
        };
    }

    /// <summary>Looks up a row in order to lock it. In MySQL, only a plain read takes the snapshot.</summary>
    private ProgramState Scan(ProgramState state, int thread, int row)
    {
        var scanned = UsesMySql(state, thread) ? state : Rows.EnsureSnapshot(state, thread);
        return IsMarker(row) ? scanned : SerializableRules.Read(program, scanned, thread, program.GetFirstColumn(row));
    }

    /// <summary>Returns the result of a statement that doesn't get its row's lock, or null if it does.</summary>
    /// <remarks>PostgreSQL first checks the guard on the visible version. MySQL locks any row that it finds.</remarks>
    private StatementResult? FindObstacle(ProgramState state, int thread, int row, Condition? guard)
    {
        // An insert reads nothing, and a statement that's waiting has already read its row.
        if (SerializableRules.IsDoomed(state, thread) && !IsMarker(row) && state.Queue.IndexOf(thread) < 0)
        {
            return Abort(state, thread, SqlError.ReadWriteDependencies);
        }

        if (!UsesMySql(state, thread) && guard?.Holds(LocalsWithRow(state, thread, Rows.Visible)) == false)
        {
            return NoRow(state, thread, guard);
        }

        if (Rows.HasWriteConflict(state, thread, row))
        {
            return Abort(state, thread, SqlError.ConcurrentUpdate);
        }

        if (Rows.Holder(state, thread, row) is { } holder)
        {
            return new(state, string.Empty, holder);
        }

        return null;
    }

    private bool IsMarker(int row) => program.Variables[row].Storage == Storage.Marker;

    private bool UsesMySql(ProgramState state, int thread) =>
        program.IsMySql && state.Threads[thread].Open is null or { Level: IsolationLevel.MySqlRepeatableRead };

    private StatementResult NoRow(ProgramState state, int thread, Condition guard) => Stop(
        state, thread, ThreadEnd.NoRow, Describe($"changes no row, since {FormatCondition(guard)} is false"));

    private static StatementResult CheckSerializable(ProgramState state, int thread, long value, string text)
    {
        if (SerializableRules.IsDoomed(state, thread))
        {
            return Abort(state, thread, SqlError.ReadWriteDependencies);
        }

        return new(state, text) { Values = [value] };
    }
}
