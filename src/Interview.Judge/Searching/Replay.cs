using Interview.Judge.Reading;
using Interview.Judge.Running;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Searching;

/// <summary>Replays a failing run and creates a judgment that narrates its steps.</summary>
internal sealed class Replay(Machine machine, Sources sources)
{
    /// <summary>Only the end of a longer run is narrated.</summary>
    private const int MaxNarratedSteps = 400;

    private readonly ThreadRoster _roster = new(machine);

    public Judgment Judge(State start, IReadOnlyList<Move> moves)
    {
        var failure = (moves is [.., var move] ? move.Next : start).Failure;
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

    private Judgment Narrate(State start, IReadOnlyList<Move> moves, Failure? failure)
    {
        var values = new ValueFormatter(machine, _roster);
        var scene = new StateDisplay(machine, sources, values);
        var transcript = new Transcript(machine, _roster, scene);
        var story = new ExecutionNarrator(machine, sources, scene, values, transcript);
        machine.Budget.Renew();
        machine.Load(start.Heap);
        scene.WatchGlobalServices();
        var end = RunMoves(machine.Snapshot(), moves, story, transcript);

        machine.Budget.Renew();
        var last = failure is null ? _roster.GetStatuses(end) : [];
        story.EndStuck(_roster, last);
        var judgment = failure is null
            ? Judgments.Stuck(story.StuckMessage, [.. last.Select(each => (_roster[each.Key], each.Value))])
            : Judgments.Broken(failure);
        var lines = transcript.Lines.TakeLast(MaxNarratedSteps).ToList();
        List<int> threads = [.. lines.Select(line => line.Thread).Prepend(0).Distinct().Order()];
        var ending = failure is null
            ? string.Join(' ', last.Select(each => $"{each.Key} {each.Value.WaitsFor}"))
            : failure.Error.Length > 0 ? failure.Error : failure.Message;
        return judgment with
        {
            Threads = [.. threads.Select(number => _roster[number])],
            Run = new StepBuilder(lines, threads, _roster).Build(),
            Advice = story.Advice,
            Outline = $"{story.Outline} {ending}",
        };
    }

    /// <summary>Takes the steps, and returns the last state.</summary>
    private Value[] RunMoves(Value[] state, IReadOnlyList<Move> moves, ExecutionNarrator story, Transcript transcript)
    {
        var after = new List<(List<TranscriptStep> Lines, Value[] State)>();
        foreach (var (index, move) in moves.Index())
        {
            machine.Load(state);
            machine.Choices.Set(move.Choices);
            (machine.Observer, story.IsListening) = (story, moves.Count - index <= MaxNarratedSteps);
            machine.Step(move.Thread);
            machine.Observer = null;
            if (move.Next.Failure is { } failure)
            {
                story.Fail(failure);
            }

            if (move.Next.Failure is null)
            {
                state = TakeSnapshot();
            }

            after.AddRange(transcript.TakeChanged() is [_, ..] lines ? [(lines, state)] : []);
        }

        // Do this last, because even trying a step can make the machine end later steps sooner.
        foreach (var (lines, heap) in after)
        {
            var standings = _roster.GetStatuses(heap);
            lines.ForEach(line => line.Standings = standings);
        }

        return state;
    }

    /// <summary>CPython closes a generator that becomes unreachable, so a run that drops one may not be real.</summary>
    private Value[] TakeSnapshot()
    {
        var before = CountGeneratorsWithCleanup();
        var state = machine.Snapshot();
        machine.Load(state);
        if (machine.Halt == Halt.Crashed || CountGeneratorsWithCleanup() == before)
        {
            return state;
        }

        throw new UnsupportedException(
            "Your code drops a generator that's paused inside `with` or `try`, and the judge doesn't clean it up. "
            + "Call its `close()`, or return a list.");
    }

    private int CountGeneratorsWithCleanup() => machine.Heap.FindAll(Kind.Generator)
        .Select(generator => machine.GetCallStack(machine.Heap[generator, 0], lag: 1).FirstOrDefault())
        .Count(paused => paused.Code?.Author == Author.Learner && paused.Code.Instructions[paused.Index].Handler >= 0);
}
