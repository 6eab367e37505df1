using Interview.Data;
using Interview.Data.Partners;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Benchmarks.Apps;

/// <summary>What the pages of the app call, without the pages.</summary>
internal static class AppServices
{
    /// <summary>Builds them on a database, which is brought up to date.</summary>
    /// <param name="database">The database.</param>
    /// <param name="bank">The questions.</param>
    public static async Task<ServiceProvider> On(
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
