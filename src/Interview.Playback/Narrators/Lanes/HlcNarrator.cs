using System.Globalization;
using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>Draws each event as its server's wall clock and its timestamp. A cause is left of its effects.</summary>
internal sealed class HlcNarrator : Narrator
{
    private const double Begin = 0.5;

    /// <summary>How far each lane is shifted against the one above, so that no two events seem simultaneous.</summary>
    private const double Stagger = 0.2;

    private List<string> Servers => field ??= [.. Run.Trace.Lanes.Select(lane => lane.Id)];

    private double End => Stamped.Max(GetPosition) + 0.5;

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
            Hint = isHybrid
                ? "A timestamp is (latest time seen, counter). Switch to “Wall clock” to compare."
                : "",
            SuggestedSetting = isHybrid ? "stamp" : null,
        };
    }

    public override StageScene Draw(Situation situation)
    {
        var picture = new LanesScene([.. Servers.Select(id => $"Server {id}")]) { Begin = Begin, End = End };
        picture.Ticks.Add(new Tick((Begin + End) / 2, "Dials are wall clocks. Labels are timestamps."));
        picture.Marks.AddRange(Stamped.Select(CreateClock));
        picture.Arrows.AddRange(GetEvents(TraceEventKind.Receive).Select(CreateMessageArrow));
        return picture;
    }

    public override double GetTime(int number) =>
        Stamped.Where(runEvent => runEvent.Number <= number).Select(GetPosition).DefaultIfEmpty(Begin).Max();

    protected override IEnumerable<Moment> BuildMoments()
    {
        var receipts = GetEvents(TraceEventKind.Receive);
        var firstOutOfOrder = receipts.FirstOrDefault(IsOutOfOrder);
        yield return NarrateAt(
            Begin,
            $"{Servers.Count} servers log what happens.",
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

    private Mark CreateClock(RunEvent runEvent)
    {
        var isMisordered = runEvent.Kind == TraceEventKind.Receive && IsOutOfOrder(runEvent);
        var lane = Servers.IndexOf(runEvent.Lane);
        return new Mark(lane, GetPosition(runEvent), GetStamp(runEvent), runEvent["pt"]!, Hue: GetHue(runEvent))
        {
            Look = isMisordered ? SceneStyle.Wrong : null,
            Dial = runEvent.GetNumber("pt") / Stamped.Max(other => other.GetNumber("pt")) * 0.8,
        };
    }

    private Arrow CreateMessageArrow(RunEvent receipt)
    {
        var sent = receipt.Cause!;
        var label = $"sent at {GetStamp(sent)}|{GetStamp(sent)}";
        return new Arrow(
            Servers.IndexOf(sent.Lane), Servers.IndexOf(receipt.Lane), GetPosition(sent), GetPosition(receipt), label)
        {
            Look = IsOutOfOrder(receipt) ? SceneStyle.Wrong : null,
            Hue = GetHue(sent),
        };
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
            return NarrateAt(End, "Sort the logs by timestamp, and every cause comes before its effect.", why);
        }

        return NarrateAt(
            End,
            "Sort the logs by timestamp, and an effect can come before its cause.",
            $"That's the case for {Prose.FormatCount(GetFact("misplaced"), "pair")} of events, "
                + "and the logs don't say which clock is wrong.");
    }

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

    private double GetPosition(RunEvent runEvent) => GetDepth(runEvent) + (Stagger * Servers.IndexOf(runEvent.Lane));

    /// <summary>The length of the longest chain of events that ends with this one.</summary>
    private int GetDepth(RunEvent? runEvent)
    {
        if (runEvent is null)
        {
            return 0;
        }

        var previous = Stamped.LastOrDefault(other => other.Lane == runEvent.Lane && other.Number < runEvent.Number);
        return 1 + Math.Max(GetDepth(previous), GetDepth(runEvent.Cause));
    }

    private bool IsOutOfOrder(RunEvent receipt) => GetSortKey(receipt).CompareTo(GetSortKey(receipt.Cause!)) <= 0;

    /// <summary>A server has the color of its clock's control.</summary>
    private static int GetHue(RunEvent runEvent) => runEvent.Lane switch { "A" => 1, "B" => 2, _ => 4 };
}
