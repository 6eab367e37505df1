using Interview.Data;
using Interview.Data.Hiring.Assessing;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Assessing;

/// <summary>The class has its own app, because its test kills it.</summary>
public sealed class LiveInterviewTests(Chromium chromium, AppProcess app)
    : BrowserTest(chromium, app), IClassFixture<AppProcess>
{
    [Fact]
    public async Task The_candidate_sees_what_is_shown_and_notes_survive_an_outage()
    {
        await StartInterview();
        var candidate = await CreateVisitor();
        await candidate.Page.GotoAsync(await Page.Locator("#screen-link").InputValueAsync());
        await Press("Start");
        await Press("Show the candidate");
        await Expect(candidate.Page.Locator(".prompt")).ToBeVisibleAsync();
        await Expect(candidate.Page.Locator(".interview-run")).ToHaveCountAsync(0);

        Visitor.ExpectLostServer();
        candidate.ExpectLostServer();
        await App.Kill();
        await Page.GetByLabel("Notes", new() { Exact = true }).FillAsync("Drew the overlap");
        await Page.GetByLabel("Partly").CheckAsync();
        await Expect(Page.GetByText("Not saved yet")).ToBeVisibleAsync();
        await App.Start();
        await Page.ReloadAsync();

        await Expect(Page.Locator("#shown")).ToHaveTextAsync("Showing question 1");
        await Press("Play the run");
        await Expect(candidate.Page.Locator(".interview-run")).ToBeVisibleAsync();
        await Press("Next");
        await Press("Discard draft");
        await Press("Cancel");
        await Page.GetByLabel("Strong yes").CheckAsync();
        await Press("Submit scorecard");
        await Expect(Page.Locator(".scorecards")).ToContainTextAsync("Drew the overlap");
        await Expect(Page.Locator(".scorecards")).ToContainTextAsync("0.5 of 1");
        await Expect(candidate.Page.Locator(".prompt")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task After_a_reload_Next_still_moves_the_candidates_screen()
    {
        await StartInterview("replication/quorum-two-down", "replication/two-leaders-one-field");
        await Press("Start");
        await Press("Show the candidate");
        await Expect(Page.Locator("#shown")).ToHaveTextAsync("Showing question 1");

        await Page.ReloadAsync();
        await Expect(Page.Locator("#shown")).ToHaveTextAsync("Showing question 1");
        await Press("Next");
        await Press("Next");

        await Expect(Page.Locator("#shown")).ToHaveTextAsync("Showing question 3");
    }

    [Fact]
    public async Task The_candidates_next_question_starts_at_its_top()
    {
        await StartInterview("replication/quorum-two-down", "replication/two-leaders-one-field");
        var candidate = (await CreateVisitor()).Page;
        await candidate.SetViewportSizeAsync(390, 200);
        await candidate.GotoAsync(await Page.Locator("#screen-link").InputValueAsync());
        await Press("Start");
        await Press("Show the candidate");
        var first = await candidate.Locator(".prompt").InnerTextAsync();
        await candidate.EvaluateAsync("scrollTo({ top: document.body.scrollHeight, behavior: 'instant' })");
        Assert.True(await candidate.EvaluateAsync<bool>("scrollY > 0"));

        await Press("Next");

        await Expect(candidate.Locator(".prompt")).Not.ToHaveTextAsync(first, new() { UseInnerText = true });
        await candidate.WaitForLoadStateAsync();
        Assert.Equal(0, await candidate.EvaluateAsync<int>("scrollY"));
    }

    [Fact]
    public async Task A_button_that_showed_something_says_that_it_hides_it()
    {
        await StartInterview();
        await Press("Start");
        await Press("Show the candidate");
        await Expect(Page.Locator(".live-show button").First).ToHaveTextAsync("Hide the question");

        await Press("Play the run");
        await Expect(Page.Locator("#shown")).ToHaveTextAsync("Playing the run of question 1");
        await Press("Hide the run");
        await Expect(Page.Locator("#shown")).ToHaveTextAsync("Showing question 1");
        await Press("Hide the question");

        await Expect(Page.Locator("#shown")).ToHaveTextAsync("Showing nothing");
    }

    [Fact]
    public async Task The_interviewer_watches_the_candidate_draw_until_the_end()
    {
        await StartInterview();
        var candidate = await CreateVisitor();
        await candidate.Page.GotoAsync(await Page.Locator("#screen-link").InputValueAsync());

        await Press("Start");
        await Press("Show whiteboard");
        await candidate.Page.Locator("white-board .sheet")
            .DblClickAsync(new() { Position = new() { X = 200, Y = 140 } });
        await candidate.Page.Keyboard.TypeAsync("Outbox");
        await candidate.Page.Keyboard.PressAsync("Enter");
        await Expect(Page.Locator("white-board .sheet")).ToContainTextAsync("Outbox");
        await Press("End");

        await Expect(candidate.Page.Locator("h1")).ToHaveTextAsync("The interview has ended");
        await Page.GetByLabel("Strong yes").CheckAsync();
        await Press("Submit scorecard");
        await Expect(Page.Locator(".board-picture")).ToContainTextAsync("Outbox");
    }

    [Fact]
    public async Task Keeping_both_tabs_keeps_the_other_ones_choices()
    {
        await StartInterview();
        var other = await Page.Context.NewPageAsync();
        await other.GotoAsync(Page.Url);
        await other.GetByLabel("Go to").SelectOptionAsync("1 of 1");
        await other.GetByLabel("Partly").CheckAsync();
        await other.GetByLabel("Go to").SelectOptionAsync("Finish");
        await other.GetByLabel("Why?").FillAsync("Clear");
        await Expect(other.GetByText("Draft saved")).ToBeVisibleAsync();
        await other.CloseAsync();

        await Page.GetByLabel("Go to").SelectOptionAsync("Finish");
        await Page.GetByLabel("Strong yes").CheckAsync();
        await Press("Keep both");
        await Press("Submit scorecard");

        await Expect(Page.Locator(".scorecards")).ToContainTextAsync("Strong yes");
        await Expect(Page.Locator(".scorecards")).ToContainTextAsync("Clear");
        await Expect(Page.Locator(".scorecards")).ToContainTextAsync("0.5 of 1");
    }

    [Fact]
    public async Task Notes_on_a_candidate_who_was_deleted_meanwhile_are_kept_nowhere()
    {
        await StartInterview();
        await Press("Start");
        var notes = Page.GetByLabel("Notes", new() { Exact = true });
        await notes.FillAsync("Hesitant");
        await Expect(Page.GetByText("Draft saved")).ToBeVisibleAsync();
        var name = await Page.Locator("saved-draft [name=draft]").InputValueAsync();
        var ids = name.Split('/', '#');
        Visitor.ExpectNotFound();
        await using (var services = CreateServices())
        {
            var owner = Guid.Parse((await Page.Locator("saved-draft").GetAttributeAsync("owner"))!);
            await services.GetRequiredService<CandidateData>()
                .Delete(owner, Guid.Parse(ids[2]), Guid.Parse(ids[^1]), TestContext.Current.CancellationToken);
        }

        await notes.FillAsync("Hesitant at first");

        await Expect(Page.Locator("saved-draft")).ToContainTextAsync("Not saved: this was deleted");
        await notes.PressAsync("!");
        Assert.DoesNotContain(
            "Hesitant", await Page.EvaluateAsync<string>("JSON.stringify(localStorage)"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refusal_opens_the_step_of_its_form_and_keeps_the_notes()
    {
        await StartInterview();
        await Press("Start");
        var notes = Page.GetByRole(AriaRole.Textbox, new() { Name = "Notes", Exact = true });
        await notes.FillAsync("Hesitant");
        await Page.GetByLabel("Go to").SelectOptionAsync("Finish");
        await Page.Locator("#scorecard").EvaluateAsync("form => { form.noValidate = true; }");

        await Press("Submit scorecard");

        await Expect(Page.GetByText("Say whether you'd hire them.")).ToBeInViewportAsync();
        await Press("Back");
        await Expect(notes).ToHaveValueAsync("Hesitant");

        await Page.GetByLabel("Go to").SelectOptionAsync("Their link");
        await Page.GetByText("Change the panel").ClickAsync();
        await Page.Locator("[name=panel]").UncheckAsync();
        await Press("Save panel");

        await Expect(Page.Locator(".interview-settings [role=alert]")).ToBeInViewportAsync();
        await Press("Start");
        await Expect(notes).ToBeVisibleAsync();
        await Expect(notes).ToHaveValueAsync("Hesitant");
    }

    private Task Press(string button) =>
        Page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private ServiceProvider CreateServices() => new ServiceCollection()
        .AddLogging()
        .AddSingleton(TimeProvider.System)
        .AddSingleton(Repository.Bank)
        .AddInterviewData(new(DatabaseProvider.Sqlite, $"Data Source={App.Database.File}"))
        .BuildServiceProvider();

    private async Task StartInterview(params string[] laterQuestions)
    {
        await using var services = CreateServices();
        var team = await HiringTeam.Create(
            services, TeamSetup.Terms, ["replication/quorum-overlap", .. laterQuestions]);
        await new AccountPages(Page, App) { Email = team.Email }.SignIn(HiringTeam.Password);
        await Expect(Page.GetByRole(AriaRole.Link, new() { Name = "Account", Exact = true })).ToBeVisibleAsync();
        await Page.GotoAsync($"{team.Address}/sets/{team.Set}/interviews");
        await Page.GetByLabel("Candidate's name").FillAsync("Some Name");
        await Press("Create interview");
        await Expect(Page.Locator("#shown")).ToHaveTextAsync("Showing nothing");
    }
}
