using Interview.Playback.Drawing;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Saga;
using static Interview.Playback.Narrators.Sagas.SagaScene;

namespace Interview.Playback.Narrators.Sagas;

/// <summary>Draws a saga's events.</summary>
internal sealed class SagaSceneBuilder(IReadOnlyList<SagaEvent> events, Settings settings, SagaWords words)
{
    private int _transactions;

    /// <summary>The one-based step that fails, or 0.</summary>
    private int FailingStep => settings.Whole(SagaScenario.Failing);

    private bool IsPending => settings.IsOn(SagaScenario.Pending);

    private bool UndoCanFail => settings.Number(SagaScenario.FailureRate) > 0;

    public SagaScene Build()
    {
        var lastStep = FailingStep == 0 ? words.Steps.Count : FailingStep;
        var scene = new SagaScene(
            $"New {words.Item}",
            [.. Enumerable.Range(0, words.Steps.Count).Select(CreateStep)],
            [.. Enumerable.Range(0, lastStep - 1).Select(CreateUndo)],
            new Card($"{words.Item.Label} {words.Done}"),
            new Card($"{words.Item.Label} canceled"))
        {
            End = events.Count,
            Failing = FailingStep == 0 ? null : FailingStep - 1,
            Notice = [.. ListNotices()],
        };
        foreach (var (time, sagaEvent) in events.Index())
        {
            Apply(scene, sagaEvent, time);
        }

        return scene;
    }

    private Card CreateStep(int step)
    {
        var name = words.Steps[step].Label;
        var target = FailingStep == step + 1
            ? new TapTarget($"{name}: make it work", "k=0")
            : new TapTarget($"{name}: make it fail", $"k={step + 1}");
        return new Card(name)
        {
            Icon = words.IsTrip ? step : null,
            Target = target with { IsSuggested = FailingStep == 0 && step == words.Steps.Count - 1 },
        };
    }

    private Card CreateUndo(int step)
    {
        var isPivot = step + 1 == settings.Whole(SagaScenario.Pivot);
        var target = UndoCanFail
            ? new TapTarget("Let the cancellation work", "q=0")
            : new TapTarget("Make the cancellation fail", "q=0.5")
            {
                IsSuggested = !settings.IsOn(SagaScenario.Reader),
            };
        var card = new Card(words.IsTrip ? [$"Cancel {words.GetName(step)}", "Cancel"] : ["Undo"])
        {
            Target = step == FailingStep - 2 && !isPivot ? target : null,
        };
        card.States.Add(new State(0, Style.Idle, isPivot ? "impossible" : "if needed"));
        return card;
    }

    private IEnumerable<State> ListNotices()
    {
        var readAt = events.ToList().FindIndex(sagaEvent => sagaEvent.Kind == SagaEventKind.Read);
        if (readAt < 0)
        {
            yield break;
        }

        if (IsPending)
        {
            yield return new(readAt + 0.5, Style.Undone, $"No {words.Notice} yet: the {words.Item} is pending.");
            yield break;
        }

        var sent = $"{words.Notice.Label} sent: “{words.Claim.Label}.”";
        yield return new(readAt + 0.5, Style.Done, sent);
        if (events[^1].Kind == SagaEventKind.Undo)
        {
            yield return new(events.Count - 0.5, Style.Failed, $"{sent} No longer true.");
        }
    }

    private void Apply(SagaScene scene, SagaEvent sagaEvent, int time)
    {
        var step = scene.Steps[sagaEvent.Step];
        var at = time + 0.5;
        switch (sagaEvent.Kind)
        {
            case SagaEventKind.Book:
                Reach(step, time, Style.Done, IsPending ? "pending" : words.Done.Text);
                break;
            case SagaEventKind.Fail:
                Reach(step, time, Style.Failed, words.Refusal.Text);
                AddStates(scene.Steps.Skip(sagaEvent.Step + 1), new State(at, Style.Idle, "not tried"));
                break;
            case SagaEventKind.UndoFails:
                Reach(scene.Undos[sagaEvent.Step], time, Style.Failed, "failed");
                break;
            case SagaEventKind.CannotUndo:
                Reach(scene.Undos[sagaEvent.Step], time, Style.Failed, "impossible");
                break;
            case SagaEventKind.Undo:
                var undo = scene.Undos[sagaEvent.Step];
                Reach(undo, time, Style.Undo, undo.ReachedAt is null ? "done" : "2nd try");
                step.States.Add(new State(at, Style.Undone, "undone"));
                break;
            case SagaEventKind.Finish:
                AddStates(scene.Steps, new State(at, Style.Done, words.Done.Text));
                break;
        }

        if (time == events.Count - 1)
        {
            Finish(scene, sagaEvent, at);
        }
    }

    private void Finish(SagaScene scene, SagaEvent last, double at)
    {
        if (last.Kind is SagaEventKind.UndoFails or SagaEventKind.CannotUndo)
        {
            var text = IsPending ? "still held" : $"still {words.Done}";
            AddStates(scene.Steps.Take(last.Step + 1), new State(at, Style.Left, text));
            AddStates(scene.Undos.Take(last.Step), new State(at, Style.Idle, "never runs"));
            return;
        }

        var end = last.Kind == SagaEventKind.Finish ? scene.Finished : scene.Canceled;
        end.ReachedAt = at;
        end.States.Add(new State(events.Count, Style.Ended, ""));
    }

    private void Reach(Card card, int time, Style look, string text)
    {
        card.ReachedAt ??= time;
        card.Number ??= ++_transactions;
        card.States.Add(new State(time + 0.5, look, text));
    }

    private static void AddStates(IEnumerable<Card> cards, State state)
    {
        foreach (var card in cards)
        {
            card.States.Add(state);
        }
    }
}
