using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.HealthChecks;

/// <summary>Chart data for <c>health-checks</c>: client errors until a dead server is removed.</summary>
/// <param name="DetectionSeconds">When the dead server is removed, in seconds since its crash.</param>
/// <param name="ErrorShare">The client error rate until the removal, from 0 to 1.</param>
/// <param name="Failed">The number of errors that clients see before the removal.</param>
/// <param name="CheckSeconds">The times of the failed health checks, up to the removal.</param>
public sealed record HealthChecksCurve(
    double DetectionSeconds, double ErrorShare, double Failed, ImmutableArray<int> CheckSeconds)
{
    /// <summary>Computes the errors that clients see between a server's crash and its removal.</summary>
    /// <param name="settings">Settings of the scenario <c>health-checks</c>.</param>
    public static HealthChecksCurve Of(Settings settings)
    {
        var model = new HealthChecksModel(settings);
        var detection = model.Detection.ToDouble();
        var errorShare = model.Retries ? 0 : model.DeadShare.ToDouble();
        var checkSeconds = Enumerable.Range(1, model.Checks.Threshold)
            .Select(check => check * model.Checks.IntervalSeconds)
            .Where(second => second <= detection);
        return new(detection, errorShare, model.Visible.ToDouble(), [.. checkSeconds]);
    }
}
