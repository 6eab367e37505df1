using Interview.Data;
using Interview.Data.Accounts;
using Interview.Data.Teams;
using Interview.Data.Teams.Keys;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Reports;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Mocks.Rounds;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Assessing;

/// <summary>One owner removes another one, who is in the middle of an interview.</summary>
public sealed class RemovalTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_open_room_closes_the_candidate_is_told_and_the_owner_is_asked_about_the_key()
    {
        var (team, room, joining) = await Prepare();
        var (owner, candidate) = ((await CreateVisitor()).Page, (await CreateVisitor()).Page);
        await new AccountPages(owner, App).Register();
        await owner.GotoAsync(joining);
        await Press(owner, "Join the team");
        await Expect(owner.Locator(".team-tabs")).ToContainTextAsync(HiringTeam.Name);
        await Meet(team, room, candidate);
        Visitor.ExpectNotFound();

        await owner.GotoAsync($"{team.Address}/members");
        await Press(owner, $"Remove {team.Email}");
        await Press(owner, "Remove from the team");

        await Expect(Heading(Page)).ToHaveTextAsync("Page not found");
        await Expect(candidate.GetByText("Your interviewer has left this interview.")).ToBeVisibleAsync();
        await Expect(owner.GetByText($"{team.Email} made 1 API key.")).ToBeVisibleAsync();
        Assert.Empty(await Axe.Findings(owner, "leftovers"));
    }

    private static Task Press(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private static ILocator Heading(IPage page) => page.GetByRole(AriaRole.Heading, new() { Level = 1 });

    /// <summary>The team's first owner signs in, the candidate joins, and the clock starts.</summary>
    private async Task Meet(HiringTeam team, string room, IPage candidate)
    {
        await new AccountPages(Page, App) { Email = team.Email }.SignIn(HiringTeam.Password);
        await Expect(Page.GetByRole(AriaRole.Link, new() { Name = "Account", Exact = true })).ToBeVisibleAsync();
        await Page.GotoAsync(room);
        await candidate.GotoAsync(await Page.Locator("#invite").InputValueAsync());
        Assert.Empty(await Axe.Findings(candidate, "invitation to an interview"));
        await Press(candidate, "Join");
        await Press(Page, "Start the clock");
        await Expect(candidate.Locator("#lines > li").First).ToBeVisibleAsync();
    }

    /// <summary>Creates a team with an API key, a candidate's room, and an invitation for a second owner.</summary>
    private async Task<(HiringTeam Team, string Room, string Joining)> Prepare()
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
        var room = await services.GetRequiredService<CandidateMocks>().Create(
            user, id, (await team.Invite()).Candidate, "url-shortener", InterviewLevel.Senior, 45, null, Cancel);
        var key = await services.GetRequiredService<TeamStore>().Invite(user, id, TeamRole.Owner, Cancel);
        return (team, $"/mock/sessions/{room}", $"/teams/join/{key}");
    }
}
