using Interview.Web.Library.Search;
using Interview.Web.Site.Hosting.Draining;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Interview.Web.Site.Hosting;

/// <summary>The liveness and readiness endpoints for monitors and load balancers.</summary>
internal static class HealthEndpoints
{
    private const string DatabaseCheckName = "store";
    private const string SavesCheckName = "saves";
    private const string SearchCheckName = "search";

    public static IServiceCollection AddHealth(this IServiceCollection services)
    {
        services.AddSingleton<DatabaseHealthCheck>();
        services.AddHealthChecks()
            .AddCheck<DatabaseHealthCheck>(DatabaseCheckName)
            .AddCheck<SaveHealthCheck>(SavesCheckName)
            .AddCheck<DrainHealthCheck>("drain")
            .AddCheck<SearchHealthCheck>(SearchCheckName);
        return services;
    }

    public static void MapHealth(this IEndpointRouteBuilder routes)
    {
        // They skip authentication, because checking a cookie needs the database.
        routes.MapHealthChecks("/healthz", new() { Predicate = check => check.Name == DatabaseCheckName })
            .ShortCircuit();
        routes.MapHealthChecks("/healthz/live", new() { Predicate = _ => false }).ShortCircuit();
        routes.MapHealthChecks("/healthz/ready", CreateReadinessOptions(_ => true)).ShortCircuit();

        // Pages ask this before they reload. A candidate's clock is running again, so they can't wait for search.
        routes.MapHealthChecks("/healthz/pages", CreateReadinessOptions(check => check.Name != SearchCheckName))
            .ShortCircuit();
    }

    /// <summary>A node that's starting or stopping reports Degraded, because Unhealthy is logged as an error.</summary>
    private static HealthCheckOptions CreateReadinessOptions(Func<HealthCheckRegistration, bool> predicate) => new()
    {
        Predicate = predicate,
        ResultStatusCodes = { [HealthStatus.Degraded] = StatusCodes.Status503ServiceUnavailable },
        ResponseWriter = WriteReadiness,
    };

    private static Task WriteReadiness(HttpContext context, HealthReport report)
    {
        context.Response.ContentType = "text/plain";
        var text = report.Status == HealthStatus.Healthy ? "Healthy" : "Unhealthy";

        // Only this check's description is public. Another's can be an exception's message.
        if (report.Entries[SavesCheckName] is { Exception: null, Description: { } reason })
        {
            text += $"\n{reason}";
        }

        return context.Response.WriteAsync(text, context.RequestAborted);
    }

    /// <summary>Degraded until search is ready, shortly after startup.</summary>
    private sealed class SearchHealthCheck(BankSearch search) : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context, CancellationToken cancellationToken = default) =>
            Task.FromResult(search.IsReady ? HealthCheckResult.Healthy() : HealthCheckResult.Degraded("Warming up."));
    }

    /// <summary>Degraded once shutdown has been requested.</summary>
    private sealed class DrainHealthCheck(ShutdownDrain drain) : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context, CancellationToken cancellationToken = default) =>
            Task.FromResult(drain.HasBegun
                ? HealthCheckResult.Degraded("The server is about to stop.")
                : HealthCheckResult.Healthy());
    }
}
