using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Backlog;

/// <summary>Builds the trace of the burst and the recovery, summarized in a few time intervals.</summary>
internal sealed class BacklogTrace
{
    private const int Producers = 0;
    private const int Queue = 1;
    private const int Workers = 2;
    private const int Intervals = 4;

    private const int MicrosecondsPerSecond = 1_000_000;
    private const double ToleranceSeconds = 1e-9;

    /// <summary>The minimum time to show a backlog that never drains.</summary>
    private const double MinUndrainedSeconds = 60;

    private readonly BacklogModel _model;
    private readonly TraceBuilder _trace = new(
        [new Lane("producers", "client"), new Lane("queue", "queue"), new Lane("workers", "server")]);

    private double _now;
    private double _backlog;
    private bool _hasViolation;

    private BacklogTrace(BacklogModel model)
    {
        _model = model;
    }

    private bool IsViolationPending => !_model.Holds && !_hasViolation;

    public static Trace Build(BacklogModel model)
    {
        var trace = new BacklogTrace(model);
        var fluid = model.Fluid;
        trace.AddAt(0, Queue, TraceEventKind.Local, "The queue is empty when the burst begins.");
        trace.Advance(fluid.BurstSeconds, fluid.BurstRate);
        trace.AddAt(
            trace._now, Producers, TraceEventKind.Local,
            $"The burst ends after {fluid.BurstSeconds} s. From now on, the site sends "
            + $"{ProseNumber.Count(fluid.LaterRate, "message")} a second.");
        var drain = fluid.DrainSeconds.Value?.ToDouble();
        trace.Advance(drain ?? trace.GetUndrainedSeconds(), fluid.LaterRate);
        trace.AddAt(
            trace._now, Queue, TraceEventKind.Local,
            drain is null ? "The backlog never drains." : "The queue is empty.");
        return trace._trace.Build();
    }

    private void Advance(double seconds, int rate)
    {
        var from = _now;
        var until = _now + seconds;
        var boundaries = Enumerable.Range(1, Intervals).Select(i => from + (seconds * i / Intervals)).ToList();
        var capacity = _model.Fluid.Capacity;
        var violationAt = from + (((double)_model.TargetSeconds * capacity) - _backlog) / (rate - capacity);
        if (IsViolationPending && rate > capacity && violationAt < until)
        {
            boundaries.Add(violationAt);
        }

        foreach (var boundary in boundaries.Order().Where(boundary => boundary > _now))
        {
            AddInterval(boundary, rate);
        }
    }

    /// <summary>
    /// Returns how many seconds to show a backlog that never drains, so that a growing backlog exceeds the maximum
    /// wait.
    /// </summary>
    private double GetUndrainedSeconds()
    {
        var growth = _model.Fluid.LaterRate - _model.Fluid.Capacity;
        var messagesUntilViolation = ((double)_model.TargetSeconds * _model.Fluid.Capacity) - _backlog;
        return growth > 0 ? Math.Max(MinUndrainedSeconds, 1 + (messagesUntilViolation / growth)) : MinUndrainedSeconds;
    }

    private void AddInterval(double until, int rate)
    {
        var seconds = until - _now;
        var capacity = _model.Fluid.Capacity;
        var arrived = seconds * rate;
        var unbounded = Math.Max(0, _backlog + arrived - (seconds * capacity));
        var queued = Math.Min(unbounded, _model.Fluid.Bound ?? double.PositiveInfinity);
        var worked = _backlog + arrived - unbounded;
        _now = until;
        _backlog = queued;
        _trace.AtMicroseconds = (long)Math.Round(_now * MicrosecondsPerSecond);
        var sent = _trace.Add(
            Producers, TraceEventKind.Send, $"In {Text(seconds)} s the site sends {Messages(arrived)}.");
        var queueText = $"After {Text(_now)} s the queue holds {Messages(queued)}.";
        var refused = unbounded - queued;

        // Mention refused messages only if they round to at least one.
        if (refused > 0.5)
        {
            queueText += $" It rejects {ProseNumber.Of(refused, 0)}.";
        }

        _trace.Receive(Queue, sent, queueText, new StateChange("backlog", ProseNumber.Of(queued, 0)));
        var handOver = _trace.Add(Queue, TraceEventKind.Send, "The queue delivers its oldest messages.");
        _trace.Receive(Workers, handOver, $"The workers have finished {Messages(worked)} in this time.");
        if (IsViolationPending && queued / capacity >= _model.TargetSeconds - ToleranceSeconds)
        {
            _hasViolation = true;
            _trace.Add(
                Queue, TraceEventKind.Violation,
                $"From now on a message waits for more than the {_model.TargetSeconds} s allowed.");
        }
    }

    private void AddAt(double seconds, int lane, TraceEventKind kind, string text)
    {
        _trace.AtMicroseconds = (long)Math.Round(seconds * MicrosecondsPerSecond);
        _trace.Add(lane, kind, text);
    }

    private static string Text(double number) => ProseNumber.Of(number, 2);

    private static string Messages(double number) => ProseNumber.Count(ProseNumber.Of(number, 0), "message");
}
