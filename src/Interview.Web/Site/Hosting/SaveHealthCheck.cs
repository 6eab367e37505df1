using Interview.Data.Outages;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Interview.Web.Site.Hosting;

/// <summary>Unhealthy while this node can't save answers, even if other writes succeed.</summary>
/// <remarks>The node retries those answers itself, so it recovers without any traffic.</remarks>
internal sealed class SaveHealthCheck(SaveMonitor saves) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (saves.Failure is not { } failure)
        {
            return Task.FromResult(HealthCheckResult.Healthy());
        }

        // Anyone can read this, so it leaves out the database's own message.
        var cause = failure.Cause switch
        {
            SaveFailureCause.FullDisk => "The database's disk is full.",
            SaveFailureCause.Overload => "A table is locked, or the site is overloaded.",
            _ => "The database is unreachable, or doesn't accept writes.",
        };
        return Task.FromResult(HealthCheckResult.Unhealthy($"Answers can't be saved. {cause}"));
    }
}
