using System.Globalization;
using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Narrates hybrid logical clocks. Events appear in real-time order, positioned by timestamp.</summary>
internal sealed class HlcNarrator : LanesNarrator
{
    protected override (string Id, string Name)[] Lanes =>
        [.. Run.Trace.Lanes.Select(lane => (lane.Id, $"Server {lane.Id}"))];

    private IEnumerable<RunEvent> Stamped => Events.Where(runEvent => runEvent["pt"] is not null);

    public override ScenarioResult Summarize()
    {
        var receipts = GetEvents(TraceEventKind.Receive);
        var receipt = receipts.FirstOrDefault(IsOutOfOrder) ?? receipts[0];
        var sent = receipt.Cause!;
        var isHybrid = HasSetting("stamp", "hybrid");
        var (sentence, comparison) = GetSortKey(sent).CompareTo(GetSortKey(receipt)) switch
        {
            > 0 => ("The logs say that a message arrived before it was sent.", ">"),
            0 => ("The logs say that a message arrived the instant it was sent.", "="),
            _ when isHybrid => ("Hybrid timestamps put each cause before its effect.", "<"),
            _ => ("Causes come before effects, but only because no receiver's clock is too far behind.", "<"),
        };
        return new(
            JudgeDesign(isSafe: isHybrid),
            sentence,
            $"[{GetHue(sent)}|Sent at {GetStamp(sent)}] {comparison} "
                + $"[{GetHue(receipt)}|received at {GetStamp(receipt)}]",
            new KeyFigure("Misordered messages", $"{receipts.Count(IsOutOfOrder)} of {receipts.Length}"),
            new KeyFigure("Receiver behind by", Prose.FormatCount(GetFact("skew"), "tick")),
            isHybrid ? CreateFigure("Largest counter", "count") : CreateFigure("Misordered events", "misplaced"))
        {
            Hint = HasSetting("script", "even-clocks")
                ? "The clocks start in sync. The sliders move them forward."
                : "A's clock starts ahead of B's. The sliders move them forward from there.",
        };
    }

    protected override void Fill(LanesScene picture)
    {
        picture.IsSorted = true;
        picture.Ticks.Add(new Tick(End / 2, "sorted by timestamp →"));
        picture.Marks.AddRange(Stamped.Select(CreateStampMark));
        var receipts = GetEvents(TraceEventKind.Receive);
        picture.Arrows.AddRange(receipts.Select(CreateMessageArrow));
        if (receipts.FirstOrDefault(IsOutOfOrder) is { } receipt)
        {
            var sent = receipt.Cause!;
            var lane = GetLane(receipt);
            var ticks = Prose.FormatCount(GetSortKey(sent).Time - GetSortKey(receipt).Time, "tick");
            var text = $"{ticks} behind {sent.Lane}";
            picture.Zones.Add(
                new Zone(lane, lane, GetStampPosition(receipt), GetStampPosition(sent), text) { Known = End });
        }
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        var receipts = GetEvents(TraceEventKind.Receive);
        var firstOutOfOrder = receipts.FirstOrDefault(IsOutOfOrder);
        yield return CreateOpening(
            $"{Lanes.Length} servers log what happens.",
            HasSetting("stamp", "hybrid")
                ? "Each timestamp has a time and a counter, and is always higher than any the server has received."
                : "Each stamps events with its own wall clock.");
        foreach (var runEvent in receipts)
        {
            var moment = NarrateAt(
                runEvent,
                $"{runEvent.Cause!.Lane} sends a message stamped {GetStamp(runEvent.Cause)}, "
                    + $"and {runEvent.Lane} logs its arrival at {GetStamp(runEvent)}.",
                ExplainReceipt(runEvent));
            yield return runEvent == firstOutOfOrder ? WithVerdict(moment) : moment;
        }

        yield return NarrateEnding();
    }

    private Mark CreateStampMark(RunEvent runEvent) => new(
        GetLane(runEvent), GetStampPosition(runEvent), GetStamp(runEvent), GetVerb(runEvent), Hue: GetHue(runEvent))
    {
        Known = GetX(runEvent),
    };

    private Arrow CreateMessageArrow(RunEvent receipt)
    {
        var sent = receipt.Cause!;
        var arrow = new Arrow(GetLane(sent), GetLane(receipt), GetStampPosition(sent), GetStampPosition(receipt))
        {
            Known = GetX(receipt),
        };
        if (IsOutOfOrder(receipt))
        {
            return arrow with { Text = "out of order", Look = SceneStyle.Wrong };
        }

        return arrow;
    }

    private string ExplainReceipt(RunEvent receipt)
    {
        if (!IsOutOfOrder(receipt))
        {
            return $"{receipt.Lane}'s wall clock shows {receipt["pt"]}.";
        }

        var arrival = GetStamp(receipt) == GetStamp(receipt.Cause!) ? "the instant it was sent" : "before it was sent";
        return $"{receipt.Lane}'s clock is behind, so the message seems to arrive {arrival}.";
    }

    private Moment NarrateEnding()
    {
        if (InvariantHolds)
        {
            var why = HasSetting("stamp", "hybrid")
                ? "That holds no matter how far apart the clocks are."
                : "That only holds because no receiver's clock is too far behind.";
            return CreateEnding("Sort the logs by timestamp, and every cause comes before its effect.", why);
        }

        return CreateEnding(
            "Sort the logs by timestamp, and an effect can come before its cause.",
            $"That's the case for {Prose.FormatCount(GetFact("misplaced"), "pair")} of events, "
                + "and the logs don't say which clock is wrong.");
    }

    private static string GetVerb(RunEvent runEvent) =>
        runEvent.Kind switch { TraceEventKind.Send => "sent", TraceEventKind.Receive => "received", _ => "" };

    /// <summary>In the trace, "(l,c)" is the hybrid timestamp, and "pt" is the physical time.</summary>
    private string GetStamp(RunEvent runEvent) => runEvent[HasSetting("stamp", "hybrid") ? "(l,c)" : "pt"]!;

    private (int Time, int Count) GetSortKey(RunEvent runEvent)
    {
        var parts = GetStamp(runEvent)
            .Trim('(', ')')
            .Split(',')
            .Select(part => int.Parse(part, CultureInfo.InvariantCulture))
            .ToArray();
        return (parts[0], parts.ElementAtOrDefault(1));
    }

    private double GetStampPosition(RunEvent runEvent)
    {
        var keys = Stamped.Select(GetSortKey).Distinct().Order().ToList();
        return End * (keys.IndexOf(GetSortKey(runEvent)) + 0.4) / keys.Count;
    }

    private bool IsOutOfOrder(RunEvent receipt) => GetStampPosition(receipt) <= GetStampPosition(receipt.Cause!);

    /// <summary>A server has the color of its clock's control.</summary>
    private static int GetHue(RunEvent runEvent) => runEvent.Lane switch { "A" => 1, "B" => 2, _ => 4 };
}
