using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.EventTime;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

internal sealed class EventTimeNarrator : Narrator
{
    private const double PlaysPerMinute = 600;
    private const int TrainLane = 1;

    public override IReadOnlyList<Slot> Slots => [Item, Store];

    private EventTimeModel Model => field ??= new(Settings);

    /// <summary>The first two minutes, and any others until the train is back.</summary>
    private PlayedMinute[] Minutes =>
        [.. Model.Minutes.Where((minute, index) => index < 2 || minute.Start <= Model.Exit)];

    /// <summary>The end of the axis, in seconds. It leaves room for the last result.</summary>
    private double End => 1.4 * Model.FirstResultAt(Minutes[^1]);

    private Slot Item => GetSlot("item", "play");

    private Slot Store => GetSlot("store", "chart");

    public override ScenarioResult Summarize()
    {
        var addsCorrections = HasSetting("sink", "add") && GetInt("lateness") > 0;
        var isSafe = !Model.CountsByArrival && !addsCorrections;
        return new(
            JudgeDesign(isSafe),
            Model switch
            {
                { Holds: true, Corrections: > 0 } =>
                    $"The {Store} starts out too low, and late {Item.Plural} correct it.",
                { Holds: true } when !isSafe => $"The counts are right, but only because no {Item} is late.",
                { Holds: true } => $"Every {Item} is counted in the minute it happened.",
                { Dropped: > 0 } =>
                    $"{Prose.FormatNumber(Model.Dropped)} {Item.Plural} arrive too late, and are dropped.",
                { Misplaced: > 0 } => $"{Item.FormatCount(Model.Misplaced)} are counted in the wrong minute.",
                _ => $"The {Store} adds up corrected totals, so it counts {Item.Plural} repeatedly.",
            },
            DescribeCause(),
            new KeyFigure($"{Store.Label} for 12:00", $"{Prose.FormatNumber(GetFact("shown"))} of {PlaysPerMinute}"),
            CreateFigure("Time to first result", "delay"),
            CreateFigure("Time to final result", "settled"))
        {
            Hint = Model.DelaySeconds > 0 ? "Purple: the minute is over, and waits for the watermark." : "",
        };
    }

    public override StageScene Draw(Situation situation)
    {
        var lanes = Minutes.Select(minute => $"{minute.Clock} count").ToList();
        lanes.Insert(TrainLane, "Train");
        var picture = new LanesScene(lanes) { End = End };
        picture.Ticks.AddRange(Model.Minutes.Select(minute => new Tick(minute.Start, minute.Clock)));
        picture.Bars.Add(new Bar(TrainLane, 0, EventTimeModel.Entry, "online", Look: SceneStyle.Faint));
        picture.Bars.Add(new Bar(TrainLane, Model.Exit, End, "online", Look: SceneStyle.Faint));
        picture.Bars.AddRange(Minutes.SelectMany(CreateWindowBars));
        if (Minutes[0].Delayed > 0)
        {
            var label = $"offline: {Item.Plural} pile up|offline";
            picture.Bars.Add(new Bar(TrainLane, EventTimeModel.Entry, Model.Exit, label, Look: SceneStyle.Believed));
            picture.Arrows.Add(CreateLateArrow());
        }

        return picture;
    }

    private static string FormatTick(int seconds) => $"12:{seconds / 60:00}:{seconds % 60:00}";

    /// <summary>The lane of the minute that contains a time. The train's lane follows the first minute's.</summary>
    private static int GetLane(int seconds) =>
        seconds < EventTimeModel.Minute ? 0 : (seconds / EventTimeModel.Minute) + 1;

    private Arrow CreateLateArrow()
    {
        var plays = Item.FormatCount(Minutes[0].Delayed);
        var arrow = new Arrow(TrainLane, 0, Model.Exit, Model.Exit, $"{plays}, in time") { Hue = 0 };
        return Minutes[0].Fate switch
        {
            PlayFate.Misplaced =>
                arrow with { To = GetLane(Model.Exit), Text = $"{plays} from 12:00", Look = SceneStyle.Wrong },
            PlayFate.Dropped => arrow with { Text = $"{plays}, too late: dropped", Look = SceneStyle.Wrong },
            PlayFate.Corrections => arrow with { Text = $"{plays}, each sends a new total" },
            _ => arrow,
        };
    }

    private IEnumerable<Bar> CreateWindowBars(PlayedMinute minute)
    {
        var lane = GetLane(minute.Start);
        var settled = Model.FirstResultAt(minute);
        var rule = Model.CountsByArrival ? "counts whatever arrives|by arrival" : "counts by timestamp|by timestamp";
        yield return new Bar(lane, minute.Start, minute.End, $"{rule}|open");
        if (settled > minute.End)
        {
            yield return new Bar(lane, minute.End, settled, "waits", Hue: 1);
        }

        if (minute.Fate == PlayFate.Corrections)
        {
            yield return new Bar(lane, settled, Model.Exit, $"{Model.FirstResult(minute)}", Hue: 2);
            settled = Model.Exit;
        }

        var count = Prose.FormatNumber(Model.GetFinalCount(minute));
        var error = $"{count}, not {PlaysPerMinute}";
        yield return Model.GetFinalCount(minute) == PlaysPerMinute
            ? new Bar(lane, settled, End, $"{Store} shows {count}|{count}", Look: SceneStyle.Right)
            : new Bar(lane, settled, End, $"{Store} shows {error}|{error}|{count}", Look: SceneStyle.Wrong);
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            Events[1], "Your song gets 600 plays a minute, half of them on a train.", DescribeRule());
        if (GetInt("tunnel") > 0)
        {
            yield return NarrateAt(
                Model.Exit,
                $"The train is in a tunnel until {FormatTick(Model.Exit)}. Then its phones report in one burst.",
                $"Each {Item} has a timestamp that says when it happened.");
        }

        yield return NarrateAt(
            End,
            $"In the end, the {Store} shows {Prose.FormatNumber(GetFact("shown"))} for 12:00.",
            ExplainEnding());
    }

    private string ExplainEnding()
    {
        if (!InvariantHolds)
        {
            return Verdict.Reason;
        }

        var text = $"Every {Item} is counted in the right minute.";
        if (GetFact("settled") > 0)
        {
            text += $" The last result comes {Prose.FormatTime(GetFact("settled"))} late.";
        }

        return text;
    }

    private string DescribeRule()
    {
        if (HasSetting("count-by", "arrival"))
        {
            return $"The job counts each {Item} by when it arrives.";
        }

        var waits = GetInt("wait") == 0 ? "doesn't wait" : $"waits {Prose.FormatTime(GetInt("wait"))}";
        return $"The job counts each {Item} by when it happened, and {waits} for stragglers.";
    }

    private string DescribeCause()
    {
        var lateness = Model.Exit - EventTimeModel.Minute;
        if (lateness < 0)
        {
            return $"The {Item.Plural} from 12:00 all arrive within that minute";
        }

        if (Model.CountsByArrival)
        {
            return $"Some {Item.Plural} from 12:00 [count-by|arrive] at [tunnel|{FormatTick(Model.Exit)}]";
        }

        var sign = Model.Dropped > 0 ? ">" : "≤";
        return $"[tunnel|{lateness} s late] {sign} [wait|{GetInt("wait")} s watermark] + "
            + $"[lateness|{GetInt("lateness")} s lateness]";
    }
}
