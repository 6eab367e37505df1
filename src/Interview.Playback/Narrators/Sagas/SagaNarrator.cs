using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.Saga;

namespace Interview.Playback.Narrators.Sagas;

internal sealed class SagaNarrator : Narrator
{
    public override IReadOnlyList<Slot> Slots => Words.All;

    private SagaWords Words => field ??= SagaWords.Create(GetSlot, GetInt("n"), Pivot);

    private SagaEvent[] Steps => field ??=
    [
        .. SagaEvent.List(Committed, fails: GetInt("k") > 0, UndoFails, GivesUp, HasSetting("reader"), Pivot),
    ];

    private SagaScene Scene => field ??= new SagaSceneBuilder(Steps, Settings, Words).Build();

    private int Committed => (int)GetFact("forward");

    private bool UndoFails => GetFact("compensations") > 0 && GetDouble("q") > 0;

    private int Pivot => GetInt("pivot");

    private bool IsLeftOver => Run.Find("outcome")!.Value.Text == SagaScenario.HalfCompensated;

    private bool GivesUp => IsLeftOver && UndoFails && !HasSetting("retry");

    private bool IsMisled => !Holds("no-dirty-read");

    /// <summary>Whether the saga would end cleanly, whichever step failed.</summary>
    private bool IsSafe => (HasSetting("retry") || GetDouble("q") == 0)
        && (HasSetting("pending") || !HasSetting("reader"))
        && (Pivot == 0 || Pivot == GetInt("n"));

    public override ScenarioResult Summarize()
    {
        var (sentence, reason) = DescribeResult();
        var (hint, setting) = Advise();
        var targets = Scene.Steps.Concat(Scene.Undos).Select(card => card.Target).OfType<TapTarget>();
        return new(
            GetInt("k") == 0 ? DesignOutcome.Normal : JudgeDesign(IsSafe),
            sentence,
            reason,
            new KeyFigure("Bookings to cancel", $"{GetFact("compensations")}"),
            new KeyFigure("Ends all or nothing", Prose.FormatPercent(GetFact("clean-chance"))),
            CreateFigure("Email can mislead", "dirty-read"))
        {
            Hint = hint,
            SuggestedSetting = setting,
            Taps = [.. targets.Select(target => target.Change)],
            ReplayFrom = Math.Max(0, Array.FindIndex(Steps, step => step.Kind == SagaEventKind.Fail)),
        };
    }

    public override StageScene Draw(Situation situation) => Scene;

    public override StageScene DrawSteered(SteeredRun run, Situation steps) => SteeredSagaScene.Build(run);

    /// <summary>The trace has several events for each of the picture's, in the same order.</summary>
    public override double GetTime(int number) => Math.Ceiling((number + 1.0) * Steps.Length / Events.Count);

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            0,
            $"A trip takes {GetInt("n")} bookings, each in its own service.",
            "No transaction spans them. That's a saga: one local transaction after another.")
        with
        { Name = "Start" };
        foreach (var (index, step) in Steps.Index())
        {
            var (name, happens, why) = Narrate(step);
            if (step == Steps[^1] && IsMisled && !GivesUp)
            {
                why = "Everything is canceled, but the customer still has the email. A saga has no isolation.";
            }

            yield return NarrateAt(index + 1, happens, why) with { Name = name };
        }
    }

    private (string Sentence, string Reason) DescribeResult()
    {
        var item = Words.Item;
        if (GetInt("k") == 0)
        {
            return (
                $"Each service commits its own step, until the whole {item} is {Words.Done}.",
                "No transaction spans them, so a step needs a way to be undone.");
        }

        if (GivesUp)
        {
            return (
                $"{(Words.IsTrip ? "A cancellation" : "An undo")} fails, and leaves the {item} partly {Words.Done}.",
                "An undo is a request like any other. It can fail, and [retry|nothing retries it].");
        }

        if (IsLeftOver)
        {
            return (
                $"Step {GetInt("k")} fails, but it's too late to undo step {Pivot}.",
                "A step that [pivot|can't be undone] belongs after every step that can fail.");
        }

        if (IsMisled)
        {
            return (
                $"The {item} is canceled, but {Words.Notice.WithArticle} already {Words.Leak}.",
                "A saga has no isolation: others see a step before it's undone.");
        }

        if (GetInt("k") == 1)
        {
            return (
                "The first step fails, so there's nothing to undo.",
                IsSafe ? "No other service was asked." : "That's luck: a later failure could have left a trace.");
        }

        return (DescribeUndoing(), ExplainUndoing());
    }

    private string DescribeUndoing()
    {
        if (!Words.IsTrip)
        {
            var earlier = Committed == 1 ? "the step before it" : $"the {Committed} steps before it, last one first";
            return $"Step {GetInt("k")} fails, so the saga undoes {earlier}.";
        }

        var names = Enumerable.Range(0, Committed).Reverse().Select(step => $"the {Words.GetName(step)}");
        var bookings = Committed > 2 ? "the earlier bookings, last one first" : string.Join(", then ", names);
        return $"There's no {Words.GetName(Committed)}, so the saga cancels {bookings}.";
    }

    private string ExplainUndoing()
    {
        if (UndoFails)
        {
            return "One undo fails, and is [retry|retried]. So doing it twice has to be harmless.";
        }

        return HasSetting("reader")
            ? $"The steps were only [pending|pending], so no {Words.Notice} went out."
            : "It works: nothing is left. Each undo is a new transaction, not a rollback.";
    }

    private (string Hint, string? Setting) Advise()
    {
        if (GivesUp)
        {
            return ("Turn on Retry cancellations.", "retry");
        }

        if (IsLeftOver)
        {
            return ("Under More settings, move the step that can't be undone.", null);
        }

        if (IsMisled)
        {
            return ("Turn on Pending states.", "pending");
        }

        if (GetInt("k") == 0)
        {
            return ("Tap the last step to make it fail.", null);
        }

        return Scene.Undos is [.., { Target.IsSuggested: true } first]
            ? ($"Tap “{first.Titles[0]}” to make that fail, too.", null)
            : ("Tap another step to make that one fail.", null);
    }

    private (string Name, string Happens, string Why) Narrate(SagaEvent step)
    {
        var name = Words.GetName(step.Step);
        var isPending = HasSetting("pending");
        return step.Kind switch
        {
            SagaEventKind.Book => (
                Words.Steps[step.Step].Label,
                $"The {name} is {(isPending ? "held as pending" : "booked")}.",
                "Its service commits right away. No lock is held, and anyone can see it."),
            SagaEventKind.Read when isPending =>
                ("Email", "The email service sees “pending”, and waits.", "It knows that the trip isn't complete."),
            SagaEventKind.Read => (
                "Email",
                "An email goes out, and says that the flight is booked.",
                "The email service can't tell that the trip isn't complete."),
            SagaEventKind.Fail => (
                $"No {name}",
                $"There's no {name} left.",
                step.Step == 0
                    ? "Nothing has been booked, so there's nothing to undo."
                    : "It's too late for a rollback: the earlier steps have committed."),
            SagaEventKind.UndoFails => (
                "Undo fails",
                $"Canceling the {name} fails.",
                GivesUp
                    ? "Nothing retries it, so something stays booked for a trip that isn't happening."
                    : "The saga tries again, so canceling twice has to be harmless."),
            SagaEventKind.CannotUndo =>
                ("No undo", $"The {name} can't be canceled.", "After this step, a saga has to be able to finish."),
            SagaEventKind.Undo =>
                ("Undo", $"The {name} is canceled.", "That's a compensation: a new transaction, such as a refund."),
            _ => (
                "Done",
                "Every step has committed, so the trip is booked.",
                isPending ? "Each booking goes from pending to final." : "No cancellation was needed."),
        };
    }
}
