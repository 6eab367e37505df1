using Interview.Data;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.EndToEnd.Tests.App;

internal static class TeamSetup
{
    /// <summary>Stores a team with a set of one question, and returns its owner and its URLs.</summary>
    public static async Task<(string Email, string TeamUrl, string SetUrl)> CreateTeamWithSet(this AppProcess app)
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(TimeProvider.System)
            .AddSingleton(Repository.Bank)
            .AddInterviewData(new(DatabaseProvider.Sqlite, $"Data Source={app.Database.File}"))
            .BuildServiceProvider();
        var team = await HiringTeam.Create(services, HiringTeam.Terms, "replication/quorum-overlap");
        return (team.Email, team.Address, $"{team.Address}/sets/{team.Set}");
    }
}
