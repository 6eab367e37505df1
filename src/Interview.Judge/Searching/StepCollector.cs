using Interview.Judge.Running;

namespace Interview.Judge.Searching;

/// <summary>Collects the lines of a run in order, each with the data as it was at that moment.</summary>
internal sealed class StepCollector(Machine machine, ThreadRoster roster, StateDisplay display)
{
    private readonly List<TranscriptStep> _lines = [];
    private readonly List<TranscriptStep> _changed = [];
    private readonly Dictionary<int, EntryCall?> _calls = [];
    private Position _lastServiceCall;

    public IReadOnlyList<TranscriptStep> Lines => _lines;

    public int CurrentThread => roster.Register(machine.Running);

    /// <summary>The running thread's call from the check into the judged code.</summary>
    public EntryCall? CurrentCall
    {
        get => _calls.GetValueOrDefault(CurrentThread);
        set => _calls[CurrentThread] = value;
    }

    /// <summary>Gets the last line if the running thread is still on it.</summary>
    public TranscriptStep? FindOpenLine(Place place)
    {
        var last = _lines.LastOrDefault();
        if (last is null || last.IsClosed)
        {
            return null;
        }

        var isCurrent = last.Thread == CurrentThread && last.Place == place && last.Call == CurrentCall;
        return isCurrent ? last : null;
    }

    public TranscriptStep Add(Position position, Importance weight, string phrase)
    {
        var line = GetLine(position);
        Announce(line);
        line.Actions.Add((weight, phrase));
        return line;
    }

    /// <summary>Gives each call of a service its own line when a loop repeats it.</summary>
    public void SeparateRepeatedCall(Position position)
    {
        if (position.Code == _lastServiceCall.Code && position.Index == _lastServiceCall.Index)
        {
            FindOpenLine(position.Place)?.IsClosed = true;
        }

        _lastServiceCall = position;
    }

    public void AddEvent(Position position, string text)
    {
        if (position.Place.Source == Source.Check)
        {
            CurrentCall = null;
        }
        else if (CurrentCall is { IsAnnounced: false })
        {
            // The event has already changed the data, but the thread entered before that.
            var before = _lines.LastOrDefault()?.Fields;
            var entry = GetLine(position);
            entry.Fields = before ?? entry.Fields;
            Announce(entry);
        }

        CurrentCall?.CanFold = false;
        _lines.Add(new(CurrentThread, position.Place) { Call = CurrentCall, IsEvent = true });
        var line = GetLine(position);
        line.Comments.Add(text);
        line.IsClosed = true;
    }

    /// <summary>Adds a crash. An event that only announces it becomes its comment.</summary>
    public void AddCrash(Position position, string phrase)
    {
        List<string> comments = [];
        if (_changed is [.., { IsEvent: true } last] && last.Comments[0].Contains("crash", StringComparison.Ordinal))
        {
            comments = last.Comments;
            _lines.Remove(last);
        }

        var line = Add(position, Importance.Failure, phrase);
        line.Comments.AddRange(comments);
        line.IsLast = true;
    }

    /// <summary>Ends the run at the line that raised an uncaught exception.</summary>
    public void AddUncaught(Place place, string message)
    {
        // On its way out, an exception only releases locks.
        while (_lines.Count > 1 && !_lines[^1].Matters)
        {
            _lines.RemoveAt(_lines.Count - 1);
        }

        var endsInFailure = _lines.Count > 0 && _lines[^1].Actions is [.., (Importance.Failure, _)];
        var line = endsInFailure ? _lines[^1] : GetLine(place);
        line.Comments.Add(message);
    }

    public void AddEndlessWait(int thread, string phrase, SortedDictionary<int, ThreadStanding> statuses)
    {
        var position = roster.GetSite(thread);
        var line = new TranscriptStep(thread, position.Place)
        {
            IsWait = true,
            Call = _calls.GetValueOrDefault(thread),
            Standings = statuses,
            Fields = _lines.LastOrDefault()?.Fields ?? [],
            Locals = display.GetLocals(position),
        };
        Announce(line);
        line.Actions.Add((Importance.Failure, phrase));
        ShowHeldLocks(thread);
        _lines.Add(line);
    }

    /// <summary>Continues or starts the running thread's line, and updates its data.</summary>
    public TranscriptStep GetLine(Position position)
    {
        var line = GetLine(position.Place);
        line.Locals = display.GetLocals(position);
        return line;
    }

    /// <summary>The lines that the latest step has added or continued.</summary>
    public List<TranscriptStep> TakeChanged()
    {
        List<TranscriptStep> changed = [.. _changed];
        _changed.Clear();
        return changed;
    }

    private static void Announce(TranscriptStep line)
    {
        if (line.Call is { IsAnnounced: false } call)
        {
            line.Actions.Add((Importance.Aside, $"enters {call.Text}"));
            call.IsAnnounced = true;
        }
    }

    private TranscriptStep GetLine(Place place)
    {
        machine.Budget.Spend(1_000);
        if (FindOpenLine(place) is null)
        {
            _lines.Add(new(CurrentThread, place) { Call = CurrentCall });
        }

        var line = _lines[^1];
        if (_changed.LastOrDefault() != line)
        {
            _changed.Add(line);
        }

        line.Call?.CanFold &= machine.Threads.Length == 1;
        line.Fields = display.GetFields();
        return line;
    }

    /// <summary>Highlights the steps in which a stuck thread acquired the locks that it still holds.</summary>
    private void ShowHeldLocks(int thread)
    {
        var actions = _lines.Where(line => line.Thread == thread)
            .SelectMany(line => line.Actions.Select((action, at) => (line, at, Verb: action.Phrase.Split(" `")[0])));
        var sinceLastRelease = actions.Reverse().TakeWhile(each => each.Verb is not ("releases" or "waits on"));
        foreach (var (line, at, verb) in sinceLastRelease)
        {
            if (verb == "takes")
            {
                line.Actions[at] = line.Actions[at] with { Weight = Importance.Change };
            }
        }
    }
}
