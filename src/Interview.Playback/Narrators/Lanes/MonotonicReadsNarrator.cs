using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.MonotonicReads;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class MonotonicReadsNarrator : LanesNarrator
{
    private const int ReplicaALane = 0;
    private const int BrowserLane = 1;
    private const int ReplicaBLane = 2;

    protected override (string Id, string Name)[] Lanes =>
        [("A", $"{Node.Label} A"), ("client", "Browser"), ("B", $"{Node.Label} B")];

    private RunEvent[] Reads => GetEvents(TraceEventKind.Receive, "client");

    public override IReadOnlyList<Slot> Slots => [Item, Verb, Node];

    public override (string Name, string Value)? FaultSetting =>
        HasSetting("routing", "sticky") ? ("routing", "sticky-failover") : null;

    private Slot Item => GetSlot("item", "view count");

    private Slot Verb => GetSlot("verb", "drop");

    private Slot Node => GetSlot("node", "replica");

    public override ScenarioResult Summarize()
    {
        var model = new MonotonicReadsModel(Settings, Run.Id.Seed);
        var lagA = $"[lag-a|{GetInt("lag-a")} s]";
        var lagB = $"[lag-b|{GetInt("lag-b")} s]";
        var isBFurtherBehind = GetInt("lag-b") >= GetInt("lag-a");
        var gap = isBFurtherBehind ? $"{lagB} − {lagA}" : $"{lagA} − {lagB}";
        return new(
            JudgeDesign(isSafe: model.Routing == "max-position"),
            InvariantHolds ? SuccessReason : DescribeFailure(),
            model.Routing switch
            {
                "sticky" => $"[routing|One {Node}] only moves forward",
                "max-position" =>
                    $"{Prose.Capitalize(Node.WithArticle)} that's behind your [routing|token] forwards the read",
                "sticky-failover" when !isBFurtherBehind => $"You fail over to less lag: {lagB} < {lagA}",
                _ => $"Lag {gap} {(model.CanPairDrop ? ">" : "≤")} [every|{model.IntervalSeconds} s between reads]",
            },
            new KeyFigure("Reads that go back", $"{Reads.Count(IsDrop)}"),
            new KeyFigure("Difference in lag", Prose.FormatTime(model.LagDifference)),
            CreateFigure("Forwarded", "passed-on"));
    }

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Lanes, _ => "");
        var reads = lanes.Events.Where(runEvent => runEvent is { Lane: "client", Kind: TraceEventKind.Receive });
        foreach (var read in reads)
        {
            var isDrop = lanes.Events.ElementAtOrDefault(read.Number + 1)?.Kind == TraceEventKind.Violation;
            SceneStyle? look = isDrop ? SceneStyle.Wrong : null;
            lanes.Picture.Marks.Add(
                new Mark(BrowserLane, lanes.GetX(read), $"{GetCount(read)}", "", look, GetHue(read.Cause!)));
        }

        return lanes.Picture;
    }

    protected override void Fill(LanesScene picture)
    {
        picture.Marks.Add(new Mark(ReplicaALane, Begin, "", DescribeLag("lag-a"), SceneStyle.Faint) { Known = -1 });
        picture.Marks.Add(new Mark(ReplicaBLane, Begin, "", DescribeLag("lag-b"), SceneStyle.Faint) { Known = -1 });
        picture.Arrows.AddRange(
            Reads.Select(runEvent => CreateArrow(runEvent, look: IsDrop(runEvent) ? SceneStyle.Wrong : null)));
        picture.Marks.AddRange(Reads.Select(read => CreateAnswerMark(read.Cause!)));
        picture.Marks.AddRange(Reads.Select(CreateReadMark));
        picture.Marks.AddRange(ListForwardMarks());
        picture.Bars.AddRange(
            GetEvents(TraceEventKind.Crash)
                .Select(runEvent => new Bar(GetLane(runEvent), GetX(runEvent), End, "down", Look: SceneStyle.Paused)));
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var drop = Reads.FirstOrDefault(IsDrop);
        var before = Reads.Last(runEvent => runEvent.Number < (drop ?? Reads[1]).Number);
        var lags = GetInt("lag-a") == GetInt("lag-b")
            ? $"Both replicas are {DescribeLag("lag-a")}."
            : $"Replica A is {DescribeLag("lag-a")}, and B is {DescribeLag("lag-b")}.";
        yield return CreateOpening($"A video gets a view every second. {lags}", Rule);
        yield return NarrateAt(
            before,
            $"You load the page, and {before.Cause!.Lane} shows {GetCount(before)}.",
            $"You refresh {Prose.FormatInterval(GetInt("every"))}.");
        if (drop is not null)
        {
            yield return WithVerdict(
                NarrateAt(
                    drop,
                    $"You refresh, and {drop.Cause!.Lane} shows {GetCount(drop)}.",
                    "Each replica only moves forward. The count drops when you switch to one that's further behind."));
        }

        yield return CreateEnding(
            drop is not null
                ? $"Of your {Reads.Length} reads, {Reads.Count(IsDrop)} went backward."
                : $"The count never drops in your {Reads.Length} reads.",
            InvariantHolds ? SuccessReason : "A read should never show less than an earlier one.");
    }

    private string DescribeFailure()
    {
        var count = Reads.Count(IsDrop);
        return $"The {Item} {Verb.ThirdPerson}: {count} of your {Reads.Length} reads {(count == 1 ? "is" : "are")} "
            + "older than one you've already seen.";
    }

    private string SuccessReason => Settings.Text("routing") switch
    {
        "sticky" => $"The {Item} doesn't {Verb}, as long as you never fail over to another {Node}.",
        "max-position" => $"The {Item} doesn't {Verb}, whichever {Node} you ask.",
        _ => $"The {Item} doesn't {Verb}, but only because the next {Node} isn't too far behind.",
    };

    private string Rule => Settings.Text("routing") switch
    {
        "alternate" => "Your reads alternate between them.",
        "random" => "Each read goes to a random replica.",
        "sticky" => "All your reads go to A.",
        "sticky-failover" => "Your reads go to A until it fails.",
        _ => "Each read carries the last position you've seen, and a replica that's behind forwards the read.",
    };

    private Mark CreateAnswerMark(RunEvent answer) => new(GetLane(answer), GetX(answer), "", Hue: GetHue(answer));

    private Mark CreateReadMark(RunEvent read)
    {
        SceneStyle? look = IsDrop(read) ? SceneStyle.Wrong : null;
        return new Mark(BrowserLane, GetX(read), $"{GetCount(read)}", "", look, GetHue(read.Cause!));
    }

    /// <summary>Marks forwarded reads: the replica messages that don't answer the client.</summary>
    private IEnumerable<Mark> ListForwardMarks() =>
        from lane in new[] { ReplicaALane, ReplicaBLane }
        from send in GetEvents(TraceEventKind.Send, Lanes[lane].Id)
        where Reads.All(read => read.Cause!.Number != send.Number)
        let hasRoom = send.Number > Reads[4].Number // The replica's lag is written where the first reads are.
        select new Mark(lane, GetX(send), "", hasRoom ? "forwards" : "", Hue: GetHue(send));

    private string DescribeLag(string setting) =>
        GetInt(setting) == 0 ? "up to date" : $"{Prose.FormatTime(GetInt(setting))} behind";

    private bool IsDrop(RunEvent read) => Events.ElementAtOrDefault(read.Number + 1)?.Kind == TraceEventKind.Violation;

    private static int GetHue(RunEvent answer) => answer.Lane == "B" ? 1 : 4;

    private static int GetCount(RunEvent read) => ((CountSeen)read.Data!).Count;
}
