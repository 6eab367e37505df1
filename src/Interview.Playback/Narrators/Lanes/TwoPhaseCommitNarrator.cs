using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.TwoPhaseCommit;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class TwoPhaseCommitNarrator : LanesNarrator
{
    private static readonly string[] Databases = ["Orders", "Payments", "Stock", "Shipping", "Billing"];

    protected override (string Id, string Name)[] Lanes =>
        [.. Run.Trace.Lanes.Select(lane => (lane.Id, FormatLaneName(lane.Id)))];

    protected override double TimeShare => 0.4;

    private RunEvent? Crash => GetEvents(TraceEventKind.Crash).FirstOrDefault();

    private IEnumerable<(string Value, RunEvent From, RunEvent? To)> Phases =>
        Lanes.Where(lane => lane.Id[0] == 'P').SelectMany(lane => ListValues(lane.Id, "phase"));

    public override IReadOnlyList<Slot> Slots =>
        [.. Databases.Take(GetInt("n")).Select((name, index) => GetSlot($"store-{index + 1}", name))];

    public override ScenarioResult Summarize()
    {
        var outcome = Run.Find("outcome")!.Value.Text;
        var doubt = Prose.FormatTime(GetFact("blocked") / 1000);
        var blocked = Prose.FormatCount(GetFact("in-doubt"), "database is", "databases are");
        return new(
            JudgeDesign(isSafe: HasSetting("replicated")),
            InvariantHolds ? DescribeSuccess(outcome) : $"{blocked} stuck holding locks until the coordinator is back.",
            FormatFormula(),
            new KeyFigure("Blocked databases", $"{GetFact("in-doubt")} of {GetInt("n")}"),
            new KeyFigure("In doubt after crash", Crash is null ? "No crash" : doubt),
            CreateFigure("Final outcome", "outcome"));
    }

    /// <summary>The model has one lane for the coordinator, even if it's replicated.</summary>
    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, [], GetLabel);
        lanes.AddValues("state", (bar, _) =>
            bar.Text is "in doubt" or "committed" or "aborted" ? StylePhase(bar) : null);
        lanes.AddMarks("logs it", _ => "logged");
        lanes.AddViolation("the crash blocks the transaction");
        return lanes.Picture;
    }

    protected override void Fill(LanesScene picture)
    {
        picture.Arrows.AddRange(
            Events.Where(runEvent => runEvent.Cause?.Kind == TraceEventKind.Send)
                .Select(runEvent => CreateArrow(runEvent, GetLabel(runEvent.Cause!))));
        picture.Bars.AddRange(Phases.Select(phase =>
            StylePhase(new Bar(GetLane(phase.From), GetX(phase.From), GetX(phase.To), phase.Value))));
        if (Crash is { } crash)
        {
            picture.Bars.Add(new Bar(
                GetLane(crash),
                GetX(crash),
                GetX(FindNext(crash, runEvent => runEvent.Kind == TraceEventKind.Restart)),
                "down",
                Look: SceneStyle.Paused));
        }

        if (GetEvents(TraceEventKind.Violation) is [var stuck, ..])
        {
            var waiting = Phases
                .Where(phase => phase.Value == "in doubt")
                .Where(phase => phase.To is null || phase.To.Number >= stuck.Number)
                .Select(phase => GetLane(phase.From))
                .ToArray();
            picture.Zones.Add(
                new Zone(
                    waiting.Min(),
                    waiting.Max(),
                    GetX(Crash),
                    GetX(stuck),
                    "can't decide")
                {
                    Known = GetX(stuck),
                });
        }
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var votes = ListVotesBeforeCrash();
        yield return CreateOpening(
            $"{GetInt("n")} databases have to commit together, or not at all.",
            HasSetting("replicated")
                ? "There are three coordinators, and a decision counts once two have stored it."
                : "A coordinator collects their votes, and then sends them its decision.");
        if (votes.Length > 0)
        {
            yield return NarrateAt(
                votes[^1],
                $"{Prose.FormatList([.. votes.Select(runEvent => GetName(runEvent.Lane))], "votes", "vote")} yes.",
                "That's a promise: the rows are locked, and there's no backing out.");
        }

        if (Crash is { } crash)
        {
            yield return NarrateAt(
                crash,
                $"The coordinator crashes {DescribePhase(crash)}.",
                HasSetting("peers")
                    ? "The databases can ask each other for the decision."
                    : "The databases can only get the decision from a coordinator.");
        }

        if (GetEvents(TraceEventKind.Violation) is [var stuck, ..])
        {
            yield return WithVerdict(
                NarrateAt(
                    stuck,
                    $"{Prose.FormatCount(GetFact("in-doubt"), "database is", "databases are")} in doubt, "
                        + "and can only wait.",
                    "The decision could be commit or abort, so the rows stay locked."));
        }

        yield return NarrateOutcome(Run.Find("outcome")!.Value.Text);
    }

    private RunEvent[] ListVotesBeforeCrash()
    {
        var lastNumber = Crash?.Number ?? int.MaxValue;
        return [.. Events.Where(runEvent => runEvent["phase"] == "in doubt" && runEvent.Number <= lastNumber)];
    }

    private string FormatLaneName(string id)
    {
        if (id[0] == 'C')
        {
            return $"Coordinator {id[1..]}".Trim();
        }

        var participantIndex = id[1] - '1';
        return Slots[participantIndex].Label;
    }

    private string FormatFormula()
    {
        if (!InvariantHolds)
        {
            var voted = GetFact("voted");
            var inDoubt = GetFact("in-doubt");
            return $"{voted} voted yes − {voted - inDoubt} heard a decision = {inDoubt} in doubt";
        }

        return Settings.Text("crash") switch
        {
            "none" => $"{GetInt("n")} of {GetInt("n")} vote yes, and hear the decision",
            TwoPhaseCommitScenario.BeforeVotes => "[crash|No database has voted], so each is free to abort",
            TwoPhaseCommitScenario.AfterTellingAll => "[crash|The decision was sent] before the crash",
            _ when HasSetting("replicated") => "[replicated|2 of 3 coordinators] are still up: a majority",
            TwoPhaseCommitScenario.AfterFirstVote => "[peers|A peer] hasn't voted, so it's safe to abort",
            _ => "[peers|A peer] heard the decision, and passes it on",
        };
    }

    private string DescribeSuccess(string outcome) => Settings.Text("crash") switch
    {
        "none" when HasSetting("replicated") => "The transaction commits.",
        _ when HasSetting("replicated") => $"The transaction {outcome}s without waiting for the crashed coordinator.",
        "none" => "The transaction commits without blocking, but only because nothing crashes.",
        TwoPhaseCommitScenario.BeforeVotes =>
            "The transaction aborts without blocking, but only because no database had voted.",
        TwoPhaseCommitScenario.AfterFirstVote =>
            "The transaction aborts without blocking, but only because a peer hadn't voted.",
        TwoPhaseCommitScenario.AfterTellingAll =>
            "The transaction commits without blocking, but only because the crash came late.",
        _ => "The transaction commits without blocking, but only because a peer knew the decision.",
    };

    private Moment NarrateOutcome(string outcome) => CreateEnding(
        InvariantHolds ? DescribeSuccess(outcome) : $"The coordinator is back, and all of them {outcome}.",
        GetFact("blocked") > 0
            ? $"No database was in doubt for longer than {Prose.FormatTime(GetFact("blocked") / 1000)}."
            : "None of them was left in doubt.");

    private string DescribePhase(RunEvent crash)
    {
        var past = Events.Take(crash.Number).ToList();
        if (past.Exists(runEvent => runEvent.Kind == TraceEventKind.Send && runEvent.Mentions("sends \"commit\" to P")))
        {
            return "after it starts sending out its decision";
        }

        var hasLoggedDecision = past.Exists(runEvent => runEvent["log"] is not null);
        return hasLoggedDecision ? "right after it logs its decision" : "before it decides";
    }

    private static string GetLabel(RunEvent sent)
    {
        if (sent.Mentions("ballot"))
        {
            return "";
        }

        if (sent.Mentions("whether") || sent.Mentions("for its vote"))
        {
            return "ready?";
        }

        if (sent.Mentions(" yes"))
        {
            return "yes";
        }

        if (sent.Mentions("what was decided") || sent.Mentions(" asks "))
        {
            return "decided?";
        }

        if (sent.Mentions("in doubt"))
        {
            return "no idea";
        }

        if (sent.Mentions("\"commit\"") || sent.Mentions(": committed"))
        {
            return "commit";
        }

        if (sent.Mentions("\"abort\"") || sent.Mentions(": aborted"))
        {
            return "abort";
        }

        return "";
    }

    private static Bar StylePhase(Bar bar) => bar.Text switch
    {
        "in doubt" => bar with { Text = "in doubt, rows locked|locked", Hue = 5, Look = null },
        "committed" => bar with { Text = "committed|✓", Look = SceneStyle.Filled },
        _ => bar with { Text = $"{bar.Text}|✕", Look = SceneStyle.Faint },
    };
}
