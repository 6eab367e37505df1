using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CircuitBreaker;

/// <summary>Builds the trace of the calls that reach the dependency and the breaker's reactions.</summary>
internal sealed class CircuitBreakerTrace
{
    private const int Caller = 0;
    private const int Breaker = 1;
    private const int Dependency = 2;
    private const int ShownAtEachEnd = 5;

    private readonly CircuitBreakerModel _model;
    private readonly TraceBuilder _trace = new(Lanes);

    private CircuitBreakerTrace(CircuitBreakerModel model)
    {
        _model = model;
    }

    public static ImmutableArray<Lane> Lanes { get; } =
        [new Lane("caller", "client"), new Lane("breaker", "circuit breaker"), new Lane("dependency", "server")];

    public static Trace Build(CircuitBreakerModel model)
    {
        if (model.Pool is { } pool)
        {
            return SharedPoolTrace.Build(model, pool);
        }

        var run = new CircuitBreakerTrace(model);
        var calls = model.Calls;
        var hidden = calls.Length - (2 * ShownAtEachEnd);
        for (var i = 0; i < calls.Length; i++)
        {
            if (i < ShownAtEachEnd || i >= calls.Length - ShownAtEachEnd)
            {
                run.Call(calls[i]);
            }
            else if (i == ShownAtEachEnd)
            {
                run._trace.Add(
                    Breaker, TraceEventKind.Local,
                    $"The dependency gets {ProseNumber.Count(hidden, "more call")}.");
            }
        }

        return run._trace.Build();
    }

    private void Call(BreakerCall call)
    {
        if (call.At == _model.SucceedsAt)
        {
            EndOutage();
        }

        _trace.AtMicroseconds = call.At;
        var at = CircuitBreakerModel.Seconds(call.At);
        var callKind = call.IsProbe ? "a probe" : "a call";
        var sent = _trace.Add(Caller, TraceEventKind.Send, $"At {at} s {callKind} is let through to the dependency.");
        var response = call.Succeeds ? "answers" : "fails";
        _trace.Receive(Dependency, sent, $"The dependency {response} {callKind}.");
        if (call.Opens)
        {
            _trace.Add(
                Breaker, TraceEventKind.Local,
                $"The breaker opens at {at} s: it rejects every call for {_model.OpenSeconds} s.",
                new StateChange("breaker", "open"));
        }
        else if (call.IsProbe && call.At == _model.ClosesAt)
        {
            _trace.Add(
                Breaker, TraceEventKind.Local, $"The breaker closes at {at} s: calls flow again.",
                new StateChange("breaker", "closed"));
        }
        else if (call.IsProbe)
        {
            _trace.Add(
                Breaker, TraceEventKind.Local, "The probe succeeds, and another must follow.",
                new StateChange("breaker", "half-open"));
        }
        else if (_model.HasBreaker)
        {
            var outcome = call.Succeeds ? "success" : "failure";
            _trace.Add(Breaker, TraceEventKind.Local, $"The breaker counts a {outcome}.");
            _trace.Name("counts a call");
        }
    }

    private void EndOutage()
    {
        _trace.AtMicroseconds = _model.OutageSeconds * 1_000_000L;
        if (!_model.HasBreaker && _model.Failed > 1)
        {
            _trace.Add(
                Dependency, TraceEventKind.Local,
                $"The dependency fails {ProseNumber.Count(_model.Failed - 1, "more call")} until the outage ends.");
        }

        if (!_model.IsBounded)
        {
            _trace.Add(
                Caller, TraceEventKind.Violation,
                $"By now {ProseNumber.Of(_model.Failed)} calls have failed at the dependency; the limit is "
                + $"{_model.Bound}.");
        }
    }
}
