using Interview.Data;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Sessions;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Visitors;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Questions.Kinds.Open;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Assessing;

public sealed class DecidingTests(Chromium chromium, MailingAppProcess app)
    : BrowserTest(chromium, app), IClassFixture<MailingAppProcess>
{
    [Fact]
    public async Task A_manager_grades_zeros_with_Enter_declines_a_group_and_sends_the_decisions()
    {
        var team = await CreateTeamWithTwoAnswers();
        await new AccountPages(Page, App) { Email = team.Email }.SignIn(HiringTeam.Password);
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Account");
        await Page.GotoAsync($"{team.Address}/assessments/{team.Assessment}/mark");
        foreach (var heading in new[] { "Answer 1 of 2", "Answer 2 of 2" })
        {
            await Expect(Page.Locator("#answer")).ToHaveTextAsync(heading);
            await Page.WaitForLoadStateAsync();
            await Page.Keyboard.PressAsync("Enter");
        }

        await Page.GetByText("See the ranking").ClickAsync();
        await Page.GetByLabel("Passing score").FillAsync("60%");
        await Page.Keyboard.PressAsync("Enter");
        await Page.GetByLabel("Select everyone to decide in “Below").CheckAsync();
        await Expect(Page.Locator(".decision-bar output")).ToHaveTextAsync("2 selected");
        Assert.Empty(await Axe.Findings(Page, "a group is selected"));
        await Page.Locator(".decision-bar").GetByText("Decline").ClickAsync();
        var dialog = Page.GetByRole(AriaRole.Dialog, new() { Name = "Decline 2 candidates?" });
        Assert.Empty(await Axe.Findings(Page, "a reason is asked"));
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Decline and send" }).ClickAsync();

        await Expect(Page.Locator(".ranked + .round-status > *"))
            .ToHaveTextAsync(["Declined", "Sent", "Declined", "Sent"]);
        await Page.GetByRole(AriaRole.Link, new() { Name = "To decide" }).ClickAsync();
        await Expect(Page).ToHaveURLAsync($"{team.Address}/assessments/{team.Assessment}?show=decide");
    }

    private async Task<HiringTeam> CreateTeamWithTwoAnswers()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(TimeProvider.System)
            .AddSingleton(Repository.Bank)
            .AddInterviewData(new(DatabaseProvider.Sqlite, $"Data Source={App.Database.File}"))
            .BuildServiceProvider();
        var team = await HiringTeam.Create(
            services, TeamSetup.Terms, Repository.Bank.Questions.OfType<OpenQuestion>().First().Id);
        var seats = services.GetRequiredService<AssessmentSeats>();
        var sessions = services.GetRequiredService<QuizSessions>();
        foreach (var link in new[] { await team.Invite(), await team.Invite() })
        {
            var browser = await services.GetRequiredService<VisitorAccounts>().Create(cancel);
            await seats.Start(link.Key, browser, cancel);
            var (learner, session) = (await seats.Find(browser, link.Candidate, cancel))!;
            var answer = OpenQuestion.Submission("", "I don't know.");
            await sessions.Answer(new Submission(learner, session, 0, 1, answer, Confidence: null), cancel);
            await sessions.Finish(learner, session, cancel);
        }

        return team;
    }
}
