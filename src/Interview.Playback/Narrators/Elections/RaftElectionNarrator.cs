using Interview.Playback.Drawing;
using Interview.Playback.Narrators.Lanes;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.RaftElection;
using Interview.Simulation.Traces;

using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Elections;

/// <summary>Narrates the odds of a split vote, with one example round.</summary>
internal sealed class RaftElectionNarrator : LanesNarrator
{
    private const int OldLeaderLane = 0;
    private const int MinTimeoutMs = 150;
    private const double TallyStart = 0.87;

    protected override (string Id, string Name)[] Lanes => [.. Run.Trace.Lanes.Select(lane => (lane.Id, lane.Id))];

    protected override double TimeShare => 0.99;

    /// <summary>The axis skips most of the wait, so that timeouts a few milliseconds apart are distinct.</summary>
    protected override double Start => Timeouts[0].Seconds - (0.6 * Math.Max(1, GetInt("d")) / 1000);

    private string? Winner => Events.FirstOrDefault(runEvent => runEvent["role"] == "leader")?.Lane;

    private bool HasUnequalLogs => HasSetting("logs", "different");

    private RunEvent[] Timeouts => field ??= GetEvents(TraceEventKind.Timer);

    private string SplitVotePercent => FormatOdds("split");

    /// <summary>A wide spread makes split votes rare, but only instant messages rule them out.</summary>
    public override string? RareFailure => InvariantHolds && GetInt("d") > 0
        ? $"A split vote is rare, but possible: {SplitVotePercent} of elections need a retry."
        : null;

    public override ScenarioResult Summarize() => new(
        InvariantHolds ? DesignOutcome.Holds : DesignOutcome.Unavailable,
        DescribeRound(),
        $"With {FormatSettings()}, {SplitVotePercent} of elections need a retry.",
        new KeyFigure("Votes needed", $"{GetFact("majority")} of {Lanes.Length}"),
        new KeyFigure("Two or more candidates", Prose.Capitalize(FormatOdds("risk"))),
        new KeyFigure("Mean first timeout", Prose.FormatTime(GetFact("mean-earliest") / 1000)))
    {
        Hint = HasUnequalLogs
            ? "One example round. A server won't vote for a log that's behind its own."
            : "One example round. Arrows are requests for votes.",
    };

    public override bool IsRelevant(string name) =>
        !RaftClusterNarrator.IsAboutCluster(name) && !RaftVotingNarrator.IsAboutVoting(name);

    /// <summary>Without a delay, the whole round is one instant, so its events are spaced evenly.</summary>
    public override double GetTime(int number)
    {
        if (GetInt("d") == 0 && number > 0)
        {
            return 0.2 + (0.3 * number / Events.Count);
        }

        return Math.Max(0.05, base.GetTime(number));
    }

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Lanes, _ => "");
        lanes.AddValues("voted for", (bar, _) =>
            bar with { Text = $"votes for {bar.Text}|{bar.Text}", Hue = GetLane(bar.Text), Look = null });
        lanes.Picture.Marks.AddRange(lanes.Events.Where(change => change["role"] == "leader")
            .Select(change => new Mark(lanes.GetLane(change), lanes.GetX(change), "leader", Look: SceneStyle.Right)));
        if (!HasSetting("leader-up"))
        {
            lanes.Picture.Bars.Add(
                new Bar(OldLeaderLane, lanes.Picture.Begin, lanes.Picture.End, "down", Look: SceneStyle.Paused));
        }

        lanes.AddViolation("no majority");
        return lanes.Picture;
    }

    protected override Narrator ChooseFor(Settings settings) => settings.Text(RaftElectionScenario.View) switch
    {
        RaftElectionScenario.ClusterView => new RaftClusterNarrator(),
        RaftElectionScenario.VotingView => new RaftVotingNarrator(),
        _ => this,
    };

    protected override void Fill(LanesScene picture)
    {
        picture.Ticks.RemoveAt(0);
        foreach (var (lane, server) in Run.Trace.Lanes.Index())
        {
            if (lane == OldLeaderLane && !HasSetting("leader-up"))
            {
                picture.Bars.Add(new Bar(lane, Begin, End, "old leader, crashed", Look: SceneStyle.Paused));
                continue;
            }

            var vote = Events.FirstOrDefault(runEvent => runEvent.Lane == server.Id && runEvent["vote"] is not null);
            var decision = vote ?? GetEvents(TraceEventKind.Receive, server.Id)[0];
            var label = decision.Kind == TraceEventKind.Timer
                ? "times out, votes for itself|votes for itself"
                : $"votes for {decision["vote"]}|for {decision["vote"]}";
            picture.Bars.Add(new Bar(lane, Begin, GetX(decision), "timer runs|timer", Look: SceneStyle.Faint));
            picture.Bars.Add(vote is null
                ? new Bar(lane, GetX(decision), End, "no: its log is newer|has a newer log", Look: SceneStyle.Faint)
                : new Bar(lane, GetX(vote), TallyStart, label, GetLane(vote["vote"]!)));
        }

        picture.Bars.AddRange(Timeouts.Select(CreateTally));
        picture.Arrows.AddRange(GetEvents(TraceEventKind.Receive)
            .Where(request => request.Cause!.Lane == Timeouts[0].Lane || request["vote"] is not null)
            .Select(request => CreateArrow(request)));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            Events[0],
            HasSetting("leader-up")
                ? "S1 is no longer the leader, and its heartbeats stop."
                : $"S1, the leader of {Lanes.Length} servers, crashes.",
            $"Each server waits a random time, between {MinTimeoutMs} and {MinTimeoutMs + GetInt("w")} ms, "
            + "before it runs for leader.");
        yield return NarrateAt(
            Timeouts[^1],
            $"{Prose.FormatList([.. Timeouts.Select(timeout => timeout.Lane)], "times", "time")} out before any "
            + "vote request arrives.",
            $"A candidate votes for itself, and needs {GetFact("majority")} votes. A server votes once per term.");
        yield return CreateEnding(
            Winner is null
                ? "No candidate gets a majority, so there's no leader."
                : $"{Winner} gets a majority, and becomes the leader.",
            $"The first round has no winner in {SplitVotePercent} of elections, "
            + $"which {(InvariantHolds ? "meets" : "misses")} the goal of under 1%.");
    }

    private string DescribeRound()
    {
        if (Winner is not null)
        {
            return $"{Winner} gets a majority of the votes, and becomes the leader.";
        }

        return Timeouts is [var only]
            ? $"{only.Lane} runs, but its log is behind, so it loses, and the servers try again."
            : $"{Timeouts.Length} servers run at once, and none gets a majority, so they try again.";
    }

    private string FormatSettings() => HasUnequalLogs
        ? "[logs|unequal logs]"
        : $"a [d|{GetInt("d")} ms delay] and a [w|{GetInt("w")} ms spread]";

    /// <summary>The outcome is certain if a request beats every other timeout, or none of them.</summary>
    private string FormatOdds(string fact)
    {
        var delayMs = GetInt("d");
        if (delayMs == 0 && !HasUnequalLogs)
        {
            return "0%";
        }

        return delayMs >= GetInt("w") ? "100%" : Prose.FormatChance(GetFact(fact));
    }

    private Bar CreateTally(RunEvent timeout)
    {
        var votes = Events.Count(runEvent => runEvent["vote"] == timeout.Lane);
        var needed = GetFact("majority");
        var bar = new Bar(GetLane(timeout), TallyStart, End, $"wins with {votes} votes|wins", Look: SceneStyle.Right);
        if (timeout.Lane == Winner)
        {
            return bar;
        }

        return bar with
        {
            Text = $"{Prose.FormatCount(votes, "vote")}, needs {needed}|{votes}, needs {needed}|{votes} of {needed}",
            Look = InvariantHolds ? SceneStyle.Faint : SceneStyle.Wrong,
        };
    }
}
