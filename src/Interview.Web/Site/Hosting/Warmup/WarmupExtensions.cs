using System.Net.Mime;
using Microsoft.AspNetCore.Components.Server.Circuits;

namespace Interview.Web.Site.Hosting.Warmup;

internal static class WarmupExtensions
{
    public static IServiceCollection AddWarmup(this IServiceCollection services) => services
        .AddSingleton<WarmupGate>()
        .AddSingleton<WarmupClient>()
        .AddSingleton<WarmupSteps>()
        .AddScoped<CircuitHandler, WarmupCircuitHandler>()
        .AddHostedService<WarmupService>();

    /// <summary>Makes the warm-up wait for requests, and lets it send its own to the rest of the pipeline.</summary>
    public static void UseWarmup(this WebApplication app)
    {
        var gate = app.Services.GetRequiredService<WarmupGate>();
        app.Use(next =>
        {
            app.Services.GetRequiredService<WarmupClient>().Pipeline = next;
            return context =>
            {
                if (gate.IsComplete || StaysOpen(context.Request))
                {
                    return next(context);
                }

                return gate.Track(() => next(context));
            };
        });
    }

    /// <summary>Whether it's a circuit's connection or an event stream, which no one is waiting to see end.</summary>
    private static bool StaysOpen(HttpRequest request) =>
        request.Path == "/_blazor" || request.Headers.Accept == MediaTypeNames.Text.EventStream;
}
