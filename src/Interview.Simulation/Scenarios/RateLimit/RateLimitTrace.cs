using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.RateLimit;

/// <summary>Builds the trace of a burst around a minute boundary, for the first few counters.</summary>
internal static class RateLimitTrace
{
    private const int Clients = 0;
    private const int MaxShown = 4;

    public static Trace Build(RateLimitModel model)
    {
        var shown = Math.Min(MaxShown, model.Counters);
        var trace = new TraceBuilder(
        [
            new Lane("clients", "client"),
            .. Enumerable.Range(1, shown).Select(counter => new Lane($"L{counter}", "rate limiter")),
        ]);
        Burst(trace, model, shown, RateLimitModel.BeforeMs, "0:59", model.Before);
        Burst(trace, model, shown, RateLimitModel.MinuteMs, "1:00", model.After);
        var passed = model.Counters * (model.Before + model.After);
        var counters = model.Counters == 1 ? "one counter has" : $"{model.Counters} counters have";
        trace.Add(
            Clients, TraceEventKind.Local,
            $"Within these two seconds, {counters} let {ProseNumber.Count(passed, "request")} pass.");
        if (!model.Holds)
        {
            trace.Add(
                Clients, TraceEventKind.Violation,
                $"One minute can admit {ProseNumber.Of(model.BoundMinute)} requests, and the limit is "
                + $"{ProseNumber.Of(model.Limit)}.");
        }

        return trace.Build();
    }

    private static void Burst(TraceBuilder trace, RateLimitModel model, int shown, long atMs, string clock, int passed)
    {
        trace.AtMicroseconds = atMs * 1000;
        var sentEach = ProseNumber.Of(model.Limit);
        var passedEach = ProseNumber.Of(passed);
        for (var counter = 1; counter <= shown; counter++)
        {
            var sent = trace.Add(
                Clients, TraceEventKind.Send, $"At {clock} clients send {sentEach} requests to L{counter}.");
            ImmutableArray<StateChange> change = [new("passed", passedEach)];
            trace.Receive(counter, sent, $"L{counter} lets {passedEach} of {sentEach} pass.", change);
        }

        if (model.Counters > shown)
        {
            var others = model.Counters == shown + 1 ? "counter" : $"{model.Counters - shown} counters";
            trace.Add(Clients, TraceEventKind.Local, $"The same happens at the other {others}.");
        }
    }
}
