using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.EventTime;

/// <summary>Builds the trace of the 12:00 and 12:01 windows, skipping from one change to the next.</summary>
internal sealed class EventTimeTrace
{
    private const int Street = 0;
    private const int Train = 1;
    private const int Job = 2;
    private const int Chart = 3;
    private const int MinutesShown = 2;
    private const long Second = 1_000_000;

    private readonly EventTimeModel _model;
    private readonly ImmutableArray<PlayedMinute> _minutes;
    private readonly TraceBuilder _trace = new(
    [
        new Lane("Street", "phones"), new Lane("Train", "phones"), new Lane("Job", "stream processor"),
        new Lane("Chart", "store"),
    ]);

    private int _now;
    private bool _isOffline;

    private EventTimeTrace(EventTimeModel model)
    {
        _model = model;
        _minutes = model.Minutes[..MinutesShown];
    }

    private bool HasTunnel => _model.Exit > EventTimeModel.Entry;

    public static Trace Build(EventTimeModel model)
    {
        var run = new EventTimeTrace(model);
        foreach (var second in run.GetChangeTimes())
        {
            run.PlayUntil(second);
            run.Change();
        }

        if (!model.Holds)
        {
            run._trace.Add(Chart, TraceEventKind.Violation, EventTimeFacts.Explain(model));
        }

        return run._trace.Build();
    }

    /// <summary>Returns the times at which something changes, in seconds.</summary>
    private IEnumerable<int> GetChangeTimes()
    {
        var times = _minutes.Select(_model.FirstResultAt).ToList();
        if (HasTunnel)
        {
            times.Add(EventTimeModel.Entry);
            times.Add(_model.Exit);
        }

        return times.Distinct().Order();
    }

    private void PlayUntil(int second)
    {
        var plays = EventTimeModel.Plays * (second - _now);
        _now = second;
        _trace.AtMicroseconds = second * Second;
        Report(Street, "The street", plays, "The job counts them.");
        if (!_isOffline)
        {
            Report(Train, "The train", plays, "The job counts them.");
        }
    }

    private void Change()
    {
        // An arrival-time window that ends now excludes plays that arrive now. A watermark waits for them.
        if (_model.CountsByArrival)
        {
            SendResults();
        }

        if (HasTunnel && _now == EventTimeModel.Entry)
        {
            _isOffline = true;
            _trace.Add(
                Train, TraceEventKind.Partition, "The train enters a tunnel, and its phones lose their connection.");
        }

        if (HasTunnel && _now == _model.Exit)
        {
            LeaveTunnel();
        }

        if (!_model.CountsByArrival)
        {
            SendResults();
        }
    }

    private void LeaveTunnel()
    {
        _isOffline = false;
        _trace.Add(Train, TraceEventKind.Heal, "The train is out of the tunnel, and its phones are online again.");
        Report(Train, "The train", EventTimeModel.Plays * (_now - EventTimeModel.Entry), DescribeBacklog());
        if (_model.Corrections > 0)
        {
            var sent = _trace.Add(
                Job, TraceEventKind.Send,
                $"The job sends {ProseNumber.Count(_model.Corrections, "corrected result")}.");
            _trace.Receive(
                Chart, sent, "The chart applies the new totals.",
                [.. _minutes.Where(minute => minute.Fate == PlayFate.Corrections).Select(Shown)]);
        }
    }

    private string DescribeBacklog() => _model switch
    {
        { CountsByArrival: true } => "The job counts them for the minute in which they arrive.",
        { Dropped: > 0 } => $"The job drops {ProseNumber.Of(_model.Dropped)} of them, because they're too late.",
        _ => "The job counts them for the minutes in which they happened.",
    };

    private void SendResults()
    {
        foreach (var minute in _minutes.Where(minute => _model.FirstResultAt(minute) == _now))
        {
            var plays = ProseNumber.Of(_model.FirstResult(minute));
            var sent = _trace.Add(
                Job, TraceEventKind.Send, $"The job sends the result for {minute.Clock}: {plays} plays.");
            _trace.Receive(
                Chart, sent, $"The chart shows {plays} plays for {minute.Clock}.",
                new StateChange(minute.Clock, plays));
        }
    }

    private StateChange Shown(PlayedMinute minute) => new(minute.Clock, ProseNumber.Of(_model.GetFinalCount(minute)));

    private void Report(int lane, string who, int plays, string received)
    {
        var sent = _trace.Add(lane, TraceEventKind.Send, $"{who} reports {ProseNumber.Count(plays, "play")}.");
        _trace.Receive(Job, sent, received);
    }
}
