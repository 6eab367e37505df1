using System.Diagnostics;
using Interview.Data;
using Npgsql;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Interview.Web.Hosting;

/// <summary>Sends traces and metrics to the OpenTelemetry collector that a setting names, if any.</summary>
internal static class Telemetry
{
    private const string Collector = "OTEL_EXPORTER_OTLP_ENDPOINT";

    /// <summary>The framework counts the circuits that are open.</summary>
    private const string Circuits = "Microsoft.AspNetCore.Components.Server.Circuits";

    /// <summary>Health checks would bury all else.</summary>
    private const string Untraced = "/healthz";

    public static IServiceCollection AddTelemetry(this IServiceCollection services, IConfiguration configuration)
    {
        if (string.IsNullOrEmpty(configuration[Collector]))
        {
            return services;
        }

        services.AddOpenTelemetry()
            .ConfigureResource(resource => resource.AddService("interview").AddEnvironmentVariableDetector())
            .WithTracing(traces => traces
                .AddAspNetCoreInstrumentation(requests =>
                {
                    requests.Filter = IsTraced;
                    requests.EnrichWithHttpResponse = HidePath;
                })
                .AddNpgsql())
            .WithMetrics(metrics => metrics
                .AddAspNetCoreInstrumentation()
                .AddNpgsqlInstrumentation()
                .AddMeter(Circuits, DataMeter.Name))
            .UseOtlpExporter();
        return services;
    }

    private static bool IsTraced(HttpContext context) =>
        !context.Request.Path.StartsWithSegments(Untraced, StringComparison.OrdinalIgnoreCase);

    /// <summary>Many addresses hold a key, even mistyped ones: who reads traces gets only the route.</summary>
    private static void HidePath(Activity request, HttpResponse response) => request.SetTag(
        "url.path", $"/{(response.HttpContext.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText?.TrimStart('/')}");
}
