using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Mocks;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

/// <summary>A form waits as a circuit does. <see cref="Quizzes.StalledConnectionTests"/> covers the quiz.</summary>
public sealed class WaitingTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string QuestionUrl = "/questions/replication/quorum-overlap";
    private const string Waiting = "Waiting for the server. You don't need to press again.";

    private SoloPage Solo => new(Page);

    [Fact]
    [Trait("Category", "CI")]
    public async Task A_solo_mock_says_that_it_is_waiting_and_does_not_count_that_time()
    {
        await Solo.Start();
        var clock = Page.Locator("[kind=answering]");
        var button = Solo.Button("I'm done asking");
        var held = await HoldPosts();

        await button.ClickAsync();
        await Expect(button).ToHaveAttributeAsync("aria-busy", "true");
        var seconds = await clock.EvaluateAsync<string>("clock => String(clock.seconds)");
        var time = await clock.Locator("time").InnerTextAsync();
        await Expect(Page.NoticeLines()).ToHaveTextAsync([Waiting]);
        Assert.Equal(time, await clock.Locator("time").InnerTextAsync());
        held.SetResult();

        await Expect(Solo.Button("Next")).ToBeVisibleAsync();
        await Expect(Page.Notice()).ToBeHiddenAsync();
        await Expect(clock).ToHaveAttributeAsync("seconds", seconds);
        await Expect(clock.Locator("time")).ToHaveTextAsync(time);
    }

    [Fact]
    public async Task A_question_that_waits_for_its_verdict_says_so_and_ignores_a_second_press()
    {
        var card = await OpenQuestion(App.Address);
        var posts = 0;
        Page.Request += (_, request) => posts += request.Method == "POST" ? 1 : 0;
        var held = await HoldPosts();

        await card.Primary.ClickAsync();
        await Expect(card.Primary).ToHaveAttributeAsync("aria-busy", "true");
        await Expect(Page.NoticeLines()).ToHaveTextAsync([Waiting]);
        await card.Primary.ClickAsync();
        held.SetResult();

        await Expect(card.Verdict).ToBeVisibleAsync();
        await Expect(Page.Notice()).ToBeHiddenAsync();
        await Expect(Page.Locator("button[aria-busy]")).ToHaveCountAsync(0);
        Assert.Equal(1, posts);
    }

    [Fact]
    public async Task A_form_names_a_stopped_app_and_is_sent_again_once_it_is_back()
    {
        using var line = new CutLine(App.Address);
        var card = await OpenQuestion(line.Address);
        await Page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        Visitor.ExpectLostServer();

        line.Cut();
        await card.Primary.ClickAsync();
        await Expect(Page.GetByText("Interview isn't running")).ToBeVisibleAsync();
        line.Restore();

        await Expect(card.Verdict).ToBeVisibleAsync();
        await Expect(Page.Notice()).ToBeHiddenAsync();
    }

    [Fact]
    public async Task A_solo_mock_with_an_unsaved_draft_names_a_stopped_app_and_continues_on_one_press()
    {
        using var line = new CutLine(App.Address);
        await Solo.Start();
        await Solo.Press("I'm done asking", "Next");
        await Page.GotoAsync(new Uri(line.Address, new Uri(Page.Url).PathAndQuery).ToString());
        await Page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        Visitor.ExpectLostServer();

        line.Cut();
        await Solo.Field.FillAsync("70");
        await Solo.Button("Check").ClickAsync();
        await Expect(Page.GetByText("Interview isn't running")).ToBeVisibleAsync();
        await Expect(Page.GetByText("Waiting for the server")).ToBeHiddenAsync();
        line.Restore();

        await Expect(Page.Locator("[data-state=InRange]")).ToHaveCountAsync(1);
        await Expect(Page.Notice()).ToBeHiddenAsync();
    }

    [Fact]
    public async Task An_answer_whose_response_is_lost_stays_on_the_screen_and_counts_once()
    {
        const string Question = "consensus/old-term-entry";
        await Solo.Start(); // A new visitor has no cookie until a response arrives.
        var card = await OpenQuestion(App.Address, $"/questions/{Question}");
        await Page.WaitForFunctionAsync("() => window.resendsForms");
        await LoseResponses(2);

        await card.Primary.ClickAsync();

        await Expect(Page.NotSavedYet()).ToBeVisibleAsync();
        await Expect(card.Verdict).ToBeVisibleAsync();
        await Expect(Page.Notice()).ToBeHiddenAsync();
        Assert.Single(App.Database.Scores(Question));
    }

    [Fact]
    [Trait("Category", "CI")]
    public async Task A_step_of_a_mock_whose_response_is_lost_goes_on_without_a_complaint()
    {
        await Solo.Start();
        await Page.WaitForFunctionAsync("() => window.resendsForms");
        await LoseResponses(1);

        await Solo.Button("I'm done asking").ClickAsync();

        await Expect(Page.NotSavedYet()).ToBeVisibleAsync();
        await Expect(Solo.Button("Next")).ToBeVisibleAsync();
        await Expect(Page.Locator(".question-notice[data-warning]")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Typing_while_offline_withdraws_a_press_and_a_solo_mock_counts_time_again()
    {
        await Solo.Start();
        await Page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        Visitor.ExpectLostServer();
        await Visitor.Context.SetOfflineAsync(true);
        await Solo.Button("I'm done asking").ClickAsync();
        await Expect(Page.Notice()).ToBeVisibleAsync();

        await Page.Locator("main :is(textarea, [type=text])").Visible().First.FillAsync("How many?");
        await Visitor.Context.SetOfflineAsync(false);

        await Expect(Page.Notice()).ToBeHiddenAsync();
        var time = Page.Locator("[kind=answering] time");
        await Expect(time).Not.ToHaveTextAsync(await time.InnerTextAsync());
    }

    [Fact]
    public async Task A_form_that_loads_a_new_page_waits_in_the_same_way()
    {
        await Page.GotoAsync("/mock/url-shortener");
        await Page.Keyboard.PressAsync("Tab");
        await Page.WaitForFunctionAsync("() => customElements.get('pending-save')");
        var held = await HoldPosts();

        // The page can't be queried while it navigates, so it reports what it shows by itself.
        var shown = await Page.RunAndWaitForConsoleMessageAsync(
            () => Page.EvaluateAsync("""
                () => {
                  const notice = document.querySelector(".reconnect");
                  const button = document.querySelector("main [method=post] .primary");
                  new MutationObserver(() => console.info(`${button.ariaBusy}: ${notice.innerText.trim()}`))
                    .observe(notice, { attributeFilter: ["data-message"] });
                  button.click();
                }
                """));
        held.SetResult();

        Assert.Equal($"true: {Waiting}", shown.Text);
        await Expect(Solo.Button("I'm done asking")).ToBeVisibleAsync();
    }

    private async Task<QuizPage> OpenQuestion(Uri site, string url = QuestionUrl)
    {
        await Page.GotoAsync(new Uri(site, url).ToString());
        await Page.UntilReady();
        var card = new QuizPage(Page);
        await card.Inputs.First.CheckAsync(new() { Force = true });
        return card;
    }

    /// <summary>Keeps every submitted form from reaching the server until the result is set.</summary>
    private async Task<TaskCompletionSource> HoldPosts()
    {
        var held = new TaskCompletionSource();
        await Page.RouteAsync("**/*", async route =>
        {
            if (route.Request.Method == "POST")
            {
                await held.Task;
            }

            await route.ContinueAsync();
        });
        return held;
    }

    /// <summary>Lets the app handle some posts, but answers them as a proxy does when the app has just died.</summary>
    private async Task LoseResponses(int count)
    {
        Visitor.ExpectStatus(503);
        await Page.RouteAsync("**/*", async route =>
        {
            if (route.Request.Method != "POST" || count-- <= 0)
            {
                await route.ContinueAsync();
                return;
            }

            await route.FetchAsync(new() { MaxRedirects = 0 });
            await route.FulfillAsync(new() { Status = 503, ContentType = "text/html", Body = "<h1>Unavailable</h1>" });
        });
    }
}
