using System.Globalization;
using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Data.Tests.Formats;
using Interview.EndToEnd.Tests.Accounts;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Mocks.Sessions;
using Interview.Practice.Planning;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Formats;

/// <summary>A user with an account who uses every feature that stores data, and notes what the pages show.</summary>
internal sealed class Ada(Visitor visitor, AppProcess app)
{
    private const string Plan = "one-week";

    /// <summary>Every setting differs from its default.</summary>
    private static readonly LearnerSettings Choices = new()
    {
        Theme = Theme.Dark,
        Motion = Motion.Reduced,
        IgnoresSingleKeys = true,
        AsksConfidence = true,
        DesiredRetention = 0.85,
        TimeZone = "Asia/Kathmandu",
        Level = InterviewLevel.Senior, // saved with the study plan
    };

    private readonly IPage _page = visitor.Page;
    private readonly AccountPages _pages = new(visitor.Page, app) { Email = "ada@example.org" };

    private ILocator Confidence => _page.Locator("fieldset.certainty input");

    public async Task<Shown> UseAll()
    {
        await PasskeyDevice.Connect(visitor);
        await _pages.Register();
        await Choose();
        var plan = await FollowPlan();
        var exam = await TakeExam();
        await Practice();
        var run = await LeaveHalfDone();
        await KeepAndReport();
        await Import();
        return new Shown(await SecureAccount(), exam, run, plan, Choices);
    }

    private async Task<AccountShown> SecureAccount()
    {
        await _page.GotoAsync("/account");
        await _pages.Press("Add a passkey");
        var passkey = await ReadRowId("remove-passkey-");
        await _page.GetByRole(AriaRole.Link, new() { Name = "Connect Forge" }).ClickAsync();
        await _pages.Press("Connect");
        var login = await ReadRowId("disconnect-");

        await _page.GotoAsync("/account/authenticator");
        await _pages.Press("Set up");
        var key = await _page.Locator("main p code").InnerTextAsync();
        await _page.Locator("input[name=code]").FillAsync(AuthenticatorApp.CodeOf(key));
        await _pages.Press("Turn on");
        var recovery = await _page.Locator(".recovery-codes code").First.InnerTextAsync();

        var cookie = (await visitor.Context.CookiesAsync())
            .Single(cookie => cookie.Name.Split('.')[0] == "interview").Value;
        return new AccountShown(
            _pages.Email,
            AccountPages.Password,
            key.Replace(" ", "", StringComparison.Ordinal),
            recovery,
            passkey,
            [.. login.Split('-', 2)],
            [.. cookie.Chunk(100).Select(letters => new string(letters))]);
    }

    /// <summary>Reads the ID at the end of a form's name.</summary>
    private async Task<string> ReadRowId(string prefix) =>
        (await _page.Locator($"[name=_handler][value^={prefix}]").InputValueAsync())[prefix.Length..];

    private async Task Choose()
    {
        await _page.GotoAsync("/settings");
        await Save(() => _page.GetByRole(AriaRole.Button, new() { Name = $"{Choices.Theme}" }).ClickAsync());
        await Save(() => _page.GetByLabel("Reduce motion").CheckAsync());
        await Save(() => _page.GetByLabel("Single-key shortcuts").UncheckAsync());
        await Save(() => _page.GetByLabel("Ask how confident I am").CheckAsync());
        await Save(() => _page.GetByRole(AriaRole.Slider).FillAsync(Text(100 * Choices.DesiredRetention)));
        await _page.GetByRole(AriaRole.Combobox, new() { Name = "Time zone" }).FillAsync(Choices.TimeZone!);
        await Save(() => _page.Locator(".mud-popover").GetByText(Choices.TimeZone!).ClickAsync());
    }

    /// <summary>Changes a setting and waits until it's saved.</summary>
    private Task<IResponse> Save(Func<Task> change) => _page.RunAndWaitForResponseAsync(
        change,
        answer => answer.Request.Method == "POST" && answer.Url.EndsWith("/settings", StringComparison.Ordinal));

    private async Task<PlanShown> FollowPlan()
    {
        await _page.GotoAsync($"/plans/{Plan}");
        var tomorrow = await _page.GetByLabel("When is your interview?").GetAttributeAsync("min");
        var first = DateOnly.Parse(tomorrow!, CultureInfo.InvariantCulture).AddDays(-1);
        await _page.GetByLabel("When is your interview?").ClearAsync();
        await _page.GetByLabel("Sat").UncheckAsync();
        await _page.GetByLabel("Sun").UncheckAsync();
        await _page.GetByRole(AriaRole.Button, new() { Name = "Make my plan" }).ClickAsync();
        await Expect(_page.Locator(".when")).ToBeVisibleAsync();

        await _page.GotoAsync("/guides/replication/why");
        await _page.GetByRole(AriaRole.Button, new() { Name = "Continue:" }).ClickAsync();
        await Expect(_page.Locator(".quiz-bar")).ToBeVisibleAsync();

        await _page.GotoAsync("/plans");
        var address = (await _page.Locator(".plan-calendar a[download]").GetAttributeAsync("href"))!;
        return new PlanShown(
            Plan,
            new StudyDates(first, Weekdays.All & ~(Weekdays.Saturday | Weekdays.Sunday)),
            [$"Read {first:O} replication/why", $"round {first:O} Distributed"],
            Path.GetFileNameWithoutExtension(address));
    }

    private async Task<ExamShown> TakeExam()
    {
        var quiz = await QuizPage.Start(_page, QuizMode.Exam, slug: "replication");
        var questions = Repository.Bank.FindQuiz("replication")!.Questions;
        foreach (var (index, question) in questions[..^1].Index()) // the last one stays unanswered
        {
            await quiz.FillIn(question, isRight: index % 3 != 1);
            await Confidence.Nth(index % 3).CheckAsync();
            await quiz.AdvanceTo(index + 2);
        }

        await _page.Locator("button[aria-pressed=false]").ClickAsync(); // the flag
        await quiz.OpenOverview();
        await quiz.Overview.GetByRole(AriaRole.Button).First.ClickAsync();
        await quiz.IsAt(1);
        await quiz.FillIn(questions[0], isRight: false); // a changed answer is a second try
        await quiz.Finish();
        var score = (await _page.Locator(".score").InnerTextAsync()).ReplaceLineEndings(" ");
        var levels = await _page.Locator(".calibration tbody tr").EvaluateAllAsync<string[]>("""
            rows => rows.map(row => [...row.cells].slice(0, 3).map(
                (cell, place) => place ? cell.innerText.replace(/\s/g, '') : cell.innerText[0]).join(' '))
            """);
        return new ExamShown(quiz.Session, score, [.. levels]);
    }

    /// <summary>Uses a hint and misses, and then reveals an answer.</summary>
    private async Task Practice()
    {
        await _page.GotoAsync("/practice?length=2&wish=Cram&kind=multiple-choice");
        await _page.GetByRole(AriaRole.Button, new() { Name = "Practice 2 questions" }).ClickAsync();
        var quiz = new QuizPage(_page);
        await quiz.IsAt(1);
        var question = Repository.Bank.Find(app.Database.QuestionAt(quiz.Session, 0))!;
        await _page.GetByRole(AriaRole.Button, new() { Name = "Hint" }).ClickAsync();
        await Expect(_page.Locator(".question-hint")).ToBeVisibleAsync();
        await quiz.FillIn(question, isRight: false);
        await Confidence.Last.CheckAsync();
        await quiz.Primary.ClickAsync();
        await quiz.Settle();

        await quiz.AdvanceTo(2);
        await quiz.Press("Show answer");
        await Expect(quiz.Verdict).ToBeVisibleAsync();
        await quiz.Finish();
        await Expect(_page.Locator(".score")).ToBeVisibleAsync();
    }

    /// <summary>Leaves a quiz unfinished at an ordering question.</summary>
    private async Task<RunShown> LeaveHalfDone()
    {
        const int Stop = 5;
        var quiz = await QuizPage.Start(_page, slug: "messaging");
        var questions = Repository.Bank.FindQuiz("messaging")!.Questions;
        for (var number = 1; number < Stop; number++)
        {
            await quiz.FillIn(questions[number - 1], isRight: number % 2 == 0);
            await Confidence.First.CheckAsync();
            await quiz.Primary.ClickAsync();
            await quiz.Settle();
            await quiz.AdvanceTo(number + 1);
        }

        return new RunShown(
            quiz.Session, Stop, [.. await quiz.Answer.Locator(".choice-text, .part-text").AllInnerTextsAsync()]);
    }

    private async Task KeepAndReport()
    {
        const string Item = "question/replication/quorum-overlap";
        await _page.GotoAsync($"/bookmarks/note/{Item}");
        await _page.GetByLabel("Your note").FillAsync("W + R > N");
        await _pages.Press("Save note");
        await _page.WaitForURLAsync("**/bookmarks");
        await _page.GotoAsync($"/report/{Item}");
        await _page.GetByLabel("Details").FillAsync("The source is gone.");
        await _pages.Press("Send report");
        await Expect(_page.Locator("h1")).ToHaveTextAsync("Thanks for your report");
    }

    private async Task Import()
    {
        await _page.GotoAsync("/questions/import");
        await _page.GetByLabel("File").SetInputFilesAsync(QuestionFile.WithPicture);
        await _pages.Press("Add to my questions");
        await Expect(_page.Locator("h1")).ToHaveTextAsync("1 question you added");
    }

    private static string Text(double number) => number.ToString(CultureInfo.InvariantCulture);
}
