using Interview.Judge.Reading;
using Interview.Judge.Running;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Values;
using Thread = Interview.Judge.Running.Values.HeapField.Thread;

namespace Interview.Judge.Searching;

/// <summary>Runs one judgment, from source code to verdict.</summary>
/// <param name="code">The code to judge.</param>
/// <param name="exercise">Its exercise; null if the code has a check of its own.</param>
/// <param name="limits">The resource limits.</param>
internal sealed class JudgeRun(string code, Exercise? exercise, Limits limits, CancellationToken cancel)
{
    private const int MaxCheckLength = 2 * CodeJudge.MaxBytes;

    private readonly Machine _machine = new(new(limits.Work, cancel), limits.MergesSteps);
    private readonly Sources _sources = new(Clean(code), Clean(exercise?.Check ?? ""));
    private Source _currentSource;
    private PythonSystem? _system;
    private string _checkDescription = "";

    /// <summary>The labels of all <c>possible</c> calls found so far.</summary>
    public IEnumerable<string> Possibilities => _machine.Possibilities.Keys;

    public Judgment Judge()
    {
        var judgment = JudgeInOneSetOrder();
        if (judgment.Verdict != Verdict.Holds || !_machine.SetOrder.WasObserved)
        {
            return judgment;
        }

        var second = new JudgeRun(code, exercise, limits, cancel);
        second._machine.SetOrder.IsNewestFirst = true;
        return Judgments.CombineSetOrders(judgment, second.JudgeInOneSetOrder());
    }

    private Judgment JudgeInOneSetOrder()
    {
        using var heap = _machine.Heap;
        Judgment judgment;
        try
        {
            judgment = LoadAndSearch();
        }
        catch (Exception cause) when (cause is not OperationCanceledException)
        {
            judgment = Interrupted(cause);
        }

        if (_machine.SkipsFinalizer && judgment.Verdict is Verdict.Broken or Verdict.Stuck or Verdict.TooStrict)
        {
            var reason = "The judge doesn't call `__del__`, and your code fails without it. Clean up explicitly.";
            judgment = Judgments.Refused(new UnsupportedException(reason), place: null);
        }

        return judgment with { States = _system?.LatestSearch?.Graph.Count ?? 0, Tried = _checkDescription };
    }

    private static string Clean(string text) =>
        text.TrimStart('\uFEFF').Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');

    private static bool IsBroken(List<Move>? moves) => moves is [.., { Next.Failure: not null }];

    private Judgment LoadAndSearch()
    {
        try
        {
            return Search(Load());
        }
        catch (PythonException thrown) when (_machine.IsLoading)
        {
            return Judgments.Broken(_machine.ToFailure(thrown.Error));
        }
    }

    /// <summary>Runs the top-level statements of the library, code, and check, and returns the initial state.</summary>
    private Value[] Load()
    {
        var modules = _machine.Modules;
        modules.Without = exercise?.Without ?? [];
        modules.LearnerChecks = exercise is null;
        _machine.SeesThreadsEnd = !limits.MergesSteps || _sources.Mention("is_alive", "active_count", "enumerate()");
        _machine.SeesTasksBegin = !limits.MergesSteps || _sources.Mention("cancel", "running");
        modules.LoadLibrary(name => _sources.Mention(name));
        var learner = modules.Compile(modules.Learner, Parse(Source.Code, CodeJudge.MaxBytes));
        var check = modules.Compile(modules.Check, Parse(Source.Check, MaxCheckLength));
        _machine.CallQuietly(learner.Value);
        modules.InitialMemory = _machine.Heap.Copy(_machine.Heap[_machine.Running, Thread.Memory]);
        _machine.CallQuietly(check.Value);
        _currentSource = exercise is null ? Source.Code : Source.Check;
        var main = _machine.GetMember(exercise is null ? modules.Learner : modules.Check, _machine.Pool.Text("check"));
        _machine.RequireAvailable(main);
        var docstring = _machine.FindFunctionCode(main)?.Docstring ?? throw new RefusedException(
            "There's no `def check():`. Write one that starts your threads, joins them, and asserts.");
        _checkDescription = string.Join(' ', docstring.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        return _machine.Begin(main);
    }

    private Routine Parse(Source source, int maxLength)
    {
        _currentSource = source;

        // Saving code adds a line break at its end, which the editor didn't count.
        var text = _sources[source];
        if (text.Length - (text.EndsWith('\n') ? 1 : 0) > maxLength)
        {
            throw new RefusedException(FormattableString.Invariant(
                $"This is longer than {maxLength:N0} characters, the most that the judge reads."));
        }

        return Parser.Parse(text);
    }

    private Reductions GetReductions()
    {
        var readsThreadIds = _sources.Mention(".ident", "'ident'", "\"ident\"", "native_id");
        var reductions = limits.MergesSteps ? limits.Reductions : Reductions.None;
        return readsThreadIds ? reductions & ~Reductions.Symmetry : reductions;
    }

    private Judgment Search(Value[] start)
    {
        _system = new(_machine, start, limits);
        var (search, run) = _system.Search(GetReductions(), stopsAtDeadlock: false);
        if (run is not null)
        {
            return ReplayShortest(_system, run);
        }

        if (search.ReachedLimit is not null)
        {
            var moves = new Sampler(_machine, _system).FindBrokenRun();
            if (moves is null)
            {
                return Judgments.OutOfBudget(search, GetLatestPlace(), _machine.Clock.WasRead, FindGrowingName);
            }

            return new Replay(_machine, _sources).Judge(_system.Initial, moves) with { RunIsShortest = false };
        }

        var impossible = _machine.Possibilities.FirstOrDefault(possibility => !possibility.Value).Key;
        if (impossible is not null)
        {
            return new(Verdict.TooStrict, $"This has to be possible, but it never happens: {impossible}")
            {
                Outline = impossible,
            };
        }

        return new(Verdict.Holds, Polling.Describe(search.Graph));
    }

    private string? FindGrowingName()
    {
        if (_system!.FindDeepestRun() is not { } moves)
        {
            return null;
        }

        return GrowthDetector.FindName(
            moves.Count, count => new Replay(_machine, _sources).Judge(_system.Initial, moves[..count]).Run);
    }

    /// <summary>Reductions can add steps that a failure doesn't need, so this searches again without them.</summary>
    private Judgment ReplayShortest(PythonSystem system, List<Move> run)
    {
        if (!limits.ShortensBrokenRuns && IsBroken(run))
        {
            return new Replay(_machine, _sources).Judge(system.Initial, run) with { RunIsShortest = false };
        }

        var restarts = system.Restarts;
        var hasLongDelay = system.LatestSearch!.HasLongDelay;
        var shortest = GetReductions() == Reductions.None ? run : FindShortest(system, run);
        if (shortest is null && system.Restarts > restarts)
        {
            _machine.Budget.Renew(limits.Work);
            return Search(system.Initial.Heap);
        }

        var judgment = new Replay(_machine, _sources).Judge(system.Initial, shortest ?? run);
        if (judgment.Verdict == Verdict.Stuck && hasLongDelay)
        {
            judgment = judgment with { Message = $"{judgment.Message} Waiting a minute or more counts as stuck." };
        }

        return judgment with { RunIsShortest = shortest is not null };
    }

    private List<Move>? FindShortest(PythonSystem system, List<Move> run)
    {
        try
        {
            _machine.Budget.Renew(limits.Work / 2);
            var shortest = system.Search(Reductions.None, stopsAtDeadlock: !IsBroken(run)).FailingRun;
            return IsBroken(run) && !IsBroken(shortest) ? null : shortest;
        }
        catch (OverBudgetException)
        {
            return null;
        }
        catch (RefusedException) when (IsBroken(run))
        {
            // The code is broken, whatever another interleaving would go on to use.
            return null;
        }
    }

    /// <summary>A line of the judged code at which a thread stood when the search ended.</summary>
    private Place? GetLatestPlace()
    {
        if (_system?.LatestSearch?.Latest is not { IsEmpty: false } heap)
        {
            return null;
        }

        _machine.Budget.Renew();
        _machine.Load(heap.Span);
        var calls = _machine.Threads.ToArray().SelectMany(_machine.GetThreadStack);
        var learnerCalls = calls.Where(call => call.Code.Author == Author.Learner);
        return learnerCalls.Select(call => (Place?)call.Place).FirstOrDefault();
    }

    private Judgment Interrupted(Exception cause) => cause switch
    {
        RefusedException { Line: > 0 } refusal =>
            Judgments.Refused(refusal, new(refusal.File ?? _currentSource, refusal.Line)),
        RefusedException refusal => Judgments.Refused(refusal, _machine.GetCurrentPlace()),
        OverBudgetException limit => Judgments.OverLimit(limit.Message, _machine.GetCurrentPlace() ?? GetLatestPlace()),
        HaltedException when _machine.Halt == Halt.Failed => Judgments.Broken(_machine.Failure!),
        HaltedException => Judgments.Refused(
            new UnsupportedException(
                "This line waits while the file is being loaded. Put a demo under `if __name__ == \"__main__\":`."),
            _machine.GetCurrentPlace()),
        _ => new(Verdict.Unknown, "The judge failed on this code. That's a bug in the judge, not in your code.")
        {
            Fault = cause,
        },
    };
}
