using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Lanes;

/// <summary>
/// A narrator that draws lanes. The axis mixes time and order: each event takes some width, so simultaneous events
/// appear in sequence.
/// </summary>
internal abstract class LanesNarrator : Narrator
{
    private const double EndOfStartBars = 0.75;

    /// <summary>The lanes of the run from top to bottom, each with its name on the stage.</summary>
    protected abstract (string Id, string Name)[] Lanes { get; }

    /// <summary>The fraction of the axis that's proportional to time. The rest is divided among the events.</summary>
    protected virtual double TimeShare => 0.75;

    /// <summary>The time at the left edge, in seconds.</summary>
    protected virtual double Start => Events[0].Seconds;

    /// <summary>The last event that only sets the scene, or null if there's no such part.</summary>
    protected virtual RunEvent? LastEventOfStart => null;

    /// <summary>The room before the first event, as a fraction of the axis.</summary>
    protected virtual double Lead => 0.04;

    protected double Begin => -Lead;

    /// <summary>The room after the last event, as a fraction of the axis.</summary>
    protected virtual double Tail => 0.16;

    protected double End => 1 + Tail;

    private double[] EventWidths => field ??= [.. Events.Select(GetWidth)];

    public override double GetTime(int number) =>
        ComputePosition(Events[number].Seconds, EventWidths.Take(number + 1).Sum());

    public sealed override StageScene Draw(Situation situation)
    {
        var picture = new LanesScene([.. Lanes.Select(lane => lane.Name)]) { Begin = Begin, End = End };
        picture.Ticks.AddRange(Events.Where(runEvent => runEvent.Event.AtMicroseconds is not null)
            .Select(runEvent => new Tick(GetX(runEvent), FormatTick(runEvent.Seconds)))
            .DistinctBy(tick => tick.Text, StringComparer.Ordinal));
        Fill(picture);
        return picture;
    }

    public override StageScene? DrawStart()
    {
        if (LastEventOfStart is not { } last)
        {
            return null;
        }

        // All bars end together, so their lengths tell nothing about what follows.
        var whole = (LanesScene)Draw(Narrate(""));
        var until = GetX(last);
        var start = new LanesScene(whole.Lanes) { Begin = Begin, End = End, RoomBelow = whole.RoomBelow };
        start.Bars.AddRange(
            whole.Bars.Where(bar => bar.From <= until).Select(bar => bar with { To = EndOfStartBars, Lost = null }));
        start.Arrows.AddRange(whole.Arrows.Where(arrow => arrow.Arrives <= until));
        start.Marks.AddRange(whole.Marks.Where(mark => mark.At <= until));
        start.Ticks.AddRange(whole.Ticks.Where(tick => tick.At <= until));
        return start;
    }

    protected abstract void Fill(LanesScene picture);

    /// <summary>An event's relative width on the axis. An arrival is wide, so that its message can travel.</summary>
    protected virtual double GetWidth(RunEvent runEvent) => runEvent.Kind switch
    {
        TraceEventKind.Send => 0.3,
        TraceEventKind.Violation => 0.05,
        _ => 1,
    };

    protected virtual string FormatTick(double seconds) =>
        seconds is > 0 and < 1 ? Prose.FormatTime(seconds) : $"{Prose.FormatNumber(seconds)} s";

    /// <summary>The position of an event, or the end if it's null.</summary>
    protected double GetX(RunEvent? runEvent) => runEvent is null ? End : GetTime(runEvent.Number);

    /// <summary>The position of a time, after all events up to then.</summary>
    protected double GetX(double seconds) =>
        Math.Min(End, ComputePosition(seconds, Events.Where(runEvent => runEvent.Seconds <= seconds).Sum(GetWidth)));

    protected int GetLane(string id) => Array.FindIndex(Lanes, lane => lane.Id == id);

    protected int GetLane(RunEvent runEvent) => GetLane(runEvent.Lane);

    /// <summary>The arrow of a message that arrives, or is lost, in an event.</summary>
    protected Arrow CreateArrow(RunEvent runEvent, string text = "", SceneStyle? look = null) =>
        new(
            GetLane(runEvent.Cause!),
            GetLane(runEvent),
            GetX(runEvent.Cause),
            GetX(runEvent),
            text,
            runEvent.Kind == TraceEventKind.Drop ? SceneStyle.Lost : look);

    /// <summary>The first matching event after the given one, or null.</summary>
    protected RunEvent? FindNext(RunEvent after, Func<RunEvent, bool> fits) =>
        Events.Skip(after.Number + 1).FirstOrDefault(fits);

    /// <summary>Each value of a lane's variable, with the event that ends it.</summary>
    protected IEnumerable<(string Value, RunEvent From, RunEvent? To)> ListValues(string lane, string variable)
    {
        var writes = Events.Where(runEvent => runEvent.Lane == lane && runEvent[variable] is not null).ToArray();
        var changes =
            writes.Where((write, index) => index == 0 || write[variable] != writes[index - 1][variable]).ToArray();
        return changes.Select(
            (runEvent, index) => (runEvent[variable]!, runEvent, changes.ElementAtOrDefault(index + 1)));
    }

    /// <summary>The opening moment, before the first event.</summary>
    protected Moment CreateOpening(string happens, string why) => NarrateAt(Begin, happens, why);

    protected Moment CreateEnding(string happens, string why) => NarrateAt(End, happens, why);

    private double ComputePosition(double seconds, double widthSoFar)
    {
        var start = Start;
        var span = Events.Max(runEvent => runEvent.Seconds) - start;
        if (span <= 0)
        {
            return widthSoFar / EventWidths.Sum();
        }

        var byTime = TimeShare * (seconds - start) / span;
        var byOrder = (1 - TimeShare) * widthSoFar / EventWidths.Sum();
        return byTime + byOrder;
    }
}
