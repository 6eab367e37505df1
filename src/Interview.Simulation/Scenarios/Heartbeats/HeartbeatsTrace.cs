using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Heartbeats;

/// <summary>
/// Builds the trace of a detector watching a live node on a lossy link, a paused node, and a dead node.
/// </summary>
internal sealed class HeartbeatsTrace
{
    private const int Watcher = 0;
    private const int Live = 1;
    private const int Paused = 2;
    private const int Dead = 3;
    private const int LossesShown = 10;

    private readonly HeartbeatsModel _model;
    private readonly TraceBuilder _trace = new(
    [
        new Lane("watcher", "failure detector"), new Lane("live", "node"), new Lane("paused", "node"),
        new Lane("dead", "node"),
    ]);

    private readonly List<(double Seconds, Action AddEvents)> _scheduled = [];

    private HeartbeatsTrace(HeartbeatsModel model)
    {
        _model = model;
    }

    public static Trace Build(HeartbeatsModel model)
    {
        var run = new HeartbeatsTrace(model);
        run._trace.AtMicroseconds = 0;
        foreach (var node in (int[])[Live, Paused, Dead])
        {
            run.Heartbeat(node);
        }

        run._trace.Add(Dead, TraceEventKind.Crash, "Node C crashes right after its heartbeat.");
        run.PlanPause();
        run.PlanLosses();
        run.Plan(model.Detection, run.FindDead);

        // OrderBy is stable, so simultaneous events keep the order in which they were scheduled.
        foreach (var (seconds, addEvents) in run._scheduled.OrderBy(item => item.Seconds))
        {
            run._trace.AtMicroseconds = (long)Math.Round(seconds * 1_000_000);
            addEvents();
        }

        return run._trace.Build();
    }

    private void PlanPause()
    {
        if (_model.Pause == 0)
        {
            return;
        }

        Plan(0, () => _trace.Add(
            Paused, TraceEventKind.Pause, $"Node B stops for {HeartbeatsModel.Text(_model.Pause)} s without "
                + "knowing it."));
        if (_model.SuspectsPause)
        {
            Plan(_model.Detection, () => Suspect(Paused, "it was only paused"));
        }

        Plan(_model.Pause, () =>
        {
            _trace.Add(Paused, TraceEventKind.Resume, "Node B resumes as if nothing had happened.");
            Heartbeat(Paused);
        });
    }

    /// <summary>Schedules enough losses for a false alarm if alarms are too frequent, or else at most one.</summary>
    private void PlanLosses()
    {
        var lost = CountLosses();
        for (var i = 1; i <= Math.Min(lost, LossesShown); i++)
        {
            Plan(i * _model.Interval, Lose);
        }

        if (lost > LossesShown)
        {
            var others = lost - LossesShown == 1 ? "heartbeat is" : $"{lost - LossesShown} heartbeats are";
            Plan(LossesShown * _model.Interval, () => _trace.Add(
                Live, TraceEventKind.Local, $"The next {others} lost too."));
        }

        if (_model.AlarmsTooOften)
        {
            Plan(_model.Detection, () => Suspect(Live, "its heartbeats were only lost"));
        }
        else
        {
            Plan((lost + 1) * _model.Interval, () => Heartbeat(Live));
        }
    }

    private int CountLosses()
    {
        if (_model.AlarmsTooOften)
        {
            return _model.LostForAlarm;
        }

        return _model.BetweenAlarms is null ? 0 : 1;
    }

    private void Plan(double seconds, Action addEvents) => _scheduled.Add((seconds, addEvents));

    private void Heartbeat(int node)
    {
        var sent = _trace.Add(node, TraceEventKind.Send, $"{Name(node)} sends a heartbeat.");
        _trace.Receive(Watcher, sent, $"The watcher hears from {Name(node)}.");
    }

    private void Lose()
    {
        var sent = _trace.Add(Live, TraceEventKind.Send, "Node A sends a heartbeat.");
        _trace.Drop(Watcher, sent, "The heartbeat is lost.");
    }

    private void Suspect(int node, string truth) => _trace.Add(
        Watcher, TraceEventKind.Violation,
        $"The watcher suspects {Name(node)} after {_model.DetectionText} s of silence, but {truth}.",
        new StateChange(node == Live ? "live" : "paused", "suspected"));

    private void FindDead()
    {
        var kind = _model.FindsDead ? TraceEventKind.Timer : TraceEventKind.Violation;
        var comparison = _model.FindsDead ? "within" : "later than";
        _trace.Add(
            Watcher,
            kind,
            $"The watcher suspects Node C after {_model.DetectionText} s of silence, {comparison} the "
            + $"{_model.Target} s allowed.",
            new StateChange("dead", "suspected"));
    }

    private static string Name(int node) => node switch { Live => "Node A", Paused => "Node B", _ => "Node C" };
}
