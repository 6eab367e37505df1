using Interview.Judge.Reading;
using Interview.Judge.Running;
using Interview.Judge.Running.Builtins;
using Interview.Judge.Running.Compiling;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>Narrates a machine's execution, using names from the judged code.</summary>
internal sealed class ExecutionNarrator(
    Machine machine, Sources sources, StateDisplay display, ValueFormatter values, StepCollector transcript)
    : IObserver
{
    private const int MaxPrints = 100;
    private const int MaxEventLength = 300;

    private readonly CodeQuoter _quoter = new(sources.Code);
    private readonly ClockAdvice _clockAdvice = new(machine, sources);
    private readonly RunOutline _outline = new();

    /// <summary>For each thread, its latest call of a service or a callback, and the number of lines then.</summary>
    private readonly Dictionary<int, (string Name, int Lines)> _serviceCalls = [];
    private int _prints;

    public bool IsListening { get; set; }

    public string StuckMessage { get; private set; } = "";

    public string Advice => _clockAdvice.Text;

    public string Outline => Advice.Length > 0 ? $"{_outline} system clock" : _outline.ToString();

    /// <summary>
    /// Whether to narrate what happens now. Atomic calls are skipped, except for those of the check that the judged
    /// code didn't make.
    /// </summary>
    private bool IsNarrating => IsListening && (!machine.IsAtomic || IsInAtomicCheck());

    private bool IsOverPrintLimit => _prints > MaxPrints;

    private CallPhrases Phrases => field ??= new(machine, _quoter, values, transcript);

    private (string Name, int Lines) ServiceCall => _serviceCalls.GetValueOrDefault(transcript.CurrentThread, ("", 0));

    public void OnRead(Value value)
    {
        var isPlainData = value.IsSet && value.Tag != Tag.Definition && !machine.HasAttributes(value);
        if (FindLearnerInstruction() is { } at && isPlainData)
        {
            Add(at, Importance.Decision, $"reads {values.Quote(value)} from {Quote(at)}");
        }
    }

    public void OnWrite(Value value)
    {
        if (FindLearnerInstruction() is not { } at)
        {
            return;
        }

        var storesObjectInCell = value.Tag == Tag.Object && at.Code.Instructions[at.Index].Op == Op.StoreCell;
        if (storesObjectInCell)
        {
            return;
        }

        var weight = at.Code.Name is "__init__" or "__post_init__" ? Importance.Routine : Importance.Change;
        Add(at, weight, value.IsSet ? $"sets {Quote(at)} to {values.Quote(value)}" : $"deletes {Quote(at)}");
        if (weight == Importance.Change)
        {
            _outline.AddChange(value.IsSet ? machine.Describe(value) : "del");
        }
    }

    public void OnLocalAssigned()
    {
        if (FindLearnerInstruction() is { Code.Routine.Kind: RoutineKind.Function } at
            && transcript.FindOpenLine(at.Place) is { } line)
        {
            line.Locals = display.GetLocals(at);
        }
    }

    public void OnIndex(Value key)
    {
        if (FindLearnerInstruction() is { Syntax: Subscript subscript })
        {
            var text = machine.Heap.GetKind(key) is Kind.Immediate or Kind.Tuple ? values.Format(key) : null;
            _quoter.RecordKey(transcript.CurrentThread, subscript, text);
        }
    }

    public void OnPrint(Value[] items, Value separator)
    {
        if (!IsListening || IsOverPrintLimit)
        {
            return;
        }

        if (machine.GetCallStack().FirstOrDefault() is not { Code.Author: Author.Learner } at)
        {
            return;
        }

        _prints++;
        var phrase = IsOverPrintLimit
            ? $"prints more, but a run shows only {MaxPrints} lines of output"
            : $"prints {values.QuoteOutput(items, separator)}";
        var line = transcript.Add(at, Importance.Change, phrase);
        line.IsClosed = true;
        transcript.CurrentCall?.CanFold = false;
    }

    public void OnTest(bool outcome)
    {
        if (FindLearnerInstruction() is not { } at)
        {
            return;
        }

        // Skip a condition whose call has already been narrated on this line.
        var testsCall = at.Syntax is Call or Not(Call);
        if (testsCall && transcript.GetLine(at).Actions.Exists(action => action.Weight > Importance.Aside))
        {
            return;
        }

        Add(at, Importance.Decision, $"finds {Quote(at)} {(outcome ? "true" : "false")}");
    }

    public void OnUse(Value instance) => display.Watch(instance);

    public void OnCall(string method, Value result)
    {
        if (FindLearnerInstruction() is { } at && method != "__init__")
        {
            var isReadOnly = method is "get" or "copy" or "count" or "index" or "join" or "format";
            Add(at, isReadOnly ? Importance.Decision : Importance.Change, Phrases.Describe(at, result));
            if (!isReadOnly)
            {
                _outline.AddChange(method);
            }
        }
    }

    public void OnEnter(Code code, ReadOnlySpan<Value> arguments)
    {
        _clockAdvice.Inspect(code);
        if (!IsListening)
        {
            return;
        }

        var callers = machine.GetCallStack().Skip(1);
        if (code.Author == Author.Check && callers.FirstOrDefault() is { Code.Author: Author.Learner } caller)
        {
            transcript.SeparateRepeatedCall(caller);

            // Other threads can run before a callback returns, so its start is a step.
            if (!machine.IsAtomic)
            {
                transcript.Add(caller, Importance.OpenCall, $"calls {Quote(caller)}");
            }

            _serviceCalls[transcript.CurrentThread] = (code.Name, transcript.Lines.Count);
        }
        else if (EntersLearnerCode(callers))
        {
            var label = FindReceiverLabel(code, arguments);
            var target = label is null ? "" : $" on {label}";
            transcript.CurrentCall =
                IsPublicFunction(code) ? new(values.QuoteCall(code, arguments.ToArray()) + target) : null;
        }

        if (FindLearnerInstruction() is not null && IsCalledByCheck(code, callers))
        {
            _outline.SetMethod(transcript.CurrentThread, code.Name);
        }
    }

    private bool EntersLearnerCode(IEnumerable<Position> callers) =>
        FindLearnerInstruction() is not null && callers.All(call => call.Code.Author != Author.Learner);

    private static bool IsPublicFunction(Code code)
    {
        var isPrivate = code.Name.StartsWith('_');
        var isGenerated = code.Name.StartsWith('<');
        return code.Routine.Kind == RoutineKind.Function && !isPrivate && !isGenerated;
    }

    /// <summary>Whether the check called a public method of the solution, directly or through its decorators.</summary>
    private static bool IsCalledByCheck(Code code, IEnumerable<Position> callers)
    {
        if (code.Author != Author.Learner || !IsPublicFunction(code))
        {
            return false;
        }

        var caller = callers.Select(call => call.Code).FirstOrDefault(IsCheckOrUnwrappedLearnerCode);
        return caller?.Author == Author.Check;
    }

    // A decorator's wrapper captures the method that it wraps.
    private static bool IsCheckOrUnwrappedLearnerCode(Code code) =>
        code.Author == Author.Check || (code.Author == Author.Learner && code.Captures.Length == 0);

    private static bool IsServiceOrCallback(Code code) =>
        code is { Author: Author.Check } or { Author: Author.Learner, IsAtomic: true };

    private bool IsReturningToCheck(Position from) =>
        from.Code is { Author: Author.Learner, IsGenerator: false }
        && IsNarrating
        && machine.GetCallStack().FirstOrDefault() is { Code.Author: Author.Check };

    public void OnReturn(Position from, Value result)
    {
        if (from.Code is { Author: Author.Library, IsAtomic: true } && FindLearnerCall() is { } caller)
        {
            if (Phrases.DescribePrimitive(caller, from, result) is { } step)
            {
                Add(caller, step.Weight, step.Phrase, step.Outline);
            }
        }
        else if (IsServiceOrCallback(from.Code) && FindLearnerCall() is { } at)
        {
            var wasInterrupted = EndServiceCall(at);
            var phrase = Phrases.Describe(at, result, wasInterrupted);
            Add(at, Importance.Change, phrase, outline: from.Code.Name);
        }
        else if (IsReturningToCheck(from))
        {
            ReturnToCheck(from, result);
        }
        else if (from.Code is { Author: Author.Check, IsAtomic: true } && IsNarrating
            && ThreadRoster.FindSite(machine.GetCallStack()) is { } site)
        {
            // What a callback changes belongs to its step, and not to the next thread's.
            transcript.FindOpenLine(site.Place)?.Fields = display.GetFields();
        }
    }

    public void OnRaise(Value error)
    {
        var name = machine.GetClass(error).Name;
        var canBeInternal = name is "AttributeError" or "StopIteration";
        var isInternal = canBeInternal && FindLearnerInstruction() is null;
        if (IsListening && !isInternal
            && ThreadRoster.FindSite(machine.GetCallStack()) is { Code.Author: Author.Learner } at)
        {
            EndServiceCall(at);
            var phrase = at.Syntax is Raise ? $"raises `{name}`" : $"gets `{name}` from {Quote(at)}";
            Add(at, Importance.Failure, phrase, outline: name);
            transcript.CurrentCall?.Outcome = $"raises `{name}`";
        }
    }

    public void OnSay(string text)
    {
        if (IsListening && ThreadRoster.FindSite(machine.GetCallStack()) is { } at)
        {
            transcript.AddEvent(at, Sources.Shorten(text, MaxEventLength));
        }
    }

    public void OnStuckMessage(Value text) =>
        StuckMessage = text.Tag == Tag.Text ? Sources.Shorten(machine.ToText(text), MaxEventLength) : "";

    public void OnCrash()
    {
        if (IsListening && ThreadRoster.FindSite(machine.GetCallStack()) is { } at)
        {
            _outline.AddTurn(transcript.CurrentThread, "crash");
            transcript.AddCrash(at, at.Code.Author == Author.Learner ? $"crashes in {Quote(at)}" : "crashes");
        }
    }

    /// <summary>Ends the story of a broken run with its cause.</summary>
    public void Fail(PythonError failure)
    {
        var message = Judgments.Broken(failure).Message;
        var isUncaughtException = failure.Error.Length > 0;
        if (isUncaughtException || ThreadRoster.FindSite(machine.GetCallStack()) is not { } at)
        {
            transcript.AddUncaught(failure.Place ?? new(Source.Code, 1), message);
            return;
        }

        if (at is { Code.Author: Author.Learner, Syntax: Assert })
        {
            Add(at, Importance.Failure, "fails its `assert`");
        }
        else if (at.Code.Author == Author.Learner)
        {
            var service = ServiceCall.Name;
            var wasInterrupted = EndServiceCall(at);
            var verb = wasInterrupted ? "is in" : "calls";
            Add(at, Importance.Failure, $"{verb} {Quote(at)}", outline: service);
        }

        transcript.GetLine(at).Comments.Add(message);
    }

    /// <summary>Ends the story of a stuck run with what the threads wait for.</summary>
    public void EndStuck(ThreadRoster roster, SortedDictionary<int, ThreadStanding> statuses)
    {
        foreach (var (thread, status) in statuses.Where(entry => entry.Value.Place?.Source == Source.Code))
        {
            var awaited = status.WaitsFor == "a lock"
                ? _quoter.QuoteReceiver(thread, roster.GetSite(thread))
                : status.WaitsFor;
            var phrase = awaited.Length > 0 ? $"waits forever for {awaited}" : "loops forever";
            transcript.AddEndlessWait(thread, phrase, statuses);
        }
    }

    private bool IsInAtomicCheck()
    {
        var calls = machine.GetCallStack().SkipWhile(call => !call.Code.IsAtomic).ToList();
        return calls is [{ Code.Author: Author.Check }, ..]
            && calls.TrueForAll(call => call.Code.Author != Author.Learner);
    }

    /// <summary>The running instruction, if it's the judged code's own.</summary>
    private Position? FindLearnerInstruction()
    {
        if (!IsNarrating)
        {
            return null;
        }

        var innermost = machine.GetCallStack().FirstOrDefault();
        return innermost.Code?.Author == Author.Learner ? innermost : null;
    }

    /// <summary>The judged code's running instruction, or its call into the library that's running.</summary>
    private Position? FindLearnerCall()
    {
        if (!IsNarrating)
        {
            return null;
        }

        var caller = machine.GetCallStack().FirstOrDefault(call => call.Code.Author != Author.Library);
        return caller.Code?.Author == Author.Learner ? caller : null;
    }

    private string? FindReceiverLabel(Code code, ReadOnlySpan<Value> arguments)
    {
        var isMethod = arguments.Length > 0 && code.Routine.Parameters[0].Name == "self";
        return isMethod ? display.FindLabel(values.Unwrap(arguments[0])) : null;
    }

    /// <summary>Forgets the thread's service call, and removes its "calls" step if that line is still open.</summary>
    /// <returns>Whether the transcript has gained lines since the call started.</returns>
    private bool EndServiceCall(Position at)
    {
        if (!_serviceCalls.Remove(transcript.CurrentThread, out var call))
        {
            return false;
        }

        transcript.FindOpenLine(at.Place)?.Actions.RemoveAll(action => action.Weight == Importance.OpenCall);
        return transcript.Lines.Count > call.Lines;
    }

    private void ReturnToCheck(Position from, Value result)
    {
        var phrase = result == Value.None ? "returns" : $"returns {values.Quote(result)}";
        if (result != Value.None || transcript.CurrentCall is { IsAnnounced: false })
        {
            Add(from, Importance.Routine, phrase);
        }

        if (machine.GetCallStack().All(call => call.Code.Author != Author.Learner))
        {
            transcript.CurrentCall?.Outcome = phrase;
            transcript.CurrentCall = null;
        }
    }

    private string Quote(Position at) => _quoter.Quote(transcript.CurrentThread, at);

    private void Add(Position at, Importance weight, string phrase, string outline = "")
    {
        transcript.Add(at, weight, phrase);
        _outline.AddTurn(transcript.CurrentThread, outline);
    }
}
