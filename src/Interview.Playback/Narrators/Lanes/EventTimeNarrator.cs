using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.EventTime;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class EventTimeNarrator : LanesNarrator
{
    private const double PlaysPerMinute = 600;

    public override IReadOnlyList<Slot> Slots => [Item, Store];

    protected override (string Id, string Name)[] Lanes =>
        [("Street", "Street"), ("Train", "Train"), ("Job", "Job"), ("Chart", Store.Label)];

    protected override double TimeShare => 0.5;

    protected override double Start => 0;

    private RunEvent? TunnelEntry => GetEvents(TraceEventKind.Partition).FirstOrDefault();

    /// <summary>The job receives what the phones buffered in the tunnel.</summary>
    private RunEvent? LateArrival =>
        GetEvents(TraceEventKind.Heal) is [var exit]
            ? FindNext(exit, runEvent => runEvent.Cause?.Lane == "Train")
            : null;

    private Slot Item => GetSlot("item", "play");

    private Slot Store => GetSlot("store", "chart");

    public override ScenarioResult Summarize()
    {
        var model = new EventTimeModel(Settings);
        return new(
            GetOutcome(),
            model switch
            {
                { Holds: true, Corrections: > 0 } =>
                    $"The {Store} starts out too low, and late {Item.Plural} correct it.",
                { Holds: true } => $"Every {Item} is counted in the minute it happened.",
                { Dropped: > 0 } =>
                    $"{Prose.FormatNumber(model.Dropped)} {Item.Plural} arrive too late, and are dropped.",
                { Misplaced: > 0 } => $"{Item.FormatCount(model.Misplaced)} are counted in the wrong minute.",
                _ => $"The {Store} adds up corrected totals, so it counts {Item.Plural} repeatedly.",
            },
            DescribeCause(model),
            new KeyFigure($"{Store.Label} for 12:00", $"{Prose.FormatNumber(GetFact("shown"))} of {PlaysPerMinute}"),
            CreateFigure("Time to first result", "delay"),
            CreateFigure("Time to final result", "settled"));
    }

    protected override string FormatTick(double seconds) => $"12:{(int)seconds / 60:00}:{(int)seconds % 60:00}";

    protected override void Fill(LanesScene picture)
    {
        picture.Bars.Add(new Bar(2, Begin, GetX(60), "minute 12:00|12:00"));
        picture.Bars.Add(new Bar(2, GetX(60), GetX(120), "minute 12:01|12:01", Hue: 1));
        picture.Arrows.AddRange(
            GetEvents(TraceEventKind.Receive, "Job")
                .Where(runEvent => runEvent != LateArrival)
                .Select(runEvent => CreateArrow(runEvent)));
        if (TunnelEntry is not null && LateArrival is not null)
        {
            var happened = (GetX(TunnelEntry) + GetX(Math.Min(60, LateArrival.Seconds))) / 2;
            var playsLabel = $"{Prose.FormatNumber(LateArrival.Cause!.Numbers[0])} {Item.Plural}";
            var arrow = CreateArrow(LateArrival, playsLabel) with { Leaves = happened };
            picture.Bars.Add(new Bar(
                1, GetX(TunnelEntry), GetX(LateArrival.Cause), "in the tunnel|tunnel", Hue: 3, SceneStyle.Paused));
            picture.Arrows.Add(arrow with { Known = GetX(LateArrival) });
            if (!IsKept)
            {
                picture.Arrows.Add(arrow with { Look = SceneStyle.Wrong, Known = End });
            }
        }

        foreach (var (minute, hue) in new[] { ("12:00", 0), ("12:01", 1) })
        {
            var results = ListValues("Chart", minute).ToArray();
            picture.Marks.AddRange(
                results.Select(result => new Mark(3, GetX(result.From), result.Value, minute, Hue: hue)));
            if (results is [.., var (value, from, _)])
            {
                var isRight = from.GetNumber(minute) == PlaysPerMinute;
                picture.Marks.Add(
                    new Mark(
                        3,
                        GetX(from),
                        isRight ? value : $"{value}/600",
                        Look: isRight ? SceneStyle.Right : SceneStyle.Wrong)
                    { Known = End });
            }
        }
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(Events[1], "Your song gets 600 plays a minute, half of them on a train.", Rule);
        if (TunnelEntry is not null && LateArrival is not null)
        {
            yield return NarrateAt(
                TunnelEntry,
                $"At {FormatTick(TunnelEntry.Seconds)}, "
                    + $"the train enters a tunnel for {Prose.FormatTime(GetInt("tunnel"))}.",
                $"People keep listening, and their phones buffer the {Item.Plural}.");
            yield return NarrateAt(
                LateArrival.Cause!,
                $"At {FormatTick(LateArrival.Seconds)}, the train comes out, "
                + $"and the phones report {Item.FormatCount(LateArrival.Cause!.Numbers[0])} in one burst.",
                $"Each {Item} has a timestamp that says when it happened.");
        }

        yield return CreateEnding(
            $"In the end, the {Store} shows {Prose.FormatNumber(GetFact("shown"))} for 12:00.",
            IsKept
                ? $"Every {Item} is counted in the right minute."
                    + (GetFact("settled") > 0
                        ? $" The last result comes {Prose.FormatTime(GetFact("settled"))} late."
                        : "")
                : Verdict.Reason);
    }

    private string Rule => HasSetting("count-by", "arrival")
        ? $"The job counts each {Item} by when it arrives."
        : $"The job counts each {Item} by when it happened, "
            + $"and {(GetInt("wait") == 0 ? "doesn't wait" : $"waits {Prose.FormatTime(GetInt("wait"))}")} "
            + "for stragglers.";

    private string DescribeCause(EventTimeModel model)
    {
        var lateness = model.Exit - EventTimeModel.Minute;
        if (lateness < 0)
        {
            return $"The {Item.Plural} from 12:00 all arrive within that minute";
        }

        return model.CountsByArrival
            ? $"Some {Item.Plural} from 12:00 [count-by|arrive] at [tunnel|{FormatTick(model.Exit)}]"
            : $"[tunnel|{lateness} s late] {(model.Dropped > 0 ? ">" : "≤")} [wait|{GetInt("wait")} s watermark] + "
                + $"[lateness|{GetInt("lateness")} s lateness]";
    }
}
