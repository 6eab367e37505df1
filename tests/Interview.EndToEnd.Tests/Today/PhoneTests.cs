using System.Globalization;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Order;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Today;

/// <summary>Tests phone use, with touch input and an unreliable network.</summary>
public sealed class PhoneTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    protected override bool HasServiceWorker => true;

    protected override bool IsPhone => true;

    [Fact]
    public async Task The_whole_quiz_is_answered_and_scored_by_touch()
    {
        await Page.GotoAsync($"/quiz/{QuizPage.Slug}");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Start practice" }).TapAsync();
        var quiz = new QuizPage(Page);
        foreach (var (index, question) in Repository.MainQuiz.Questions.Cast<ChoiceQuestion>().Index())
        {
            var isRight = index % 10 != 0;
            var choice = question.Options.First(option => option.IsRight == isRight);
            await quiz.IsAt(index + 1);
            await quiz.Options.Filter(new() { HasText = choice.Text.Plain }).TapAsync();
            await quiz.Primary.TapAsync();
            await quiz.Settle();
            await quiz.Verdict.TapAsync(); // otherwise, Check and Next are close enough to be a double tap
            await quiz.Primary.TapAsync();
        }

        await Expect(Page.Locator(".score")).ToHaveTextAsync("27 of 30");
    }

    [Fact]
    public async Task An_open_question_has_the_screen_to_itself_with_all_options_in_view()
    {
        var quiz = await QuizPage.Start(Page);

        await Expect(Page.Locator("header.site")).ToBeHiddenAsync();
        var (answer, row) = (await quiz.Options.Last.BoundingBoxAsync(), await quiz.Primary.BoundingBoxAsync());
        Assert.InRange(answer!.Y + answer.Height, 0, row!.Y);
        await Button("Hint").TapAsync();
        await Expect(Page.Locator(".question-hint")).ToBeVisibleAsync();
        Assert.Empty(await Axe.Findings(Page, "a question with a hint"));
    }

    [Fact]
    public async Task Steps_are_put_in_order_by_tapping_their_arrows()
    {
        var question = (OrderQuestion)Repository.Bank.Find("replication/order-a-price-change")!;
        await Page.GotoAsync($"/questions/{question.Id}");
        var steps = question.Steps.Select(step => Page.Locator(".part").Filter(new() { HasText = step.Text.Plain }));

        foreach (var step in steps.SelectMany(step => Enumerable.Repeat(step, question.Steps.Length - 1)))
        {
            await step.GetByLabel("Move down").TapAsync();
        }

        await Button("Check").TapAsync();
        await Expect(Page.Locator(".verdict:visible")).ToHaveTextAsync("Correct");
    }

    [Theory]
    [InlineData("/guides/fundamentals/protocols", "times out, sends it again")]
    [InlineData("/questions/consistency/drill-overlapping-writes", "read x → 2")]
    public async Task The_labels_of_a_diagram_fit_the_screen(string address, string words)
    {
        await Page.GotoAsync(address);
        var label = Page.Locator("main [role=img]:visible").GetByText(words);

        await label.EvaluateAsync("label => scrollBy(0, label.getBoundingClientRect().top - 200)");

        await Expect(label).ToBeInViewportAsync(new() { Ratio = 1 });
    }

    [Fact]
    public async Task Offline_todays_list_leads_to_its_questions_whose_answers_arrive_later()
    {
        await MakePlan();
        await Page.WaitUntilSaved("/practice/offline");
        await Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller");
        await Page.ReloadAsync();
        await Page.WaitUntilSaved("/", "Your next 10 minutes");
        Visitor.ExpectLostServer();
        await Visitor.Context.SetOfflineAsync(true);

        await Page.ReloadAsync();
        await Button("Start").TapAsync();
        var form = Page.Locator("offline-session form.question");
        await Expect(form.Locator("h2")).ToBeFocusedAsync();
        var question = Repository.Bank.Find((await form.GetAttributeAsync("data-id"))!)!;
        await new QuizPage(Page, form).FillIn(question, isRight: true);
        await Button("Check").TapAsync();

        await Expect(new QuizPage(Page).Verdict).ToBeVisibleAsync();
        await Expect(Page.Locator("[data-waiting]")).ToHaveTextAsync("1 answer is waiting.");
        await Visitor.Context.SetOfflineAsync(false);
        await Expect(Page.Locator("[data-waiting]")).ToBeEmptyAsync();
        await Page.GotoAsync($"/questions?topic={question.Topic}");
        await Expect(Page.Locator(".status-mark:is([data-status=Solved], [data-status=Missed])").First)
            .ToBeAttachedAsync();
    }

    [Fact]
    public async Task A_page_that_the_worker_missed_is_taken_over()
    {
        const string IsControlled = "() => navigator.serviceWorker.controller";
        await Page.GotoAsync("/guides");
        await Page.WaitForFunctionAsync(IsControlled);
        var browser = await Visitor.Context.NewCDPSessionAsync(Page);
        await Page.EvaluateAsync("() => window.isOld = true");

        // A hard reload bypasses the service worker, like a page that loads while the worker activates.
        await browser.SendAsync("Page.reload", new() { ["ignoreCache"] = true });

        await Page.WaitForFunctionAsync("() => !window.isOld");
        Assert.NotNull(await Page.WaitForFunctionAsync(IsControlled));
    }

    [Fact]
    public async Task A_page_that_is_slow_to_be_saved_does_not_replace_a_later_one()
    {
        await Page.GotoAsync("/service-worker.js");

        // The worker runs in the page, so that the test decides in which order its requests are answered.
        var saved = await Page.EvaluateAsync<string>("""
            async () => {
                const [answers, listeners] = [[], {}];
                const fetched = () => new Promise(resolve => answers.push(text => resolve(new Response(text))));
                Function("addEventListener", "fetch", "clients", document.body.textContent)(
                    (name, listener) => listeners[name] = listener, fetched, { async claim() {} });
                const save = () => new Promise(postMessage =>
                    listeners.message({ data: ["/"], ports: [{ postMessage }], waitUntil() {} }));
                const [earlier, later] = [save(), save()];
                answers[1]("with a plan");
                await later;
                answers[0]("without a plan");
                await earlier;
                return (await caches.match("/")).text();
            }
            """);

        Assert.Equal("with a plan", saved);
    }

    private ILocator Button(string name) => Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private async Task MakePlan()
    {
        await Page.GotoAsync("/plans/interview");
        var date = DateTime.UtcNow.AddDays(10).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        await Page.GetByLabel("When is your interview?").FillAsync(date);
        await Button("Make my plan").TapAsync();
        await Expect(Page.Locator(".day")).ToBeVisibleAsync();
    }
}
