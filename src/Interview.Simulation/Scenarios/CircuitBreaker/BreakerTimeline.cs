using System.Collections.Immutable;
using Interview.Simulation.Formulas.Resilience;

namespace Interview.Simulation.Scenarios.CircuitBreaker;

/// <summary>Chart data for the <c>circuit-breaker</c> scenario: the breaker's phases over time.</summary>
/// <param name="OutageSeconds">How long the dependency fails, from second 0.</param>
/// <param name="Stays">The breaker's phases in time order, or empty if there is no breaker.</param>
/// <param name="Requests">The number of requests during the outage, all of which fail without a breaker.</param>
/// <param name="Failed">The number of calls that reach the dependency and fail.</param>
/// <param name="Refused">The number of requests that the breaker rejects immediately.</param>
public sealed record BreakerTimeline(
    int OutageSeconds, ImmutableArray<BreakerStay> Stays, int Requests, int Failed, int Refused)
{
    private const double MicrosecondsPerSecond = 1_000_000;

    /// <summary>The factor that extends the time axis 10% past the last event.</summary>
    private const double AxisPadding = 1.1;

    /// <summary>The end of the chart's time axis, in seconds: 10% past the last event.</summary>
    public double EndSeconds => Stays is [.., var last] ? last.ToSeconds : Math.Max(1, OutageSeconds * AxisPadding);

    /// <summary>Simulates the outage and returns the breaker's timeline.</summary>
    /// <param name="settings">Settings of the scenario <c>circuit-breaker</c>.</param>
    public static BreakerTimeline Of(Settings settings)
    {
        var model = new CircuitBreakerModel(settings);
        return new(model.OutageSeconds, ListStays(model), model.InOutage, model.Failed, model.Refused);
    }

    public static ImmutableArray<BreakerStay> ListStays(CircuitBreakerModel model)
    {
        if (!model.HasBreaker)
        {
            return [];
        }

        return model.Pool is { } pool ? [.. GetStays(pool)] : [.. GetStays(model)];
    }

    private static IEnumerable<BreakerStay> GetStays(SharedPoolRun pool)
    {
        var starts = pool.PhaseChanges.Prepend((At: 0, Phase: BreakerPhase.Closed));
        var ends = pool.PhaseChanges.Select(change => change.At).Append(pool.End);
        return starts.Zip(ends, (start, end) =>
            new BreakerStay(start.Phase, start.At / MicrosecondsPerSecond, end / MicrosecondsPerSecond));
    }

    /// <summary>
    /// Returns the breaker's phases: open when tripped, half-open from a probe on, and closed once enough probes
    /// succeed.
    /// </summary>
    private static IEnumerable<BreakerStay> GetStays(CircuitBreakerModel model)
    {
        var phase = BreakerPhase.Closed;
        var since = 0.0;
        foreach (var call in model.Calls)
        {
            var at = call.At / MicrosecondsPerSecond;
            if (call.IsProbe && phase == BreakerPhase.Open)
            {
                yield return new(phase, since, at);
                phase = BreakerPhase.HalfOpen;
                since = at;
            }

            if (call.Opens || (phase == BreakerPhase.HalfOpen && call.At == model.ClosesAt))
            {
                yield return new(phase, since, at);
                phase = call.Opens ? BreakerPhase.Open : BreakerPhase.Closed;
                since = at;
            }
        }

        yield return new(phase, since, Math.Max(1, Math.Max(since, model.OutageSeconds) * AxisPadding));
    }
}

/// <summary>A time interval during which the circuit breaker stays in one phase.</summary>
/// <param name="FromSeconds">The start of the interval, in seconds.</param>
/// <param name="ToSeconds">
/// The end of the interval, in seconds. A probe that's answered immediately takes no time.
/// </param>
public sealed record BreakerStay(BreakerPhase Phase, double FromSeconds, double ToSeconds);
