using Interview.Judge.Reading;
using Interview.Judge.Running;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>Replays a failing run and creates a judgment that narrates its steps.</summary>
internal sealed class Replay(Machine machine, Sources sources)
{
    /// <summary>Only the end of a longer run is narrated.</summary>
    private const int MaxNarratedSteps = 400;

    private const int MainThread = 0;

    private readonly ThreadRoster _roster = new(machine);

    public Judgment Judge(State start, IReadOnlyList<Move> moves)
    {
        var end = moves.Count > 0 ? moves[^1].Next : start;
        var failure = end.Failure;
        try
        {
            return Narrate(start, moves, failure);
        }
        catch (OverBudgetException)
        {
            machine.Observer = null;
            return failure is null ? new(Verdict.Stuck, "The check can't finish anymore.") : Judgments.Broken(failure);
        }
    }

    private static string OutlineEnding(PythonError? failure, SortedDictionary<int, ThreadStanding> statuses)
    {
        if (failure is null)
        {
            return string.Join(' ', statuses.Select(each => $"{each.Key} {each.Value.WaitsFor}"));
        }

        return failure.Error.Length > 0 ? failure.Error : failure.Message;
    }

    private Judgment Narrate(State start, IReadOnlyList<Move> moves, PythonError? failure)
    {
        var values = new ValueFormatter(machine, _roster);
        var display = new StateDisplay(machine, sources, values);
        var transcript = new StepCollector(machine, _roster, display);
        var narrator = new ExecutionNarrator(machine, sources, display, values, transcript);
        machine.Budget.Renew();
        machine.Load(start.Heap);
        display.WatchGlobalServices();
        var end = RunMoves(machine.Snapshot(), moves, narrator, transcript);

        machine.Budget.Renew();
        var statuses = failure is null ? _roster.GetStatuses(end) : [];
        narrator.EndStuck(_roster, statuses);
        var judgment = failure is null
            ? Judgments.Stuck(narrator.StuckMessage, [.. statuses.Select(entry => (_roster[entry.Key], entry.Value))])
            : Judgments.Broken(failure);
        var lines = transcript.Lines.TakeLast(MaxNarratedSteps).ToList();
        List<int> threads = [.. lines.Select(line => line.Thread).Prepend(MainThread).Distinct().Order()];
        return judgment with
        {
            Threads = [.. threads.Select(number => _roster[number])],
            Run = new StepBuilder(lines, threads, _roster).Build(),
            Advice = narrator.Advice,
            Outline = $"{narrator.Outline} {OutlineEnding(failure, statuses)}",
        };
    }

    /// <summary>Takes the steps, and returns the last state.</summary>
    private Value[] RunMoves(
        Value[] state, IReadOnlyList<Move> moves, ExecutionNarrator narrator, StepCollector transcript)
    {
        var changesByMove = new List<(List<TranscriptStep> Lines, Value[] State)>();
        foreach (var (index, move) in moves.Index())
        {
            machine.Load(state);
            machine.Choices.Set(move.Choices);
            machine.Observer = narrator;
            narrator.IsListening = moves.Count - index <= MaxNarratedSteps;
            machine.Step(move.Thread);
            machine.Observer = null;
            if (move.Next.Failure is { } failure)
            {
                narrator.Fail(failure);
            }
            else
            {
                state = TakeSnapshot();
            }

            var changed = transcript.TakeChanged();
            if (changed.Count > 0)
            {
                changesByMove.Add((changed, state));
            }
        }

        // Do this last, because even trying a step can make the machine end later steps sooner.
        foreach (var (lines, heap) in changesByMove)
        {
            var statuses = _roster.GetStatuses(heap);
            lines.ForEach(line => line.Standings = statuses);
        }

        return state;
    }

    /// <summary>CPython closes a generator that becomes unreachable, so a run that drops one may not be real.</summary>
    private Value[] TakeSnapshot()
    {
        var before = CountGeneratorsWithCleanup();
        var state = machine.Snapshot();
        machine.Load(state);
        if (machine.Halt != Halt.Crashed && CountGeneratorsWithCleanup() != before)
        {
            throw new UnsupportedException(
                "Your code drops a generator that's paused inside `with` or `try`, and the judge doesn't clean it up. "
                + "Call its `close()`, or return a list.");
        }

        return state;
    }

    private int CountGeneratorsWithCleanup() => machine.Heap.FindAll(Kind.Generator)
        .Select(generator => machine.Heap[generator, HeapField.Generator.Frame])
        .Select(frame => machine.GetCallStack(frame, lag: 1).FirstOrDefault())
        .Count(paused => paused.Code?.Author == Author.Learner && paused.Code.Instructions[paused.Index].Handler >= 0);
}
