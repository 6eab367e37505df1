using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.HealthChecks;

/// <summary>Builds the trace of the crash, the checks, and sample requests until the server is removed.</summary>
internal sealed class HealthChecksTrace
{
    private const int Clients = 0;
    private const int Balancer = 1;
    private const int Dead = 2;
    private const int Alive = 3;

    private readonly HealthChecksModel _model;
    private readonly TraceBuilder _trace = new(
    [
        new Lane("clients", "client"), new Lane("balancer", "load balancer"), new Lane("S1", "server"),
        new Lane("S2", "server"),
    ]);

    private HealthChecksTrace(HealthChecksModel model)
    {
        _model = model;
    }

    public static Trace Build(HealthChecksModel model)
    {
        var run = new HealthChecksTrace(model);
        run._trace.AtMicroseconds = 0;
        var check = run._trace.Add(Balancer, TraceEventKind.Send, "The balancer checks S1.");
        run._trace.Receive(Dead, check, "S1 passes the check.");
        run._trace.Add(Dead, TraceEventKind.Crash, "S1 crashes right after the check.");
        run.Request();
        if (!model.StopsByRequests)
        {
            run.Check();
        }

        run.Remove();
        return run._trace.Build();
    }

    private void Check()
    {
        var checks = _model.Checks;
        var requestsPerInterval = HealthChecksModel.FormatCount(
            Fraction.Of(_model.Failed.Numerator, _model.Failed.Denominator * checks.Threshold), "more request");
        for (var failed = 1; failed <= checks.Threshold; failed++)
        {
            _trace.AtMicroseconds = failed * checks.IntervalSeconds * 1_000_000L;
            _trace.Add(Clients, TraceEventKind.Local, $"By now, S1 has been sent {requestsPerInterval}.");
            var sent = _trace.Add(Balancer, TraceEventKind.Send, "The balancer checks S1.");
            _trace.Drop(Dead, sent, "S1 does not answer.");
            _trace.Add(
                Balancer, TraceEventKind.Timer, $"Check {failed} of {checks.Threshold} has failed.",
                new StateChange("failures", $"{failed}"));
        }
    }

    private void Remove()
    {
        _trace.AtMicroseconds = (long)Math.Round(_model.Detection.ToDouble() * 1_000_000);
        var why = _model.StopsByRequests
            ? $"it has failed {ProseNumber.Count(_model.Checks.Threshold, "request")}"
            : "too many checks have failed";
        _trace.Add(
            Balancer, TraceEventKind.Local, $"The balancer removes S1: {why}.", new StateChange("S1", "removed"));
        if (!_model.Holds)
        {
            var errors = HealthChecksModel.FormatCount(_model.Visible, "error");
            _trace.Add(
                Clients, TraceEventKind.Violation, $"Clients have seen {errors}, more than the hourly budget allows.");
        }
    }

    private void Request()
    {
        var sent = _trace.Add(Clients, TraceEventKind.Send, "A client sends a request.");
        _trace.Receive(Balancer, sent, "The balancer chooses S1, which it believes is healthy.");
        var passed = _trace.Add(Balancer, TraceEventKind.Send, "The balancer passes the request to S1.");
        _trace.Drop(Dead, passed, "S1 refuses the connection.");
        var refused = _trace.Add(Balancer, TraceEventKind.Send, "The balancer reports the failure.");
        _trace.Receive(Clients, refused, "The client's request has failed.");
        if (_model.Retries)
        {
            var again = _trace.Add(Clients, TraceEventKind.Send, "The client retries on S2.");
            _trace.Receive(Alive, again, "S2 handles the request.");
            var answered = _trace.Add(Alive, TraceEventKind.Send, "S2 answers.");
            _trace.Receive(Clients, answered, "The client has its answer and sees no error.");
        }
    }
}
