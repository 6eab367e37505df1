using Interview.Mocks.Runs;
using Interview.Web.Interviews.Report;
using Interview.Web.Library.Code;
using Interview.Web.Shared.Content;

namespace Interview.Web.Interviews;

/// <summary>Registers the services that start mocks and build their reports.</summary>
internal static class MockServices
{
    public static IServiceCollection AddMocks(this IServiceCollection services) => services
        .AddScoped<MockStarter>()
        .AddScoped<ITimedExerciseStarter, MockStarter>()
        .AddPerBank<MockReportBuilder>()
        .AddPerBank<MockAnalysisCache>()
        .AddPerBank<RunWidgetFactory>();
}
