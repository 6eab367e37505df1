using System.Diagnostics;
using Interview.Data;
using Interview.Web.Site.Operating.Monitoring;
using Npgsql;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Interview.Web.Site.Hosting;

/// <summary>Configures OpenTelemetry export and Prometheus metrics, if they're enabled.</summary>
internal static class Telemetry
{
    private const string CollectorKey = "OTEL_EXPORTER_OTLP_ENDPOINT";

    /// <summary>The framework's meter that counts open circuits.</summary>
    private const string CircuitMeterName = "Microsoft.AspNetCore.Components.Server.Circuits";

    /// <summary>Health checks would drown out everything else.</summary>
    private const string UntracedPath = "/healthz";

    public static IServiceCollection AddTelemetry(this IServiceCollection services, IConfiguration configuration)
    {
        var usesOtlp = !string.IsNullOrEmpty(configuration[CollectorKey]);
        var usesPrometheus = configuration.GetMetricsToken() is not null;
        if (!usesOtlp && !usesPrometheus)
        {
            return services;
        }

        var telemetry = services.AddHostedService<SiteMeter>().AddOpenTelemetry()
            .ConfigureResource(resource => resource.AddService("interview").AddEnvironmentVariableDetector())
            .WithMetrics(metrics => metrics
                .AddAspNetCoreInstrumentation()
                .AddNpgsqlInstrumentation()
                .AddMeter(CircuitMeterName, DataMeter.Name, SiteMeter.Name));
        if (usesPrometheus)
        {
            telemetry.WithMetrics(metrics => metrics.AddPrometheusExporter(page => page.ScopeInfoEnabled = false));
        }

        if (usesOtlp)
        {
            telemetry.WithTracing(ConfigureTracing).UseOtlpExporter();
        }

        return services;
    }

    private static void ConfigureTracing(TracerProviderBuilder traces) => traces
        .AddAspNetCoreInstrumentation(requests =>
        {
            requests.Filter = IsTraced;
            requests.EnrichWithHttpResponse = RedactPath;
        })
        .AddNpgsql();

    private static bool IsTraced(HttpContext context) =>
        !context.Request.Path.StartsWithSegments(UntracedPath, StringComparison.OrdinalIgnoreCase)
        && context.Request.Path != MetricsEndpoint.Path;

    /// <summary>Many URLs contain a key, even mistyped ones, so traces include only the route.</summary>
    private static void RedactPath(Activity request, HttpResponse response) => request.SetTag(
        "url.path", $"/{(response.HttpContext.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText?.TrimStart('/')}");
}
