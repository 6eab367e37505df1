using System.Globalization;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Questions;
using Interview.Questions.Kinds.SingleChoice;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

/// <summary>What can be read without a connection, and what can't.</summary>
/// <remarks>The class has its own app, because one test kills it.</remarks>
public sealed class OfflineTests(Chromium chromium, AppProcess app)
    : BrowserTest(chromium, app), IClassFixture<AppProcess>
{
    private const string Guide = "/guides/replication/quorum";

    private ILocator Heading => Page.GetByRole(AriaRole.Heading, new() { Level = 1 });

    protected override bool HasServiceWorker => true;

    [Fact]
    public async Task A_guide_that_was_opened_can_be_read_offline_with_its_styles_and_typeface()
    {
        await Page.GotoAsync(Guide);
        await Page.WaitUntilSaved(Guide);

        await GoOffline();
        await Page.GotoAsync(Guide);

        await Expect(Heading).ToHaveTextAsync("Quorums");
        Assert.True(await Page.EvaluateAsync<bool>(
            "document.fonts.ready.then(fonts => [...fonts].some(font => font.status === 'loaded'))"));
    }

    [Fact]
    public async Task All_guides_are_saved_by_a_button()
    {
        await Page.GotoAsync("/guides");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Save all topics for offline" }).ClickAsync();
        await Expect(Page.GetByText("Saved. You can read all topics")).ToBeVisibleAsync(new() { Timeout = 120_000 });

        await GoOffline();
        foreach (var guide in new[] { "fundamentals/protocols", "consensus/raft-election", "load/hot-key" })
        {
            await Page.GotoAsync($"/guides/{guide}");
            await Expect(Page.Locator("article.guide")).ToBeVisibleAsync();
        }
    }

    [Fact]
    public async Task Every_saved_guide_draws_its_pictures_offline()
    {
        await Page.GotoAsync("/guides");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Save all topics for offline" }).ClickAsync();
        await Expect(Page.GetByText("Saved. You can read all topics")).ToBeVisibleAsync(new() { Timeout = 120_000 });
        await GoOffline();

        // Importing a painter loads all that it imports, so one page can check the pictures of every guide.
        var results = await Page.EvaluateAsync<string[]>(
            """
            async (guides) => {
                const results = [];
                for (const guide of guides) {
                    const html = await (await caches.match(guide)).text();
                    const page = new DOMParser().parseFromString(html, "text/html");
                    for (const { dataset } of page.querySelectorAll("scenario-widget")) {
                        const { race, picture } = JSON.parse(dataset.frame);
                        const painter = race ? "widget/race" : `stage/${picture.kind}`;
                        results.push(await import(`/simulations/${painter}.js`).then(() => "loaded", () => guide));
                    }
                }
                return results;
            }
            """,
            Repository.Bank.Guides.Select(guide => $"/guides/{guide.Topic}").ToArray());

        Assert.Equal("loaded", string.Join(' ', results.Distinct(StringComparer.Ordinal)));
    }

    [Fact]
    public async Task A_guide_that_was_opened_draws_its_picture_offline()
    {
        const string Commit = "/guides/transactions/two-phase-commit";
        await Page.GotoAsync(Commit);
        await Page.WaitUntilSaved(Commit);

        await GoOffline();
        await Page.ReloadAsync();
        await Page.Locator("scenario-widget").First.ScrollIntoViewIfNeededAsync();

        await Expect(Page.Locator(".widget-picture svg text").First).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Any_other_page_says_that_it_needs_a_connection_and_what_is_saved()
    {
        await Page.GotoAsync(Guide);
        await Page.WaitUntilSaved(Guide);

        await GoOffline();
        await Page.GotoAsync("/progress");
        await Expect(Heading).ToHaveTextAsync("Interview isn't running");
        await Expect(Page.Locator("saved-pages a")).ToHaveTextAsync(["Quorums"]);

        await Visitor.Context.SetOfflineAsync(false);
        await Page.GetByRole(AriaRole.Button, new() { Name = "Try again" }).ClickAsync();
        await Expect(Heading).Not.ToHaveTextAsync("Interview isn't running");
    }

    [Fact]
    public async Task Where_the_network_never_answers_a_saved_guide_is_shown_all_the_same()
    {
        using var line = new CutLine(App.Address);
        var address = $"{line.Address}{Guide[1..]}";
        await Page.GotoAsync(address);
        await Page.WaitUntilSaved(Guide);
        Visitor.ExpectLostServer();

        line.Stall();
        await Page.GotoAsync(address, new() { WaitUntil = WaitUntilState.Commit });

        await Expect(Heading).ToHaveTextAsync("Quorums");
    }

    [Fact]
    public async Task Signing_out_deletes_what_was_saved_to_read_and_leaves_recordings_and_unsent_text()
    {
        var account = new AccountPages(Page, App);
        await account.Register();
        await Page.GotoAsync(Guide);
        await Page.WaitUntilSaved(Guide);
        await Page.EvaluateAsync(
            """
            localStorage.setItem("unsent", "A cache");
            new Promise(resolve => indexedDB.open("recordings").onsuccess = () => resolve())
            """);

        await account.SignOut();

        await Page.WaitForFunctionAsync("() => !document.cookie.includes('signed-out')");
        Assert.False(await Page.EvaluateAsync<bool>($"caches.match('{Guide}').then(page => !!page)"));
        Assert.Equal("A cache", await Page.EvaluateAsync<string>("localStorage.getItem('unsent')"));
        Assert.True(await Page.EvaluateAsync<bool>(
            "indexedDB.databases().then(all => all.some(one => one.name === 'recordings'))"));
        await Page.WaitUntilSaved("/offline");
    }

    [Theory, InlineData("/practice", "requestSubmit"), InlineData("/practice", "submit"), InlineData(Guide, "submit")]
    public async Task Starting_practice_leads_to_the_saved_questions(string page, string method)
    {
        await Page.GotoAsync("/practice");
        await Page.WaitUntilSaved("/practice/offline");
        await Page.GotoAsync(page);
        await Page.Keyboard.PressAsync("Tab");
        await Page.WaitForFunctionAsync("() => window.resendsForms");
        await GoOffline();

        // submit() bypasses forms.js, as a press does before that script has loaded.
        await Page.Locator("form[data-offline]").EvaluateAsync($"form => form.{method}()");

        await Expect(Page).ToHaveURLAsync("/practice/offline");
        await Expect(Page.Locator("form.question")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task With_the_server_killed_todays_questions_are_answered_and_count_later()
    {
        await MakePlan();
        await Page.WaitUntilSaved("/practice/offline", "Read a design");
        await Page.ReloadAsync();
        await Page.WaitUntilSaved("/", "Read a design");
        int count;

        Visitor.ExpectLostServer();
        await App.Kill();
        try
        {
            await Page.GetByRole(AriaRole.Button, new() { Name = "Read a design" }).ClickAsync();
            await Expect(Page.Locator("main h2")).ToHaveTextAsync("This needs a connection");
            await Page.GetByText("Back to today's plan").ClickAsync();
            await Expect(Page.GetByText("this is a saved plan")).ToBeVisibleAsync();
            await new QuizPage(Page).Press("Start");
            count = await RevealAll("Question");
            await Expect(Page.Locator("main h2")).ToContainTextAsync($"{count} missed");
        }
        finally
        {
            await App.Start();
        }

        await Page.GetByText("Back to today's plan").ClickAsync();
        await Expect(Page.Locator(".day ol small").First).ToContainTextAsync("You missed it");
        await Page.GotoAsync("/progress");
        await Expect(Page.Locator(".subject-scores [data-missed]")).ToHaveCountAsync(count);
    }

    [Fact]
    public async Task A_missed_question_comes_back_once()
    {
        await OpenPracticeOffline();

        var count = await RevealAll("Question");

        Assert.Equal(count, await RevealAll("Retry"));
        await Expect(Page.Locator("main h2")).ToHaveTextAsync($"{count} missed");
    }

    [Fact]
    public async Task The_screen_gives_a_hint_and_explains_a_miss_even_after_a_reload()
    {
        var quiz = new QuizPage(Page);
        await OpenPracticeOffline();
        var question = await SkipTo(next => next is SingleChoiceQuestion { Hints.IsEmpty: false, Family: null });

        await quiz.Press("Hint");
        await Page.ReloadAsync();
        await Expect(quiz.Hints).ToHaveCountAsync(1);
        await quiz.FillIn(question, isRight: false);
        await quiz.Press("Check");

        await Expect(quiz.Verdict).ToHaveTextAsync("Not quite");
        await Expect(Page.Locator(".misconception:visible")).ToHaveCountAsync(1);
        await quiz.Settle();
        await quiz.Answer.Locator("[data-state=right]").ClickAsync();
        await Expect(quiz.Verdict).ToHaveTextAsync("Why this one is right");
        var findings = await Axe.Findings(Page, "an offline question with its feedback");
        Assert.True(findings.Count == 0, string.Join('\n', findings));

        await Visitor.Context.SetOfflineAsync(false);
        await Page.WaitForFunctionAsync("() => !Object.keys(localStorage).join().includes('offline-answer')");
        await Expect(Page.Locator("[data-waiting]")).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_wrong_fix_for_a_race_runs_and_gets_another_try_even_after_a_reload()
    {
        const string Id = "messaging/two-pollers-one-timer";
        var quiz = new QuizPage(Page);
        await MakePlan(round: "Concurrency");
        await Page.WaitUntilSaved("/practice/offline", Id);
        await GoOffline();
        await Page.GotoAsync("/practice/offline");
        var question = await SkipTo(next => next.Id == Id);

        await quiz.FillIn(question, isRight: false);
        await quiz.Press("Check");
        await Page.ReloadAsync();
        await Expect(Page.Locator("scenario-widget:visible")).ToHaveAttributeAsync("data-outcome", "breaks");
        await Expect(quiz.Answer.Locator("[data-state=right]")).ToHaveCountAsync(0);
        await quiz.Press("Try again");
        await quiz.FillIn(question, isRight: true);
        await quiz.Press("Check");

        await Expect(quiz.Verdict).ToHaveTextAsync("Correct on your second try");
    }

    private async Task MakePlan(string round = "Design")
    {
        await Page.GotoAsync("/plans/interview");
        await Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller");
        await Page.GetByLabel("When is your interview?")
            .FillAsync(DateTime.UtcNow.AddDays(10).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture));
        await Page.GetByLabel("What's the interview's subject?").SelectOptionAsync(round);
        await new QuizPage(Page).Press("Make my plan");
    }

    private async Task OpenPracticeOffline()
    {
        await Page.GotoAsync("/practice");
        await Page.WaitUntilSaved("/practice/offline");
        await GoOffline();
        await Page.GotoAsync("/practice/offline");
    }

    private async Task<Question> SkipTo(Func<Question, bool> isWanted)
    {
        while (true)
        {
            var id = await Page.Locator("form.question").GetAttributeAsync("data-id");
            if (Repository.Bank.Find(id!) is { } question && isWanted(question))
            {
                return question;
            }

            await RevealAndContinue();
        }
    }

    /// <summary>Reveals as many answers as the counter announces, and returns that number.</summary>
    private async Task<int> RevealAll(string noun)
    {
        var counter = Page.Locator("[data-position]");
        var count = int.Parse((await counter.TextContentAsync())!.Split(' ')[3], CultureInfo.InvariantCulture);
        for (var number = 1; number <= count; number++)
        {
            await Expect(counter).ToHaveTextAsync($"{noun} {number} of {count} ·");
            await RevealAndContinue();
        }

        return count;
    }

    private async Task RevealAndContinue()
    {
        var quiz = new QuizPage(Page);
        await quiz.Press("Show answer");
        await quiz.Press("Next");
    }

    private Task GoOffline()
    {
        Visitor.ExpectLostServer();
        return Visitor.Context.SetOfflineAsync(true);
    }
}
