using Interview.Playback.Stage;
using Interview.Web.Shared.Content;
using Interview.Web.Shared.Scheduling;
using Interview.Web.Simulations.Catalog;
using Interview.Web.Simulations.Sandbox;
using Interview.Web.Simulations.Widgets;

namespace Interview.Web.Simulations;

internal static class ScenarioServices
{
    /// <summary>Registers the services that scenario pages share.</summary>
    public static IServiceCollection AddScenarios(this IServiceCollection services) =>
        services.AddSingleton(provider => new ComputationScheduler(
                ComputationScheduler.GetSlowSlots(Environment.ProcessorCount),
                provider.GetRequiredService<TimeProvider>()))
            .AddSingleton<SituationRunCache>()
            .AddSingleton<SandboxCheckpoints>()
            .AddPerBank<ScenarioThumbnails>()
            .AddPerBank<ScenarioGallery>()
            .AddPerBank<WidgetFrameCache>();
}
