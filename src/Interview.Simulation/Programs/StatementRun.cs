using System.Globalization;
using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Programs;

/// <summary>Runs single statements: pure functions from a state to the next.</summary>
/// <param name="counting">How distinct runs are counted.</param>
/// <param name="describes">Whether to describe each statement. Off when counting millions of steps.</param>
internal sealed partial class StatementRun(ConcurrentProgram program, Counting counting, bool describes)
{
    public StatementResult Execute(ProgramState state, int thread, Statement statement)
    {
        var result = Run(state, thread, statement);
        if (!statement.IsCommand || result.Holder is not null || result.Error is not null)
        {
            return result;
        }

        var next = result.State;
        var rowCount = CountRows(statement, result.Values);
        if (statement.Target is { } local && (rowCount == 0 || statement.RowLimit is not null))
        {
            next = Set(next, thread, local, rowCount == 0 ? TextValues.Null : rowCount);
        }

        if (statement.SetsRowCount && statement.Target != LocalNames.RowCount)
        {
            next = Set(next, thread, LocalNames.RowCount, rowCount);
        }

        return result with { State = next };
    }

    private static long CountRows(Statement command, Sequence<long> reply) => command switch
    {
        { RowLimit: { } limit } => Math.Min(reply[0], limit),
        DeleteKey or ExpireKey => reply[0],
        _ => reply.Count,
    };

    private StatementResult Run(ProgramState state, int thread, Statement statement) => statement switch
    {
        Read read => Read(state, thread, read.Variable, read.Local),
        LockingRead read => LockingRead(state, thread, read),
        SumRows sum => SumRows(state, thread, sum),
        Write write => Store(state, thread, write.Variable, write.Value, guard: null),
        Update update => Update(state, thread, update),
        Insert insert => Insert(state, thread, insert),
        KeyStatement command => RunCommand(state, thread, command),
        QueueStatement queued => RunOnQueue(state, thread, queued),
        Sleep sleep => new(RedisKeys.AdvanceTime(state, sleep.Seconds), Describe($"sleeps for {sleep.Seconds} s")),
        After after => Await(state, program.FindThread(after.Thread)),
        Restart => Reconnect(state, thread),
        CompareAndSet swap => Swap(state, thread, swap),
        Compute compute => Compute(state, thread, compute),
        Assign assign => Assign(state, thread, assign),
        Branch branch => Branch(state, thread, branch),
        Require require => Require(state, thread, require.Condition),
        Acquire acquire => AcquireMutex(state, thread, program.Mutexes.IndexOf(acquire.Mutex)),
        Release release => Release(state, thread, program.Mutexes.IndexOf(release.Mutex)),
        Begin begin => Begin(state, thread, begin.Level),
        Commit or Rollback when state.Threads[thread].Open is null => new(state, "has no transaction to end"),
        Commit => CommitOrAbort(state, thread),
        Rollback => new(Rows.RollBack(state, thread), "rolls back"),
        Count count => Increment(
            state, program.Counters.IndexOf(count.Counter), count.Amount, Describe($"counts {count.Counter}")),
        CountOnce count => IncrementOnce(state, program.Counters.IndexOf(count.Counter), count.Counter),
        Crash => Stop(state, thread, ThreadEnd.Crashed, "crashes"),
        Skip or SetIsolationLevel or SqlCommand => new(state, "does nothing"),
    };

    private static ProgramState StoppedState(ProgramState state, int thread, ThreadEnd end)
    {
        var rolledBack = Rows.RollBack(state, thread);
        return rolledBack.With(thread, rolledBack.Threads[thread] with { End = end, Held = 0 });
    }

    private static StatementResult Reconnect(ProgramState state, int thread)
    {
        var stopped = StoppedState(state, thread, ThreadEnd.None);
        return new(stopped with { Events = stopped.Events?.Restart(thread) }, "crashes and restarts");
    }

    private StatementResult Await(ProgramState state, int other) => program.HasEnded(state, other)
        ? new(state, Describe($"continues after {program.Threads[other].Name}"))
        : new(state, string.Empty, other);

    private StatementResult RunCommand(ProgramState state, int thread, KeyStatement command)
    {
        var (next, reply) = RedisKeys.Execute(state, program.Variable(command.Key), command, Locals(state, thread));
        if (command is SetKey { IsCommand: false } && reply.Count == 0)
        {
            return Stop(next, thread, ThreadEnd.CheckFailed, Describe($"finds that {command.Key} exists"));
        }

        if (command.Target is { } local)
        {
            next = Set(next, thread, local, reply.Items.FirstOrDefault());
        }

        return new(next, Describe(command)) { Values = reply };
    }

    private StatementResult RunOnQueue(ProgramState state, int thread, QueueStatement statement)
    {
        var (queue, ids) = state.Events!.Execute(thread, statement);
        if (state.Threads[thread].Open is null)
        {
            queue = queue.Commit(thread);
        }

        var next = state with { Events = queue };
        if (statement is ClaimEvents { IsCommand: false } && ids.Count == 0)
        {
            return Stop(next, thread, ThreadEnd.CheckFailed, "finds no event to claim");
        }

        return new(next, Describe(statement)) { Values = ids };
    }

    private StatementResult Compute(ProgramState state, int thread, Compute compute)
    {
        var value = compute.Value.Evaluate(Locals(state, thread));
        return new(Set(state, thread, compute.Local, value), Describe($"computes {compute.Local} = {value}"));
    }

    private StatementResult Assign(ProgramState state, int thread, Assign assign)
    {
        var value = assign.Value.Evaluate(Locals(state, thread));
        var counters = state.Counters.With(program.Counters.IndexOf(assign.Name), value);
        return new(state with { Counters = counters }, Describe($"sets {assign.Name} = {value}"));
    }

    private StatementResult Branch(ProgramState state, int thread, Branch branch)
    {
        var threadState = state.Threads[thread];
        var bit = 1L << branch.Id;

        // A block is decided once, even if its own statements change what the condition reads.
        var isTrue = branch.Expected is null
            ? branch.Condition.Holds(Locals(state, thread))
            : (threadState.Decisions & bit) != 0;
        var text = Describe($"finds that {FormatCondition(branch.Condition)}{(isTrue ? "" : " is false")}");
        if (isTrue != branch.Decision.IsTrue)
        {
            var atNextStep = threadState with { Next = threadState.Next + 1, Statement = 0 };
            return new(state.With(thread, atNextStep), text, HasJumped: true);
        }

        if (isTrue && branch.IsRemembered)
        {
            state = state.With(thread, threadState with { Decisions = threadState.Decisions | bit });
        }

        return new(state, text);
    }

    private StatementResult Require(ProgramState state, int thread, Condition condition)
    {
        if (condition.Holds(Locals(state, thread)))
        {
            return new(state, Describe($"finds that {FormatCondition(condition)}"));
        }

        var text = Describe($"finds that {FormatCondition(condition)} is false");
        return Stop(state, thread, ThreadEnd.CheckFailed, text);
    }

    private StatementResult AcquireMutex(ProgramState state, int thread, int mutex)
    {
        for (var other = 0; other < state.Threads.Count; other++)
        {
            if (other != thread && Rows.Has(state.Threads[other].Held, mutex))
            {
                return new(state, string.Empty, other);
            }
        }

        var threadState = state.Threads[thread];
        return new(
            state.With(thread, threadState with { Held = threadState.Held | (1 << mutex) }),
            Describe($"locks {program.Mutexes[mutex]}"));
    }

    private StatementResult Release(ProgramState state, int thread, int mutex)
    {
        var threadState = state.Threads[thread];
        return new(
            state.With(thread, threadState with { Held = threadState.Held & ~(1 << mutex) }),
            Describe($"releases {program.Mutexes[mutex]}"));
    }

    private StatementResult Begin(ProgramState state, int thread, IsolationLevel level) => new(
        state.With(thread, state.Threads[thread] with { Transaction = new TransactionState(level) }),
        Describe($"begins a transaction ({ProgramText.Format(level)})"));

    private static StatementResult Increment(ProgramState state, int counter, long by, string text) =>
        new(state with { Counters = state.Counters.With(counter, state.Counters[counter] + by) }, text);

    private StatementResult IncrementOnce(ProgramState state, int counter, string name) =>
        state.Counters[counter] == 0
            ? Increment(state, counter, 1, Describe($"counts {name}"))
            : new(state, Describe($"does not count {name} a second time"));

    private static StatementResult Stop(ProgramState state, int thread, ThreadEnd end, string text) =>
        new(StoppedState(state, thread, end), text);

    private ProgramState Set(ProgramState state, int thread, string local, long value)
    {
        var threadState = state.Threads[thread];
        var index = program.Locals[thread].IndexOf(local);
        return state.With(thread, threadState with { Locals = threadState.Locals.With(index, value) });
    }

    private Func<string, long> Locals(ProgramState state, int thread) => name => program.GetLocal(state, thread, name);

    /// <summary>Evaluates names as locals, or as the columns of the row that a statement is about.</summary>
    /// <param name="read">Returns a column's value in the version that the statement sees.</param>
    private Func<string, long> LocalsWithRow(ProgramState state, int thread, Func<ProgramState, int, int, long> read) =>
        name =>
        {
            var column = program.Variable(name);
            return column >= 0 ? read(state, thread, column) : program.GetLocal(state, thread, name);
        };

    private string FormatCondition(Condition condition) => describes ? ProgramText.Format(condition) : string.Empty;

    private string Describe(Statement statement) => describes ? $"runs {ProgramText.Print(statement)}" : string.Empty;

    private string Describe(FormattableString text) => describes
        ? string.Format(CultureInfo.InvariantCulture, text.Format, [.. text.GetArguments().Select(FormatArgument)])
        : string.Empty;

    private object? FormatArgument(object? value) => value is long number ? program.Labels.Texts.Format(number) : value;
}
