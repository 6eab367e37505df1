using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Resilience;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.CircuitBreaker;

/// <summary>
/// Builds the trace of a run with a pool of threads: the outage, the stall, and the breaker's phases.
/// </summary>
internal static class SharedPoolTrace
{
    private const int Caller = 0;
    private const int Breaker = 1;
    private const int Dependency = 2;
    private const int ChangesAtEachEnd = 5;

    public static Trace Build(CircuitBreakerModel model, SharedPoolRun pool)
    {
        var trace = new TraceBuilder(CircuitBreakerTrace.Lanes);
        foreach (var entry in ListEntries(model, pool).OrderBy(entry => entry.At))
        {
            trace.AtMicroseconds = entry.At;
            trace.Add(entry.Lane, entry.Kind, entry.Text);
        }

        return trace.Build();
    }

    private static IEnumerable<Entry> ListEntries(CircuitBreakerModel model, SharedPoolRun pool)
    {
        if (model.OutageSeconds == 0)
        {
            yield return new(0, Dependency, "The dependency answers every call.");
        }
        else
        {
            yield return new(0, Dependency, "The dependency stops answering.");
            yield return new(model.OutageSeconds * 1_000_000L, Dependency, "The dependency answers again.");
        }

        var changes = pool.PhaseChanges;
        foreach (var (at, phase) in changes.Take(ChangesAtEachEnd).Union(changes.TakeLast(ChangesAtEachEnd)))
        {
            yield return new(at, Breaker, Describe(phase));
        }

        if (pool.FirstStallAt is { } stalledAt)
        {
            yield return new(stalledAt, Caller, "All threads are taken, so requests wait.", TraceEventKind.Violation);
        }

        if (!model.IsBounded)
        {
            var failed = $"{ProseNumber.Count(model.Failed, "call")} failed at the dependency";
            yield return new(pool.End, Caller, $"{failed}; the limit is {model.Bound}.", TraceEventKind.Violation);
        }

        if (!model.IsNoticed)
        {
            yield return new(pool.End, Caller, "Calls succeeded again too late.", TraceEventKind.Violation);
        }
    }

    private static string Describe(BreakerPhase phase) => phase switch
    {
        BreakerPhase.Open => "The breaker opens: it rejects every call.",
        BreakerPhase.HalfOpen => "The breaker lets a probe through.",
        _ => "The breaker closes: calls flow again.",
    };

    private sealed record Entry(long At, int Lane, string Text, TraceEventKind Kind = TraceEventKind.Local);
}
