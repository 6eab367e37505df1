using System.Globalization;

namespace Interview.Simulation.Programs;

/// <summary>Runs single statements: pure functions from a state to the next.</summary>
/// <param name="counting">How distinct runs are counted.</param>
/// <param name="describes">Whether to describe each statement. Off when counting millions of steps.</param>
internal sealed class StatementRun(ConcurrentProgram program, Counting counting, bool describes)
{
    public StatementResult Execute(ProgramState state, int thread, Statement statement) => statement switch
    {
        Read read => Read(state, thread, read.Variable, read.Local),
        LockingRead read => LockingRead(state, thread, read),
        Write write => Write(state, thread, write),
        Update update => Update(state, thread, update),
        CompareAndSet swap => Swap(state, thread, swap),
        Compute compute => Compute(state, thread, compute),
        Require require => require.Condition.Holds(Locals(state, thread))
            ? new(state, Describe($"finds that {FormatCondition(require.Condition)}"))
            : Stop(
                state,
                thread,
                ThreadEnd.CheckFailed,
                Describe($"finds that {FormatCondition(require.Condition)} is false")),
        Acquire take => Take(state, thread, program.Mutexes.IndexOf(take.Mutex)),
        Release release => Release(state, thread, program.Mutexes.IndexOf(release.Mutex)),
        Begin begin => Begin(state, thread, begin.Level),
        Commit => SerializableRules.MustAbort(state, thread)
            ? Refuse(state, thread)
            : new(Rows.Commit(state, thread), "commits"),
        Count count =>
            Increment(state, program.Counters.IndexOf(count.Counter), 1, Describe($"counts {count.Counter}")),
        CountOnce count => IncrementOnce(state, program.Counters.IndexOf(count.Counter), count.Counter),
        Crash => Stop(state, thread, ThreadEnd.Crashed, "crashes"),
        _ => new(state, "does nothing"),
    };

    private static ProgramState StoppedState(ProgramState state, int thread, ThreadEnd end)
    {
        var rolledBack = Rows.RollBack(state, thread);
        return rolledBack.With(thread, rolledBack.Threads[thread] with { End = end, Held = 0 });
    }

    private StatementResult Read(ProgramState state, int thread, string variable, string local)
    {
        var row = program.Variable(variable);
        var seen = Rows.EnsureSnapshot(state, thread);
        var value = Rows.Visible(seen, thread, row);
        var noted = SerializableRules.Read(seen, thread, row);
        return CheckSerializable(Set(noted, thread, local, value), thread, Describe($"reads {variable} = {value}"));
    }

    private StatementResult LockingRead(ProgramState state, int thread, LockingRead read)
    {
        var row = program.Variable(read.Variable);
        var seen = Rows.EnsureSnapshot(state, thread);
        if (Rows.Holder(seen, thread, row) is { } holder)
        {
            return new(seen, string.Empty, holder);
        }

        if (Rows.HasWriteConflict(seen, thread, row))
        {
            return Refuse(seen, thread);
        }

        var value = Rows.Newest(seen, thread, row);
        var locked = SerializableRules.Read(Rows.Lock(seen, thread, row), thread, row);
        return CheckSerializable(
            Set(locked, thread, read.Local, value),
            thread,
            Describe($"locks {read.Variable} and reads {read.Variable} = {value}"));
    }

    private StatementResult Write(ProgramState state, int thread, Write write) =>
        Store(state, thread, write.Variable, write.Value, guard: null);

    private StatementResult Update(ProgramState state, int thread, Update update) =>
        Store(state, thread, update.Variable, update.Value, update.When);

    private StatementResult Swap(ProgramState state, int thread, CompareAndSet swap)
    {
        var guard = new Condition(new Named(swap.Variable), Comparison.Equal, new Named(swap.Expected));
        if (swap.OnLoss == Loss.Stop)
        {
            return Store(state, thread, swap.Variable, swap.Value, guard);
        }

        var row = program.Variable(swap.Variable);
        if (Rows.Holder(state, thread, row) is not null
            || guard.Holds(LocalsWithRow(state, thread, swap.Variable, state.Values[row])))
        {
            return Store(state, thread, swap.Variable, swap.Value, guard);
        }

        var lost = Describe($"finds {swap.Variable} = {state.Values[row]}, not what it read");
        if (counting != Counting.Schedules)
        {
            var (step, at) = RetryPath.PlaceOf(program.Threads[thread], swap);
            var back = state.Threads[thread] with { Next = step, Statement = at };
            return new(state.With(thread, back), Describe($"{lost}, and goes back to read again"), GoesBack: true);
        }

        var again = RetryPath.Find(program.Threads[thread], swap)
            .Aggregate(state, (before, statement) => Execute(before, thread, statement).State);
        var won = Store(again, thread, swap.Variable, swap.Value, guard);
        return won with { Text = Describe($"{lost}, reads again and {won.Text}") };
    }

    /// <summary>
    /// Executes a write. PostgreSQL locks the row only if the guard holds for the visible version, and rechecks the
    /// latest version after waiting. MySQL locks every row that it finds.
    /// </summary>
    private StatementResult Store(
        ProgramState state, int thread, string variable, Expression value, Condition? guard)
    {
        var row = program.Variable(variable);
        var seen = Rows.EnsureSnapshot(state, thread);
        var locksFirst = seen.Threads[thread].Open is { Level: IsolationLevel.MySqlRepeatableRead };
        if (!locksFirst
            && guard?.Holds(LocalsWithRow(seen, thread, variable, Rows.Visible(seen, thread, row))) == false)
        {
            return NoRow(seen, thread, guard);
        }

        if (Rows.Holder(seen, thread, row) is { } holder)
        {
            return new(seen, string.Empty, holder);
        }

        if (Rows.HasWriteConflict(seen, thread, row))
        {
            return Refuse(seen, thread);
        }

        var names = LocalsWithRow(seen, thread, variable, Rows.Newest(seen, thread, row));
        if (guard?.Holds(names) == false)
        {
            return NoRow(seen, thread, guard);
        }

        var written = value.Evaluate(names);
        var noted = SerializableRules.Write(Rows.Put(seen, thread, row, written), thread, row);
        return CheckSerializable(noted, thread, Describe($"sets {variable} = {written}"));
    }

    private StatementResult NoRow(ProgramState state, int thread, Condition guard) => Stop(
        state, thread, ThreadEnd.NoRow, Describe($"changes no row, since {FormatCondition(guard)} is false"));

    private StatementResult Compute(ProgramState state, int thread, Compute compute)
    {
        var value = compute.Value.Evaluate(Locals(state, thread));
        return new(Set(state, thread, compute.Local, value), Describe($"computes {compute.Local} = {value}"));
    }

    private StatementResult Take(ProgramState state, int thread, int mutex)
    {
        for (var other = 0; other < state.Threads.Count; other++)
        {
            if (other != thread && Rows.Has(state.Threads[other].Held, mutex))
            {
                return new(state, string.Empty, other);
            }
        }

        var own = state.Threads[thread];
        return new(
            state.With(thread, own with { Held = own.Held | 1 << mutex }), Describe($"locks {program.Mutexes[mutex]}"));
    }

    private StatementResult Release(ProgramState state, int thread, int mutex)
    {
        var own = state.Threads[thread];
        return new(
            state.With(thread, own with { Held = own.Held & ~(1 << mutex) }),
            Describe($"releases {program.Mutexes[mutex]}"));
    }

    private StatementResult Begin(ProgramState state, int thread, IsolationLevel level) => new(
        state.With(thread, state.Threads[thread] with { Transaction = new TransactionState(level) }),
        Describe($"begins a transaction ({ProgramText.Format(level)})"));

    private static StatementResult Increment(ProgramState state, int counter, int by, string text) =>
        new(state with { Counters = state.Counters.With(counter, state.Counters[counter] + by) }, text);

    private StatementResult IncrementOnce(ProgramState state, int counter, string name) =>
        state.Counters[counter] == 0
            ? Increment(state, counter, 1, Describe($"counts {name}"))
            : new(state, Describe($"does not count {name} a second time"));

    private static StatementResult CheckSerializable(ProgramState state, int thread, string text) =>
        SerializableRules.MustAbort(state, thread) ? Refuse(state, thread) : new(state, text);

    private static StatementResult Refuse(ProgramState state, int thread) => Stop(
        state, thread, ThreadEnd.Refused, "is refused with error 40001 and rolled back");

    private static StatementResult Stop(ProgramState state, int thread, ThreadEnd end, string text) =>
        new(StoppedState(state, thread, end), text);

    private ProgramState Set(ProgramState state, int thread, string local, long value)
    {
        var own = state.Threads[thread];
        var index = program.Locals[thread].IndexOf(local);
        return state.With(thread, own with { Locals = own.Locals.With(index, value) });
    }

    private Func<string, long> Locals(ProgramState state, int thread)
    {
        var (names, values) = (program.Locals[thread], state.Threads[thread].Locals);
        return name => values[names.IndexOf(name)];
    }

    private Func<string, long> LocalsWithRow(ProgramState state, int thread, string variable, long value)
    {
        var locals = Locals(state, thread);
        return name => string.Equals(name, variable, StringComparison.Ordinal) ? value : locals(name);
    }

    private string FormatCondition(Condition condition) => describes ? ProgramText.Format(condition) : string.Empty;

    private string Describe(FormattableString text) =>
        describes ? text.ToString(CultureInfo.InvariantCulture) : string.Empty;
}
