using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.FailoverLoss;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>
/// Narrates a failover. The settings don't say how many writes there are in all, so only the last ones are counted.
/// </summary>
internal sealed class FailoverLossNarrator : LanesNarrator
{
    private const string LastWrite = "last write";

    public override IReadOnlyList<Slot> Slots => [Item];

    protected override (string Id, string Name)[] Lanes =>
        [("client", "Client"), ("L", "Leader"), ("R1", "R1"), ("R2", "R2")];

    protected override double TimeShare => 0.15;

    protected override double Lead => 0.08;

    protected override double Tail => 0.2;

    private Slot Item => GetSlot("item", "write");

    private bool IsSafe => !FailoverLossScenario.IsBehind(Settings.Text("mode"), Settings.Text("promoted"));

    private string Cause => HasSetting("mode", "async") ? "The failover" : "The wrong replica";

    private RunEvent Crash => GetEvents(TraceEventKind.Crash)[0];

    private RunEvent Takeover => Events.First(runEvent => runEvent.Event.Name == "takes over");

    /// <summary>The client's confirmations: of the earlier writes, and then of the last ones, if there's lag.</summary>
    private IReadOnlyList<RunEvent> Confirmations => GetEvents(TraceEventKind.Receive, "client");

    private bool HasLag => GetDouble("lag") > 0;

    private decimal WritesDuringLag => GetInt("rate") * Settings.Number("lag");

    /// <summary>The writes that the leader takes during the lag, such as "last 20".</summary>
    private string LastWrites =>
        decimal.IsInteger(WritesDuringLag) ? $"last {Prose.FormatNumber((double)WritesDuringLag)}" : "latest";

    public override ScenarioResult Summarize() => new(
        JudgeDesign(IsSafe),
        DescribeResult(),
        FormatFormula(),
        new KeyFigure("Lost", Item.FormatCount(GetFact("lost"))),
        CreateFigure("New leader behind by", "behind"),
        CreateFigure("Copies when confirmed", "copies"));

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Lanes, _ => "");
        lanes.AddValues(LastWrite, (bar, _) => bar.Text == "0" ? null : bar with { Text = FormatLog(bar.Text) });
        lanes.AddViolation("a saved write is gone");
        return lanes.Picture;
    }

    protected override void Fill(LanesScene picture)
    {
        foreach (var (id, _) in Lanes.Skip(1))
        {
            picture.Bars.AddRange(ListLog(id));
        }

        picture.Bars.Add(
            new Bar(GetLane("L"), GetX(Crash), End, "crashed, disk lost|crashed", Look: SceneStyle.Paused));

        // The cross of a copy for R2 would land on R1's lane, as if R1 had lost it.
        var losses = GetEvents(TraceEventKind.Drop, "R1");
        picture.Arrows.AddRange(GetEvents(TraceEventKind.Receive).Concat(losses).Select(CreateMessage));
        string[] confirmed = HasLag ? ["saved", $"{LastWrites} saved"] : ["saved"];
        picture.Marks.AddRange(
            Confirmations.Zip(confirmed, (saved, name) => new Mark(GetLane(saved), GetX(saved), name)));
        picture.Marks.Add(new Mark(GetLane(Takeover), GetX(Takeover), "", "new leader"));
        picture.Marks.Add(InvariantHolds
            ? new Mark(GetLane("client"), GetX(Events[^1]), "none lost", Look: SceneStyle.Right)
            : new Mark(GetLane("client"), GetX(Events[^1]), FormatLost(), Look: SceneStyle.Wrong));

        // The lag is the only duration, and it's written on the copy that it delays.
        picture.Ticks.Clear();
    }

    /// <summary>The takeover needs room for its label.</summary>
    protected override double GetWidth(RunEvent runEvent) => runEvent == Takeover ? 2 : base.GetWidth(runEvent);

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return CreateOpening(
            $"The leader takes {Prose.FormatCount(GetInt("rate"), "write")} a second.",
            HasSetting("mode", "async")
                ? "It confirms each one without waiting for a replica."
                : "It confirms each one once a replica has it, too.");
        yield return NarrateAt(
            Confirmations[^1],
            "The client sees \"saved\" for every write.",
            HasLag
                ? $"A replica that the leader doesn't wait for is {Prose.FormatTime(GetDouble("lag"))} behind."
                : "The replicas have no lag.");
        yield return NarrateAt(
            Takeover,
            $"The leader crashes and loses its disk, and {Takeover.Lane} takes over.",
            HasSetting("mode", "majority-log")
                ? "A replica only votes for a candidate whose log is at least as long as its own."
                : "The service is back, and everything looks fine.");
        yield return NarrateOutcome();
    }

    private static string FormatLog(string last) => $"has up to {last}|up to {last}|{last}";

    private string FormatLost() => $"{Prose.FormatNumber(GetFact("lost"))} lost";

    /// <summary>A bar for each length of a node's log. The leader's ends with its crash.</summary>
    private IEnumerable<Bar> ListLog(string lane) => ListValues(lane, LastWrite).Select((write, index) => new Bar(
        GetLane(lane),
        GetX(write.From),
        GetX(write.To ?? (lane == "L" ? Crash : null)),
        DescribeLog(index),
        Hue: index,
        SceneStyle.Filled));

    private string DescribeLog(int index)
    {
        if (!HasLag)
        {
            return $"all {Item.Plural}|all";
        }

        return index == 0 ? $"earlier {Item.Plural}|earlier" : $"+ {LastWrites}|all";
    }

    private Arrow CreateMessage(RunEvent end)
    {
        // Both replicas lag if replication is asynchronous, and one label does for both.
        var laggingLane = HasSetting("mode", "async") ? "R1" : "R2";
        var isDelayed = end.Lane == laggingLane && end.Seconds > end.Cause!.Seconds;
        if (!isDelayed)
        {
            return CreateArrow(end);
        }

        var lag = GetDouble("lag");
        return CreateArrow(end, $"{Prose.FormatTime(lag)} of lag|{Prose.FormatNumber(lag)} s of lag") with
        {
            LabelAt = laggingLane == "R1" ? 0.5 : 0.8,
        };
    }

    private string DescribeResult()
    {
        if (InvariantHolds)
        {
            return IsSafe
                ? $"The new leader has every confirmed {Item}."
                : "Nothing is lost, but only because the new leader happened to be caught up.";
        }

        var lost = GetFact("lost");
        var loss = $"{Cause} loses {Item.FormatCount(lost)} that the leader had confirmed";
        return double.IsInteger(lost) ? $"{loss}." : $"{loss}, on average.";
    }

    private string FormatFormula()
    {
        if (HasSetting("mode", "majority-log"))
        {
            return $"A [mode|majority] won't elect a replica that lacks such {Item.WithArticle}";
        }

        if (IsSafe)
        {
            return "The leader [mode|waited] for the replica that [promoted|takes over]";
        }

        return $"{Settings.Highlight("rate", $" {Item.Plural}/s")} × {Settings.Highlight("lag", " s")} of lag "
            + $"{Equation.FormatResult(GetFact("lost"))} lost";
    }

    private Moment NarrateOutcome()
    {
        if (InvariantHolds)
        {
            return CreateEnding(
                "Every saved write is there.",
                $"{Takeover.Lane} {(IsSafe ? "had every confirmed write" : "happened to be caught up")}.");
        }

        return CreateEnding(
            $"{Prose.FormatCount(GetFact("lost"), "saved write is", "saved writes are")} gone.",
            $"{Takeover.Lane} was {Prose.FormatTime(GetFact("behind"))} behind, "
                + $"at {Prose.FormatNumber(GetInt("rate"))} a second.");
    }
}
