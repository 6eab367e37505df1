namespace Interview.Simulation.Programs;

/// <summary>Runs one turn: a thread's step, and any waiting steps that it unblocks.</summary>
internal sealed class TurnRun
{
    private readonly ConcurrentProgram _program;
    private readonly StatementRun _statements;
    private readonly Counting _counting;
    private readonly Func<ExecutedStatement, string?>? _describeStatement;
    private readonly bool _detectsDeadlocks;
    private readonly List<Happening>? _log;
    private ProgramState _state;

    public TurnRun(ProgramSystem system, ProgramState state, List<Happening>? log)
    {
        _program = system.Program;
        _statements = new StatementRun(system.Program, system.Counting, describes: log is not null);
        _counting = system.Counting;
        _describeStatement = system.DescribeStatement;
        _detectsDeadlocks = system.DetectsDeadlocks;
        _state = state;
        _log = log;
    }

    /// <summary>Returns the thread that blocks this thread's next step, or null if it can run.</summary>
    public int? HolderFor(int thread) => Step(thread).Holder;

    /// <summary>Runs a thread's turn and returns the resulting state.</summary>
    public ProgramState Take(int thread)
    {
        var threadState = _state.Threads[thread];
        if (_counting == Counting.Schedules)
        {
            _state = _state.With(thread, threadState with { Given = threadState.Given + 1 });
        }

        if (_state.Queue.IndexOf(thread) < 0)
        {
            Advance(thread);
        }

        ResumeWaiters();
        if (_detectsDeadlocks)
        {
            BreakDeadlock();
        }

        return _state;
    }

    /// <summary>Resumes waiting threads in FIFO order until none can proceed.</summary>
    private void ResumeWaiters()
    {
        while (FindUnblockedWaiter() is { } waiter)
        {
            _state = _state with { Queue = _state.Queue.Without(waiter) };
            Advance(waiter);
        }
    }

    private int? FindUnblockedWaiter()
    {
        for (var i = 0; i < _state.Queue.Count; i++)
        {
            if (HolderFor(_state.Queue[i]) is null)
            {
                return _state.Queue[i];
            }
        }

        return null;
    }

    /// <summary>Runs a thread's pending steps until it blocks.</summary>
    private void Advance(int thread)
    {
        do
        {
            var threadState = _state.Threads[thread];
            if (threadState.End != ThreadEnd.None)
            {
                Idle(thread);
                continue;
            }

            var (next, executed, holder) = Step(thread);
            if (holder is { } other)
            {
                var queued = next with { Queue = next.Queue.Add(thread) };
                var text = $"has to wait for {_program.Threads[other].Name}";
                Record(thread, HappeningKind.Waits, text, queued, executed, other);
                return;
            }

            Record(thread, HappeningKind.Runs, Sentence(executed), next, executed);
        }
        while (_state.Threads[thread].Given > _state.Threads[thread].Next);
    }

    private void Idle(int thread)
    {
        var threadState = _state.Threads[thread];
        Record(
            thread,
            HappeningKind.Idles,
            "has already stopped, so this step is skipped",
            _state.With(thread, threadState with { Next = threadState.Next + 1, Statement = 0 }));
    }

    /// <summary>Runs the rest of a thread's current step, stopping at a statement that blocks.</summary>
    private (ProgramState State, Sequence<ExecutedStatement> Executed, int? Holder) Step(int thread)
    {
        var state = _state;
        Sequence<ExecutedStatement> executed = [];
        if (FirstUnfinished(state, state.Threads[thread].After) is { } awaitedThread)
        {
            return (state, executed, awaitedThread);
        }

        var step = state.Threads[thread].Next;
        var statements = _program.Threads[thread].Steps[step].Statements;
        for (var i = state.Threads[thread].Statement; i < statements.Length; i++)
        {
            var result = _statements.Execute(state, thread, statements[i]);
            if (_log is not null)
            {
                executed = executed.Add(Describe(new(thread, statements[i], state, result)));
            }

            state = result.State;
            if (result.Holder is { } holder)
            {
                return (state.With(thread, state.Threads[thread] with { Statement = i }), executed, holder);
            }

            if (result.HasJumped)
            {
                return (state, executed, null);
            }

            if (state.Threads[thread].End != ThreadEnd.None)
            {
                break;
            }
        }

        return (state.With(thread, state.Threads[thread] with { Next = step + 1, Statement = 0 }), executed, null);
    }

    private ExecutedStatement Describe(ExecutedStatement executed)
    {
        if (executed.Result.Holder is null && _describeStatement?.Invoke(executed) is { } text)
        {
            return executed with { Result = executed.Result with { Text = text } };
        }

        return executed;
    }

    private void Record(
        int thread,
        HappeningKind kind,
        string text,
        ProgramState after,
        Sequence<ExecutedStatement> executed = default,
        int? holder = null)
    {
        if (_log is not null)
        {
            var sentence = $"{_program.Threads[thread].Name} {text}.";
            _log.Add(new(thread, _state.Threads[thread].Next, kind, sentence, _state, after)
            {
                Statements = executed,
                Holder = holder,
            });
        }

        _state = after;
    }

    private int? FirstUnfinished(ProgramState state, int threads)
    {
        for (var thread = 0; thread < state.Threads.Count; thread++)
        {
            if (Rows.Has(threads, thread) && !_program.HasEnded(state, thread))
            {
                return thread;
            }
        }

        return null;
    }

    /// <summary>Aborts the highest-numbered thread in each wait-for cycle.</summary>
    private void BreakDeadlock()
    {
        while (WaitCycle.Find(_state.Threads.Count, WaitsFor) is { } cycle)
        {
            var victim = cycle.Max();
            var others = 0;
            foreach (var thread in cycle)
            {
                if (thread != victim)
                {
                    others |= 1 << thread;
                }
            }

            var rolledBack = Rows.RollBack(_state, victim);
            var threadState = rolledBack.Threads[victim];
            var locals = ProgramSystem.Zeros(threadState.Locals.Count);
            var restarted = new ThreadState(threadState.Given, Next: 0, Statement: 0, locals)
            {
                Restarts = threadState.Restarts + 1,
                After = others,
            };
            Record(victim, HappeningKind.Restarts, "is rolled back by the deadlock detector and retries later",
                rolledBack.With(victim, restarted));
            ResumeWaiters();
        }
    }

    private int? WaitsFor(int thread)
    {
        var isWaiting = !_program.HasEnded(_state, thread)
            && (_counting == Counting.Executions || _state.Queue.IndexOf(thread) >= 0);
        return isWaiting ? Step(thread).Holder : null;
    }

    public static string Sentence(Sequence<ExecutedStatement> executed) => executed.Items switch
    {
        [] => string.Empty,
        [var only] => only.Result.Text,
        [.. var rest, var last] => $"{string.Join(", ", rest.Select(item => item.Result.Text))} and {last.Result.Text}",
    };
}
