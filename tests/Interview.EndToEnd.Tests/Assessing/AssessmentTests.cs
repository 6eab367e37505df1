using Interview.Data;
using Interview.Data.Hiring.Assessing;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Judge;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Assessing;

public sealed class AssessmentTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private readonly List<string> _findings = [];
    private ServiceProvider _services = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(TimeProvider.System)
            .AddSingleton(Repository.Bank)
            .AddInterviewData(new(DatabaseProvider.Sqlite, $"Data Source={App.Database.File}"))
            .BuildServiceProvider();
    }

    public override async ValueTask DisposeAsync()
    {
        await _services.DisposeAsync();
        await base.DisposeAsync();
    }

    [Fact]
    public async Task A_candidate_gets_through_a_cut_connection_and_on_to_another_device_without_losing_an_answer()
    {
        var team = await Team(TeamSetup.Terms);
        var invited = await team.Invite();
        using var line = new CutLine(App.Address);
        await Page.GotoAsync($"{line.Address}assess/{invited.Key}");
        await Page.GetByText("It may have gone through").ClickAsync();
        await Expect(Page.GetByText("That's all there is to it.")).ToBeVisibleAsync();
        var laptop = await Start(Page);
        await laptop.PickAndSave(0);
        await laptop.AdvanceTo(2);

        Visitor.ExpectLostServer();
        line.Cut();
        await Expect(Page.GetByText("we'll send your answer")).ToBeVisibleAsync();
        await laptop.Inputs.Nth(1).CheckAsync(new() { Force = true });
        line.Restore();
        await laptop.IsAt(2);
        await laptop.IsSaved();
        await Expect(laptop.Inputs.Nth(1)).ToBeCheckedAsync();

        var other = await CreateVisitor();
        await other.Page.GotoAsync($"/assess/{invited.Key}");
        await Press(other.Page, "Continue here");
        var phone = new QuizPage(other.Page);
        await phone.IsAt(2);
        await Expect(phone.Inputs.Nth(1)).ToBeCheckedAsync();
        await Expect(Page.GetByText("so it's locked here")).ToBeVisibleAsync();
        await Expect(laptop.Inputs).ToHaveCountAsync(0);

        await phone.Finish();
        await Expect(Heading(other.Page)).ToHaveTextAsync("Submitted");
        var report = await team.Report(invited.Candidate);
        Assert.Equal([true, true, false], report.Items.Select(item => item.Response is not null));
        Assert.Equal([EvidenceKind.MovedDevice], report.Evidence.Select(evidence => evidence.Kind));
    }

    [Fact]
    public async Task A_click_on_next_counts_while_the_typed_answer_is_being_saved()
    {
        var team = await HiringTeam.Create(
            _services, TeamSetup.Terms, "concurrency/redlock-validity", "replication/quorum-overlap");
        var invited = await team.Invite();
        await Page.GotoAsync($"/assess/{invited.Key}");
        var quiz = await Start(Page);

        await Page.GetByRole(AriaRole.Textbox).FillAsync("7.5");
        // A person holds the button down for a moment, near its upper edge.
        await quiz.Primary.ClickAsync(new() { Delay = 150, Position = new() { X = 20, Y = 4 } });

        await quiz.IsAt(2);
    }

    [Fact]
    public async Task The_team_learns_that_a_candidate_left_and_how_much_was_pasted()
    {
        var team = await Team(TeamSetup.Terms with { RecordsFocus = true, RecordsPastes = true });
        var invited = await team.Invite();
        await Page.GotoAsync($"/assess/{invited.Key}");
        var quiz = await Start(Page);
        await Page.WaitForLoadStateAsync(LoadState.NetworkIdle);

        await Sends("dispatchEvent(new Event('blur'))");
        await Sends("dispatchEvent(new Event('focus'))");
        await Sends("""
            const clipboardData = new DataTransfer();
            clipboardData.setData("text", "12345");
            document.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
            """);

        await quiz.Finish();
        await Expect(Heading(Page)).ToHaveTextAsync("Submitted");
        var evidence = (await team.Report(invited.Candidate)).Evidence;
        Assert.Equal(
            [(EvidenceKind.LeftPage, 0), (EvidenceKind.CameBack, 0), (EvidenceKind.Pasted, 5)],
            evidence.Select(evidence => (evidence.Kind, evidence.Size)));
    }

    [Fact]
    public async Task No_page_of_an_assessment_has_a_finding()
    {
        var team = await Team(TeamSetup.Terms with { Shows = CandidateView.Score });
        var invited = await team.Invite();
        await Page.GotoAsync($"/assess/{await team.OpenToAll(most: 1)}");
        await RunAxe("public link");
        await Page.GotoAsync($"/assess/{invited.Key}");
        await RunAxe("invitation");
        var quiz = await Start(Page);
        await quiz.PickAndSave(0);
        await RunAxe("question");
        await quiz.OpenOverview();
        await RunAxe("all questions");
        await quiz.Overview.GetByLabel("Question 2, unanswered", new() { Exact = true }).ClickAsync();
        await quiz.IsAt(2);
        await Expect(quiz.Overview).ToBeHiddenAsync();
        var other = await CreateVisitor();
        await other.Page.GotoAsync($"/assess/{invited.Key}");
        _findings.AddRange(await Axe.Findings(other.Page, "another device"));
        await quiz.Finish();
        await Expect(Heading(Page)).ToHaveTextAsync("Submitted");
        await RunAxe("end");

        Assert.True(_findings.Count == 0, string.Join('\n', _findings));
    }

    [Fact]
    public async Task A_candidate_tries_code_and_what_stands_in_the_editor_at_the_end_counts()
    {
        var exercise = Repository.Bank.Exercises[0];
        var team = await HiringTeam.Create(_services, TeamSetup.Terms, exercise.Id);
        var invited = await team.Invite();
        await Page.GotoAsync($"/assess/{invited.Key}");
        var quiz = await Start(Page);
        var editor = Page.Locator(".cm-content");

        await editor.Rewrite(exercise.Mistakes[0].Code);
        await editor.PressAsync("Enter"); // a new line, not the main button
        await Press(Page, "Test my code");
        await Expect(Page.Locator(".code-mark"))
            .ToHaveAttributeAsync("data-verdict", exercise.Mistakes[0].Verdict.Word());
        await Expect(Page.Locator("code-run:defined")).ToBeVisibleAsync();
        Assert.Empty(await Axe.Findings(Page, "a run"));
        await editor.Rewrite(exercise.Solutions[0].Code);
        await quiz.Finish();

        await Expect(Heading(Page)).ToHaveTextAsync("Submitted");
        var answer = Assert.Single((await team.Report(invited.Candidate)).Items);
        Assert.Equal((exercise.Solutions[0].Code, Verdict.Holds), (answer.Response, answer.Verdict));
    }

    [Fact]
    public async Task A_candidate_on_another_page_is_found_by_typing_and_the_forms_follow_the_list()
    {
        var team = await Team(TeamSetup.Terms);
        await new AccountPages(Page, App) { Email = team.Email }.SignIn(HiringTeam.Password);
        await Expect(Heading(Page)).ToHaveTextAsync("Account");
        await Page.GotoAsync($"{team.Address}/assessments/{team.Assessment}/invite");
        await Page.Locator("[name=people]").FillAsync(
            string.Join('\n', Enumerable.Range(1, 52).Select(number => $"Guest {number} <p{number}@example.org>")));
        await Page.Locator("#send").ClickAsync();
        await Page.GetByRole(AriaRole.Link, new() { Name = "See who's invited" }).ClickAsync();
        var rows = Page.Locator("#candidates tbody tr");
        await Expect(rows).ToHaveCountAsync(50);

        await Page.GetByLabel("Find a candidate").FillAsync("p52");

        await Expect(rows).ToHaveCountAsync(1);
        Assert.Empty(await Axe.Findings(Page, "one candidate found"));
        await Press(Page, "More for Guest 52");
        await Page.GetByRole(AriaRole.Menuitem, new() { Name = "Withdraw" }).ClickAsync();
        await Press(Page, "Withdraw");
        await Expect(rows).ToContainTextAsync("Withdrawn");

        await Press(Page, "More for Guest 52");
        await Page.GetByRole(AriaRole.Menuitem, new() { Name = "New link" }).ClickAsync();
        await Expect(Page.GetByLabel("Link only")).ToBeInViewportAsync();
        await Expect(rows).ToHaveCountAsync(1);
        await Expect(rows).Not.ToContainTextAsync("Withdrawn");
    }

    [Fact]
    public async Task A_refused_invitation_keeps_its_list_and_its_preview()
    {
        var team = await Team(TeamSetup.Terms);
        await new AccountPages(Page, App) { Email = team.Email }.SignIn(HiringTeam.Password);
        await Expect(Heading(Page)).ToHaveTextAsync("Account");
        await Page.GotoAsync($"{team.Address}/assessments/{team.Assessment}/invite");
        var people = Page.Locator("[name=people]");
        await people.FillAsync("Ann <ann@example.org>");
        await Page.Locator("#send").ClickAsync();
        await Page.GetByRole(AriaRole.Link, new() { Name = "Invite more people" }).ClickAsync();
        await Expect(people).ToHaveValueAsync("");

        await people.FillAsync("Ann <ann@example.org>");
        await Page.Locator("#send").ClickAsync();

        await Expect(Page.GetByText("Nothing sent yet.")).ToBeInViewportAsync();
        await Expect(people).ToHaveValueAsync("Ann <ann@example.org>");
        await people.FillAsync("Ann <ann@example.org>\nBen <ben@example.org>");
        await Expect(Page.Locator("[data-previewed]").GetByText("ben@example.org").First).ToBeVisibleAsync();
        await Press(Page, "Invite only new people");
        await Expect(Page.GetByLabel("Invitation for Ben")).ToBeVisibleAsync();
    }

    private static async Task<QuizPage> Start(IPage page)
    {
        await Press(page, "Start the clock");
        var quiz = new QuizPage(page);
        await quiz.IsAt(1);
        return quiz;
    }

    private static Task Press(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private static ILocator Heading(IPage page) => page.GetByRole(AriaRole.Heading, new() { Level = 1 });

    private Task<HiringTeam> Team(AssessmentTerms terms) => HiringTeam.Create(
        _services,
        terms,
        "replication/quorum-overlap",
        "replication/quorum-two-down",
        "concurrency/redlock-validity");

    /// <summary>Runs a script and waits for the page to report the resulting activity.</summary>
    private Task<IResponse> Sends(string script) => Page.RunAndWaitForResponseAsync(
        () => Page.EvaluateAsync($"() => {{ {script} }}"), "**/assess/evidence");

    private async Task RunAxe(string state) =>
        _findings.AddRange([.. await Axe.Findings(Page, state), .. await Adapting.Faults(Page)]);
}
