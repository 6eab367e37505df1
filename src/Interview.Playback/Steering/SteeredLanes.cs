using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Simulation.Traces;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Steering;

/// <summary>Draws a steered run as lanes: its messages, faults, and violations. A narrator adds the values.</summary>
internal sealed class SteeredLanes
{
    private const int MinSteps = 4;

    /// <summary>The part of a step's width that its events take. The rest shows the state that they leave.</summary>
    private const double EventShare = 0.7;

    /// <summary>Leaves room after the last step for the messages in flight.</summary>
    private const double WidthFactor = 1.35;

    private readonly SteeredRun _run;
    private readonly List<string> _laneIds;

    /// <summary>Draws everything but the values.</summary>
    /// <param name="lanes">The lanes from top to bottom. The run's other lanes follow them.</param>
    /// <param name="getLabel">The label of a message, given the event that sent it.</param>
    public SteeredLanes(SteeredRun run, IEnumerable<(string Id, string Name)> lanes, Func<RunEvent, string> getLabel)
    {
        var runLanes = run.Raw.Lanes.Select(lane => (lane.Id, Name: run.Names.GetNodeName(lane.Id)));
        var allLanes = lanes.UnionBy(runLanes, lane => lane.Id, StringComparer.Ordinal).ToList();
        _run = run;
        _laneIds = [.. allLanes.Select(lane => lane.Id)];
        Events = RunEvent.CreateAll(run.Raw);
        Picture = new LanesScene([.. allLanes.Select(lane => lane.Name)])
        {
            Begin = -1,
            End = WidthFactor * Math.Max(MinSteps, run.Length),
        };
        Picture.Ticks.AddRange(
            Enumerable.Range(1, run.Length).Select(step => new Tick(step - 0.5, step == 1 ? "step 1" : $"{step}")));
        AddMessages(getLabel);
        AddOutages(TraceEventKind.Crash, TraceEventKind.Restart, "down");
        AddOutages(TraceEventKind.Pause, TraceEventKind.Resume, "paused");
        AddNotes(TraceEventKind.Partition, "link cut");
        AddNotes(TraceEventKind.Heal, "healed");
    }

    public LanesScene Picture { get; }

    public IReadOnlyList<RunEvent> Events { get; }

    /// <summary>The position of an event within its step, or the end if it's null.</summary>
    public double GetX(RunEvent? runEvent)
    {
        if (runEvent is null)
        {
            return Picture.End;
        }

        var step = GetStep(runEvent);
        var first = step == 0 ? 0 : _run.Ends[step - 1];
        return step - 1 + (EventShare * (runEvent.Number - first + 0.5) / (_run.Ends[step] - first));
    }

    /// <summary>Adds a filled bar for each value of a variable, labeled with that value.</summary>
    /// <param name="style">Adjusts a bar, given the event that starts it, or returns null to omit it.</param>
    public void AddValues(string variable, Func<Bar, RunEvent, Bar?> style)
    {
        var bars =
            from change in Events
            where change[variable] is not (null or "none" or "nothing")
            let end = GetX(FindNextInLane(change, next => next[variable] is not null))
            select style(
                new Bar(GetLane(change), GetX(change), end, change[variable]!, Look: SceneStyle.Filled), change);

        // Outages are drawn on top.
        Picture.Bars.InsertRange(0, bars.OfType<Bar>());
    }

    /// <summary>Adds a named mark for each event that matches.</summary>
    public void AddMarks(Func<RunEvent, bool> matches, string name, SceneStyle? look = null) =>
        Picture.Marks.AddRange(Events.Where(matches)
            .Select(runEvent => new Mark(GetLane(runEvent), GetX(runEvent), name, Look: look)));

    /// <summary>Outlines the step in which an invariant first breaks.</summary>
    public void AddViolation(string label)
    {
        if (Events.FirstOrDefault(runEvent => runEvent.Kind == TraceEventKind.Violation) is { } violation)
        {
            var lane = GetLane(violation);
            var step = GetStep(violation);
            Picture.Zones.Add(new Zone(lane, lane, step - 1, step, label) { Known = GetX(violation) });
        }
    }

    public int GetLane(RunEvent runEvent) => _laneIds.IndexOf(runEvent.Lane);

    private int GetStep(RunEvent runEvent) => _run.Ends.Count(end => end <= runEvent.Number);

    private RunEvent? FindNextInLane(RunEvent after, Func<RunEvent, bool> matches) =>
        Events.Skip(after.Number + 1).FirstOrDefault(next => next.Lane == after.Lane && matches(next));

    /// <summary>A message that waits for a later step only gets its arrow once its fate is known.</summary>
    private void AddMessages(Func<RunEvent, string> getLabel) => Picture.Arrows.AddRange(
        from arrival in Events
        let sent = arrival.Cause
        where sent is { Kind: TraceEventKind.Send } && sent.Lane != arrival.Lane
        select new Arrow(GetLane(sent), GetLane(arrival), GetX(sent), GetX(arrival), getLabel(sent))
        {
            Look = arrival.Kind == TraceEventKind.Drop ? SceneStyle.Lost : null,
            Known = GetStep(sent) < GetStep(arrival) ? GetX(arrival) : null,
        });

    private void AddOutages(TraceEventKind startKind, TraceEventKind endKind, string label) => Picture.Bars.AddRange(
        from start in Events
        where start.Kind == startKind
        let end = FindNextInLane(start, next => next.Kind == endKind)
        select new Bar(GetLane(start), GetX(start), GetX(end), label, Look: SceneStyle.Paused));

    private void AddNotes(TraceEventKind kind, string label) => Picture.Marks.AddRange(
        from runEvent in Events
        where runEvent.Kind == kind
        select new Mark(GetLane(runEvent), GetX(runEvent), "", label, SceneStyle.Faint));
}
