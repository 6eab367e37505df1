using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.RetryStorm;

/// <summary>Builds the trace of the steps at which something changes. Each step is one second.</summary>
internal static class RetryStormTrace
{
    private const int Clients = 0;
    private const int Server = 1;

    public static Trace Build(RetryStormModel model)
    {
        var trace = new TraceBuilder([new Lane("clients", "client"), new Lane("server", "server")]);
        foreach (var step in model.Steps)
        {
            var previous = step.Number == 0 ? null : model.Steps[step.Number - 1];
            trace.AtMicroseconds = step.Number * 1_000_000L;
            if (previous is null || previous.Capacity != step.Capacity)
            {
                AddCapacityChange(trace, step);
            }

            if (IsShown(step, previous))
            {
                Exchange(trace, model, step);
            }
        }

        if (!model.Recovers)
        {
            trace.Add(
                Clients, TraceEventKind.Violation,
                $"The dip has been over for 40 steps, and still {model.Steps[^1].Goodput} of {model.Load} requests are "
                + "answered.");
        }

        return trace.Build();
    }

    private static bool IsShown(RetryStormStep step, RetryStormStep? previous)
    {
        if (previous is null || step.Number == RetryStormModel.LastStep)
        {
            return true;
        }

        // With backoff, the load changes at almost every step, so only the first two of every ten are considered.
        var isSampled = step.Number % 10 <= 1;
        var hasChanged = previous with { Number = step.Number } != step;
        return isSampled && hasChanged;
    }

    private static void AddCapacityChange(TraceBuilder trace, RetryStormStep step)
    {
        var text = step.Number switch
        {
            0 => $"The server can answer {step.Capacity} calls per step.",
            RetryStormModel.DipFrom => $"The dip begins: the server can answer {step.Capacity} calls per step.",
            _ => $"The dip is over: the server can answer {step.Capacity} calls per step again.",
        };
        trace.Add(Server, TraceEventKind.Local, text, new StateChange("capacity", $"{step.Capacity}"));
    }

    private static void Exchange(TraceBuilder trace, RetryStormModel model, RetryStormStep step)
    {
        var offered = RetryStormModel.FormatCalls(step.Offered);
        var retries = string.Empty;
        if (step.Offered > model.Load)
        {
            var count = RetryStormModel.FormatCalls(step.Offered - model.Load);
            var noun = count == "1" ? "a retry" : "retries";
            retries = $", {count} of them {noun}";
        }

        var sent = trace.Add(
            Clients, TraceEventKind.Send, $"Step {step.Number}: the clients send {offered} calls{retries}.",
            new StateChange("offered", offered));
        var over = step.Offered > step.Capacity ? $", over its capacity of {step.Capacity}" : string.Empty;
        trace.Receive(
            Server, sent, $"Step {step.Number}: the server gets {offered} calls{over}.",
            new StateChange("overloaded", step.Offered > step.Capacity ? "yes" : "no"));
        var answered = trace.Add(
            Server, TraceEventKind.Send, $"Step {step.Number}: the server answers {step.Goodput} requests in time.");
        trace.Receive(
            Clients, answered, $"Step {step.Number}: {step.Goodput} of {model.Load} requests succeed.",
            new StateChange("goodput", $"{step.Goodput}"));
    }
}
