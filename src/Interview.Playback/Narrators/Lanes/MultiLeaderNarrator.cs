using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.MultiLeader;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class MultiLeaderNarrator : LanesNarrator
{
    protected override (string Id, string Name)[] Lanes =>
        [("C1", "Client A"), ("west", RegionA.Label), ("east", RegionB.Label), ("C2", "Client B")];

    protected override double TimeShare => 0.55;

    /// <summary>On a phone, the lanes' names are where the first write would be.</summary>
    protected override double Lead => 0.2;

    /// <summary>The last event starts a bar, whose label is the outcome.</summary>
    protected override double Tail => 0.3;

    protected override RunEvent LastEventOfStart => GetEvents(TraceEventKind.Receive, "C2")[0];

    public override IReadOnlyList<Slot> Slots => [RegionA, RegionB, ValueA, ValueB];

    private Slot RegionA => GetSlot("region-a", "West");

    private Slot RegionB => GetSlot("region-b", "East");

    private Slot ValueA => GetSlot("value-a", "eggs");

    private Slot ValueB => GetSlot("value-b", "milk");

    public override ScenarioResult Summarize()
    {
        var lost = Prose.FormatPercent(GetFact("lost-share"));
        var conflicts = Prose.FormatPercent(GetFact("conflict-share"));
        var delay = $"[delay|{GetInt("delay")} ms]";
        var load = $"At [rate|{Settings.Text("rate")}/s] and {delay}";
        var wait = GetFact("wait") > 0 ? $"{GetFact("wait")} ms" : "None";
        var (sentence, formula) = Settings.Text("policy") switch
        {
            "lww" => (
                $"Both regions said \"saved\", and \"{ValueA}\" is lost.",
                $"Both wrote one key, and the later write wins. {load}, {lost} are lost"),
            "last-arrival" => (
                "The writes cross and overwrite each other, so the regions disagree.",
                $"Each arrives after {delay}, and is applied without a comparison"),
            "merge" => (
                $"Both regions keep \"{ValueA}\" and \"{ValueB}\", and you have to merge them.",
                $"No write is lost. {load}, {conflicts} conflict"),
            _ => ($"No writes conflict, but those from {RegionB} wait {wait}.", $"Round trip: 2 × {delay} = {wait}"),
        };
        return new(
            GetOutcome(),
            sentence,
            formula,
            new KeyFigure("Writes in conflict", conflicts),
            new KeyFigure("Writes lost", lost),
            new KeyFigure("Cross-region wait", wait));
    }

    public override StageScene DrawSteered(SteeredRun run, Situation steps)
    {
        var lanes = new SteeredLanes(run, Lanes, GetCopyLabel);
        lanes.AddValues("value", (bar, _) => bar with { Hue = GetHue(bar.Text) });
        lanes.AddMarks(runEvent => runEvent.Data is MultiLeaderEvent.Saved, "saved");
        lanes.AddViolation("a saved write is lost");
        return lanes.Picture;
    }

    protected override void Fill(LanesScene picture)
    {
        picture.RoomBelow = GetLane("west");
        foreach (var (value, from, to) in ListValues("west", "value").Concat(ListValues("east", "value")))
        {
            picture.Bars.Add(new Bar(
                GetLane(from),
                GetX(from),
                GetX(to),
                GetValueLabel(value),
                GetHue(value),
                SceneStyle.Filled)
            {
                Lost = to is not null && !InvariantHolds ? GetX(to) : null,
            });
        }

        foreach (var runEvent in GetEvents(TraceEventKind.Receive))
        {
            var isCopy = !IsAtClient(runEvent) && !IsAtClient(runEvent.Cause!);
            picture.Arrows.Add(isCopy ? CreateCopyArrow(runEvent) : CreateArrow(runEvent));
            if (IsAtClient(runEvent))
            {
                picture.Marks.Add(new Mark(GetLane(runEvent), GetX(runEvent), "saved"));
            }
            else if (runEvent.Data is MultiLeaderEvent.Discarded)
            {
                picture.Marks.Add(
                    new Mark(GetLane(runEvent), GetX(runEvent), "", "older, so dropped", SceneStyle.Wrong));
            }
        }
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var second = GetEvents(TraceEventKind.Receive, "east")[0];
        var delay = $"{GetInt("delay")} ms";
        yield return NarrateAt(
            GetEvents(TraceEventKind.Receive, "C1")[0],
            "Client A writes \"eggs\" in the west, and sees \"saved\".",
            $"A message takes {delay} to reach the east.");
        yield return NarrateAt(
            second,
            $"{Prose.FormatTime(second.Seconds)} later, client B writes \"milk\" in the east.",
            HasSetting("policy", "home-region")
                ? "The west is the key's home, so the east forwards the write."
                : "Neither region knows about the other's write yet.");
        yield return Settings.Text("policy") switch
        {
            "lww" => CreateEnding(
                "The later timestamp wins, and A's saved write is gone.",
                $"At {Prose.FormatCount(GetDouble("rate"), "write")} a second in each region, that happens to "
                + $"{Prose.FormatPercent(Math.Round(GetFact("lost-share"), 4))} of them. No client gets an error."),
            "last-arrival" => CreateEnding(
                "Each write overwrites the other: the west has milk, and the east has eggs.",
                "Nothing is left to send, so the regions disagree until the next write."),
            "merge" => CreateEnding(
                "Both regions keep eggs and milk.",
                $"Nothing is lost, but {Prose.FormatPercent(Math.Round(GetFact("conflict-share"), 4))} of the writes "
                + "conflict, and your code has to merge them."),
            _ => CreateEnding(
                "B's write is saved, and B knows that it replaced \"eggs\".",
                $"There's no conflict, but every write from the east waits {GetFact("wait")} ms."),
        };
    }

    private Arrow CreateCopyArrow(RunEvent arrival) => CreateArrow(arrival, GetCopyLabel(arrival.Cause!)) with
    {
        Hue = GetHue(arrival.Cause!.Data is MultiLeaderEvent.CopyOfEggs ? "eggs" : "milk"),
    };

    private string GetValueLabel(string value) => value switch
    {
        "eggs" => ValueA.Text,
        "milk" => ValueB.Text,
        _ => $"{ValueA}, {ValueB}|both",
    };

    private string GetCopyLabel(RunEvent sent) => sent.Data switch
    {
        MultiLeaderEvent.CopyOfEggs => ValueA.Text,
        MultiLeaderEvent.CopyOfMilk => ValueB.Text,
        MultiLeaderEvent.Order => "ok",
        _ => "",
    };

    private static bool IsAtClient(RunEvent runEvent) => runEvent.Lane[0] == 'C';

    private static int GetHue(string value) => value switch { "eggs" => 5, "milk" => 4, _ => 3 };
}
