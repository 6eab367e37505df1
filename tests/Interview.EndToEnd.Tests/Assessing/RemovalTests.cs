using Interview.Data;
using Interview.Data.Accounts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Members;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Assessing;

/// <summary>One owner removes another one, who made an API key.</summary>
public sealed class RemovalTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_remaining_owner_is_asked_about_the_key()
    {
        var (team, joining) = await Prepare();
        var owner = Page;
        await new AccountPages(owner, App).Register();
        await owner.GotoAsync(joining);
        await Press(owner, "Join the team");
        await Expect(owner.Locator(".team-tabs")).ToContainTextAsync(HiringTeam.Name);

        await owner.GotoAsync($"{team.Address}/members");
        await Press(owner, $"Remove {team.Email}");
        await Press(owner, "Remove from the team");

        await Expect(owner.GetByText($"{team.Email} made 1 API key.")).ToBeVisibleAsync();
        Assert.Empty(await Axe.Findings(owner, "leftovers"));
    }

    private static Task Press(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    /// <summary>Creates a team with an API key and an invitation for a second owner.</summary>
    private async Task<(HiringTeam Team, string Joining)> Prepare()
    {
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(TimeProvider.System)
            .AddSingleton(Repository.Bank)
            .AddInterviewData(new(DatabaseProvider.Sqlite, $"Data Source={App.Database.File}"))
            .BuildServiceProvider();
        var team = await HiringTeam.Create(services, TeamSetup.Terms, "replication/quorum-overlap");
        var id = Guid.Parse(team.Address.Split('/')[^1]);
        var user = (await services.GetRequiredService<UserManager<Account>>().FindByEmailAsync(team.Email))!.Id;
        await services.GetRequiredService<ApiKeys>().Create(user, id, "Tracker", ApiScopes.ReadResults, Cancel);
        var key = await services.GetRequiredService<TeamStore>().Invite(user, id, TeamRole.Owner, Cancel);
        return (team, $"/teams/join/{key}");
    }
}
