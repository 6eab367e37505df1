using Interview.Data;
using Interview.Data.Partners;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Benchmarks.Apps;

/// <summary>The app's services, without the web host.</summary>
internal static class AppServices
{
    /// <summary>Builds the services and migrates the database.</summary>
    public static async Task<ServiceProvider> Create(
        DatabaseOptions database, QuestionBank bank, CancellationToken cancel)
    {
        var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(TimeProvider.System)
            .AddSingleton(bank)
            .AddSingleton(new PartnerOptions(PartnerScope.Everyone))
            .AddInterviewData(database)
            .BuildServiceProvider();
        await services.PrepareInterviewDatabase(cancel);
        return services;
    }
}
