using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;

namespace Interview.Playback.Narrators.Commits;

internal sealed class TwoPhaseCommitNarrator : Narrator
{
    private static readonly string[] Databases = ["Orders", "Payments", "Stock", "Shipping", "Billing"];

    public override IReadOnlyList<Slot> Slots =>
        [.. Databases.Take(GetInt("n")).Select((name, index) => GetSlot($"store-{index + 1}", name))];

    private CommitTimeline Timeline => field ??= new(Events);

    private CommitScene Scene =>
        field ??= new CommitSceneBuilder(Timeline, Settings, [.. Slots.Select(slot => slot.Label)], Outcome).Build();

    private string Outcome => Run.Find("outcome")!.Value.Text;

    private bool IsReplicated => HasSetting("replicated");

    private bool Guesses => !HasSetting("on-timeout", "wait");

    private bool IsAtomic => Holds("atomic");

    private string All => GetInt("n") == 2 ? "both" : "all";

    private string AllDatabases => GetInt("n") == 2 ? "Both databases" : $"All {GetInt("n")} databases";

    public override ScenarioResult Summarize()
    {
        var (sentence, reason) = Timeline.Crash is null ? DescribeVote() : DescribeCrash();
        var doubt = Timeline.Crash is null ? "No crash" : Prose.FormatTime(GetFact("blocked") / 1000);
        var targets = Scene.Databases.Prepend(Scene.Coordinator).Select(party => party.Target)
            .Concat(Scene.CrashPoints.Select(point => point.Target));
        return new(
            Judge(),
            sentence,
            reason,
            new KeyFigure("Blocked databases", $"{GetFact("in-doubt")} of {GetInt("n")}"),
            new KeyFigure("In doubt after crash", doubt),
            new KeyFigure("Final outcome", IsAtomic ? Prose.Capitalize(Outcome) : "Split"))
        {
            Hint = ChooseHint(),
            SuggestedSetting = InvariantHolds ? null : "replicated",
            Taps = [.. targets.Select(target => target.Change)],
            ReplayFrom = Timeline.Crash?.From ?? 0,
        };
    }

    public override StageScene Draw(Situation situation) => Scene;

    public override StageScene DrawSteered(SteeredRun run, Situation steps) => SteeredCommitScene.Build(run);

    public override double GetTime(int number) =>
        Timeline.Steps.FirstOrDefault(step => step.LastEvent >= number)?.To ?? Timeline.End;

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return new Moment(
            $"{AllDatabases} have to commit, or none of them.",
            IsReplicated
                ? "A coordinator collects their votes. There are three, and a decision counts once two have logged it."
                : "A coordinator collects their votes, and then tells them its decision.",
            Actions: [],
            IsKept: null,
            Event: null)
        { At = 0, Name = "Start" };
        foreach (var step in Timeline.Steps)
        {
            var (name, happens, why) = Narrate(step);
            var breaks = step == Timeline.Crash && !(InvariantHolds && IsAtomic);
            yield return new Moment(happens, why, Actions: [], breaks ? false : null, step.LastEvent)
            {
                At = step.To + (CommitTimeline.Gap / 2),
                Name = name,
            };
        }
    }

    private DesignOutcome Judge()
    {
        if (!IsAtomic)
        {
            return DesignOutcome.Breaks;
        }

        var isSafe = IsReplicated && !Guesses;
        if (Timeline.Crash is not null)
        {
            return JudgeDesign(isSafe);
        }

        return isSafe || GetInt("no") > 0 ? DesignOutcome.Holds : DesignOutcome.Normal;
    }

    private string ChooseHint()
    {
        if (Timeline.Crash is not null)
        {
            return InvariantHolds
                ? "Tap a dot to move the crash."
                : "Turn on Replicate, or tap a dot to move the crash.";
        }

        return GetInt("no") == 0
            ? "Tap the coordinator to crash it, or a database to vote no."
            : "Tap the database again to make it vote yes.";
    }

    private (string Sentence, string Reason) DescribeVote()
    {
        if (GetInt("no") > 0)
        {
            return (
                $"{Slots[GetInt("no") - 1].Label} votes no, so {All} abort.",
                "One no is enough. A yes is only a promise, so it can still be rolled back.");
        }

        return (
            $"{AllDatabases} vote yes, so the coordinator tells them to commit.",
            "A yes is a promise. The decision is final once it's in the coordinator's log.");
    }

    private (string Sentence, string Reason) DescribeCrash()
    {
        if (Timeline.Guesses.Count > 0)
        {
            return DescribeGuess();
        }

        if (!InvariantHolds)
        {
            return (
                $"{Describe(Timeline.LateDecisions, "is", "are")} stuck holding locks until the coordinator is back.",
                HasSetting("peers")
                    ? "[peers|Asking] doesn't help: all voted yes, and none has heard the decision."
                    : "After a yes, a database can't commit or abort on its own.");
        }

        if (Timeline.LateDecisions.Count > 0)
        {
            var logsLate = Timeline.Steps.Any(step => step.Kind == CommitStepKind.Log && Timeline.IsLate(step));
            return (
                $"The coordinator crashes, but a standby takes over, and {All} {Outcome}.",
                logsLate
                    ? "The [replicated|standby] finds no decision in the shared log, so it can safely abort."
                    : "The [replicated|standby] finds the decision, because two of three coordinators logged it.");
        }

        return DescribeHarmlessCrash();
    }

    private (string Sentence, string Reason) DescribeGuess()
    {
        var guess = Settings.Text("on-timeout");
        var guessers = Describe(Timeline.Guesses, $"times out and {guess}s", $"time out and {guess}");
        return IsAtomic
            ? ($"{guessers}, which happens to be the decision.", "After a yes, a timeout says nothing about it.")
            : ($"{guessers}, but the decision is to {Outcome}.", "After a yes, a database can't decide on its own.");
    }

    private (string Sentence, string Reason) DescribeHarmlessCrash()
    {
        if (Timeline.PeerAnswers.Count > 0)
        {
            return (
                $"{Describe(Timeline.PeerAnswers, $"{Outcome}s", Outcome)} without the coordinator, by asking a peer.",
                "[peers|That] only works if a peer knows the outcome, or hasn't voted.");
        }

        if (GetFact("voted") == 0 && Timeline.Steps.Any(step => step.NoVote is not null))
        {
            return (
                $"{Slots[GetInt("no") - 1].Label} votes no before anyone promises, so the crash blocks no one.",
                "Until it promises, a database is free to give up.");
        }

        if (GetFact("voted") == 0 && Timeline.Crash!.Events.Count > 0)
        {
            return (
                $"The coordinator crashes before any yes, so {All} abort on their own.",
                "Until it promises, a database is free to give up.");
        }

        return (
            "No database is left in doubt, so the crash blocks no one.",
            "Only a database that voted yes and hasn't heard back has to wait.");
    }

    /// <summary>The databases in whose lanes the events are, with a verb.</summary>
    private string Describe(IReadOnlyList<RunEvent> events, string singular, string plural) => events.Count switch
    {
        1 => $"{Slots[CommitTimeline.GetDatabase(events[0])].Label} {singular}",
        var count when count == GetInt("n") => $"{AllDatabases} {plural}",
        var count => $"{count} databases {plural}",
    };

    private (string Name, string Happens, string Why) Narrate(CommitStep step) => step switch
    {
        { NoVote: { } vote } => (
            "No",
            $"{Describe([vote], "votes", "vote")} no.",
            "It can't commit, so it rolls back right away. Now no one can commit."),
        { Kind: CommitStepKind.Vote } => (
            "Vote",
            $"{Describe(step.Events, "is asked to prepare, and votes", "are asked to prepare, and vote")} yes.",
            step.Side == 0
                ? "That's a promise: it keeps its rows locked, and can't back out on its own."
                : "That's the same promise. In practice, all databases are asked at once."),
        { Kind: CommitStepKind.Log } => ("Log", $"The coordinator writes “{Outcome}” to its log.", ExplainLog(step)),
        { Kind: CommitStepKind.Tell } => (
            Prose.Capitalize(Outcome),
            $"{Describe(step.Events, $"hears the decision, and {Outcome}s", $"hear the decision, and {Outcome}")}.",
            Timeline.IsLate(step) ? "The rows were locked all this time." : "The rows are free again."),
        _ => NarrateCrash(),
    };

    private (string Name, string Happens, string Why) NarrateCrash()
    {
        var (sentence, reason) = DescribeCrash();
        return ("Crash", InvariantHolds ? sentence : $"The coordinator crashes. {sentence}", RemoveColors(reason));
    }

    private string ExplainLog(CommitStep step)
    {
        if (Timeline.IsLate(step))
        {
            return IsAtomic
                ? "The log had no decision, so no one can have committed."
                : "The log had no decision, so no one should have committed.";
        }

        return Outcome == "commit"
            ? "This is the point of no return, although no database knows it yet."
            : "A commit takes a yes from every database.";
    }
}
