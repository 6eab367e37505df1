using Interview.Web.Features.Search;
using Interview.Web.Hosting.Draining;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Interview.Web.Hosting;

/// <summary>What monitors and load balancers ask: is the process there, and can it take requests?</summary>
internal static class HealthEndpoints
{
    private const string Store = "store";

    public static IServiceCollection AddHealth(this IServiceCollection services)
    {
        services.AddSingleton<StoreHealth>();
        services.AddHealthChecks()
            .AddCheck<StoreHealth>(Store)
            .AddCheck<DrainHealth>("drain")
            .AddCheck<SearchHealth>("search");
        return services;
    }

    public static void MapHealth(this IEndpointRouteBuilder routes)
    {
        routes.MapHealthChecks("/healthz", new HealthCheckOptions { Predicate = check => check.Name == Store });
        routes.MapHealthChecks("/healthz/live", new HealthCheckOptions { Predicate = _ => false });
        routes.MapHealthChecks("/healthz/ready");
    }

    /// <summary>Unhealthy until words can be looked for, a moment after the start.</summary>
    private sealed class SearchHealth(BankSearch search) : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context, CancellationToken cancellationToken = default) =>
            Task.FromResult(search.IsReady ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy("Warming up."));
    }

    /// <summary>Unhealthy from the order to stop on.</summary>
    private sealed class DrainHealth(Drain drain) : IHealthCheck
    {
        public Task<HealthCheckResult> CheckHealthAsync(
            HealthCheckContext context, CancellationToken cancellationToken = default) =>
            Task.FromResult(drain.HasBegun
                ? HealthCheckResult.Unhealthy("The server is about to stop.")
                : HealthCheckResult.Healthy());
    }
}
