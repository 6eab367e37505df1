using Interview.Data;
using Interview.Data.Accounts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Tests.Shortcuts;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Assessing;

/// <summary>A member has an interactive page open when they lose their role, or when the database goes down.</summary>
public sealed class OpenTeamPageTests(Chromium chromium, PostgreSqlAppProcess app)
    : BrowserTest(chromium, app), IClassFixture<PostgreSqlAppProcess>
{
    private ServiceProvider _otherNode = null!;
    private HiringTeam _team = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private ILocator Heading => Page.GetByRole(AriaRole.Heading, new() { Level = 1 });

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _otherNode = new ServiceCollection()
            .AddLogging()
            .AddSingleton(TimeProvider.System)
            .AddSingleton(Repository.Bank)
            .AddInterviewData(new(DatabaseProvider.PostgreSQL, ((PostgreSqlAppProcess)App).Connection))
            .BuildServiceProvider();
        _team = await HiringTeam.Create(_otherNode, TeamSetup.Terms, "replication/quorum-overlap");
        await new AccountPages(Page, App) { Email = _team.Email }.SignIn(HiringTeam.Password);
        await Expect(Page.GetByRole(AriaRole.Link, new() { Name = "Account", Exact = true })).ToBeVisibleAsync();
    }

    public override async ValueTask DisposeAsync()
    {
        await _otherNode.DisposeAsync();
        await base.DisposeAsync();
    }

    [Fact]
    public async Task The_set_editor_closes_after_a_removal()
    {
        await Page.GotoAsync($"{_team.Address}/sets/{_team.Set}");

        await ExpectPageToClose(FindButton("Add questions"), "click", newRole: null);
    }

    [Fact]
    public async Task The_question_editor_closes_after_a_demotion()
    {
        await Page.GotoAsync($"{_team.Address}/items/new");

        await ExpectPageToClose(Page.GetByRole(AriaRole.Tab).Last, "click", TeamRole.Reviewer);
    }

    [Fact]
    public async Task An_import_preview_closes_after_a_demotion()
    {
        await Page.GotoAsync($"{_team.Address}/items?add=paste");
        await Page.GetByLabel("Your text").FillAsync("Question\tA\tB\tAnswer\nWhich expires?\tMutex\tLease\tB");

        await ExpectPageToClose(Page.Locator(".import-card [type=checkbox]"), "change", TeamRole.Viewer);
    }

    [Fact]
    public async Task A_trial_run_closes_after_a_removal()
    {
        await Page.GotoAsync($"{_team.Address}/sets/{_team.Set}");
        await FindButton("Try it as a candidate").ClickAsync();

        await ExpectPageToClose(Page.Locator(".quiz .choice input").First, "click", newRole: null);
    }

    [Fact]
    public async Task The_set_editor_waits_for_the_database_and_then_saves()
    {
        var line = ((PostgreSqlAppProcess)App).Line;
        var notice = Page.GetByText("We'll keep trying.").Filter(new() { Visible = true });
        await Page.GotoAsync($"{_team.Address}/sets/{_team.Set}");
        await Expect(FindButton("Add a section")).ToBeEnabledAsync();

        line.Cut();
        try
        {
            await FindButton("Add a section").ClickAsync();
            await Expect(notice).ToBeInViewportAsync();
            await Page.GetByLabel("Title of the set").FillAsync("Staff");
        }
        finally
        {
            line.Restore();
        }

        await Expect(Page.Locator(".set-name saved-draft")).ToContainTextAsync("Saved");
        await Expect(notice).ToHaveCountAsync(0);
        await Page.ReloadAsync();
        await Expect(Heading).ToHaveTextAsync("Staff");
        await Expect(Page.GetByLabel("Section name")).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task The_error_bar_has_the_pages_text_color()
    {
        await Page.GotoAsync($"{_team.Address}/items?add=paste");

        var color = await Page.EvaluateAsync<string>("getComputedStyle(document.body).color");

        await Expect(Page.Locator("#blazor-error-ui")).ToHaveCSSAsync("color", color);
    }

    private ILocator FindButton(string name) => Page.GetByRole(AriaRole.Button, new() { Name = name });

    private async Task ExpectPageToClose(ILocator control, string eventName, TeamRole? newRole)
    {
        await Expect(control).ToBeEnabledAsync();
        await control.EvaluateAsync("control => { window.control = control; }");
        Visitor.ExpectNotFound();
        await ChangeMembership(newRole);

        // Any message reloads the page, so it may be gone already. Unlike a click, this survives a navigation.
        await Page.WaitForFunctionAsync(
            "name => { window.control?.dispatchEvent(new MouseEvent(name, { bubbles: true })); return true; }",
            eventName);

        await Expect(Heading).ToHaveTextAsync("Page not found");
    }

    /// <summary>A new owner gives the member another role, or removes them.</summary>
    private async Task ChangeMembership(TeamRole? newRole)
    {
        var teams = _otherNode.GetRequiredService<TeamStore>();
        var teamId = Guid.Parse(_team.Address.Split('/')[^1]);
        var member = (await _otherNode.GetRequiredService<UserManager<Account>>().FindByEmailAsync(_team.Email))!.Id;
        var actions = _otherNode.GetRequiredService<UserActions>();
        var owner = (await actions.Add($"new-{_team.Email}", null, Cancel)).Succeeded();
        await teams.Join(owner, (await teams.Invite(member, teamId, TeamRole.Owner, Cancel))!, Cancel);
        (newRole is { } role
            ? await teams.ChangeRole(owner, teamId, member, role, Cancel)
            : await teams.Remove(owner, teamId, member, Cancel)).Succeeded();
    }
}
