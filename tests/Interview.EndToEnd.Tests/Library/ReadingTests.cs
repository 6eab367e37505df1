using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Library;

public sealed class ReadingTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Theory]
    [InlineData("/bookmarks")] // has no stylesheet of its own
    [InlineData("/progress")] // has one, whose element the next page reuses
    public async Task After_a_link_a_page_is_not_shown_before_its_stylesheet_has_loaded(string from)
    {
        const string Opacity = "getComputedStyle(document.querySelector('main')).opacity";
        var asked = new TaskCompletionSource<IRoute>();
        await Page.RouteAsync("**/practice.*.css", route => asked.SetResult(route));
        await Page.GotoAsync(from);
        await Page.EvaluateAsync($$"""
            Blazor.addEventListener("enhancedload", () => { window.atFirst = {{Opacity}}; });
            document.addEventListener("load", () => setTimeout(() => { window.atLast = {{Opacity}}; }), true);
            """);

        await Page.GetByRole(AriaRole.Banner).GetByRole(AriaRole.Link, new() { Name = "Practice" }).ClickAsync();
        await (await asked.Task).ContinueAsync();

        await Page.WaitForFunctionAsync("() => window.atLast");
        Assert.Equal(["0", "1"], await Page.EvaluateAsync<string[]>("[atFirst, atLast]"));
    }

    [Fact]
    public async Task A_design_opens_on_the_finished_diagram_and_builds_it_up_as_you_read()
    {
        var (title, queue) = (Page.Locator("growing-diagram .now b"), Page.Locator(".wide .node.queue .name"));
        await Page.SetViewportSizeAsync(1280, 1080); // The buttons are in view, so clicking one doesn't scroll first.
        await Page.GotoAsync("/designs/url-shortener");
        await Expect(Page.GetByLabel("Next step")).ToBeVisibleAsync();
        await Expect(title).ToHaveTextAsync("The whole design");
        await Expect(queue).ToBeVisibleAsync();

        await Page.GetByLabel("Next step").ClickAsync();
        await Expect(title).ToHaveTextAsync("Who uses it");
        await Expect(queue).ToBeHiddenAsync();

        await Page.Locator("#red-flags").ScrollIntoViewIfNeededAsync();
        await Expect(title).ToHaveTextAsync("A hot link leaves the cache");
        await Expect(queue).ToBeVisibleAsync();

        await Page.GetByLabel("Previous step").ClickAsync();
        await Expect(title).ToHaveTextAsync("A replica is behind");
    }

    [Fact]
    public async Task Questions_are_filtered_as_one_types_and_chooses_and_the_address_keeps_it()
    {
        var heading = Page.GetByRole(AriaRole.Heading, new() { Level = 1 });
        var words = Page.GetByRole(AriaRole.Searchbox, new() { Name = "Search questions" });
        await Page.GotoAsync("/questions?q=lease");
        await words.FillAsync("replicas down");
        await Page.WaitForURLAsync("**/questions?q=replicas+down");
        await Expect(words).ToBeFocusedAsync();
        var count = (await heading.InnerTextAsync()).Split(' ')[0];
        await Expect(Page.Locator("#filter-status [aria-current]")).ToHaveTextAsync($"All {count}");

        await Page.GetByText("More filters").ClickAsync();
        await Page.GetByRole(AriaRole.Combobox, new() { Name = "Level" }).SelectOptionAsync("2");
        await Page.WaitForURLAsync("**level=2");
        await Expect(heading).Not.ToContainTextAsync(count);
        var found = await heading.InnerTextAsync();

        await Page.ReloadAsync();

        await Expect(heading).ToHaveTextAsync(found);
        await Page.GetByRole(AriaRole.Link, new() { Name = "Two of three replicas are down" }).ClickAsync();
        await Page.WaitForURLAsync("**/questions/replication/quorum-two-down?list=*");
        await Page.GoBackAsync();
        await Expect(heading).ToHaveTextAsync(found);
    }

    [Fact]
    public async Task A_question_is_answered_without_a_circuit()
    {
        await Page.GotoAsync("/questions/replication/quorum-two-down");
        await Page.GetByRole(AriaRole.Button, new() { Name = "Check" }).ClickAsync();
        await Expect(Page.Locator(".question-notice")).ToHaveTextAsync("Choose an answer first.");
        await Page.GetByText("Writes but not reads").ClickAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Check" }).ClickAsync();

        await new QuizPage(Page).Settle();
        await Expect(Page.Locator(".verdict:visible")).ToHaveTextAsync("Not quite");
        await Expect(Page.Locator(".misconception:visible")).ToContainTextAsync("Hints keep the guarantee");
        Assert.Equal(0, Visitor.Circuits);
    }

    [Fact]
    public async Task A_guide_is_found_by_keyboard_alone_in_spite_of_a_slip()
    {
        await Page.GotoAsync("/search");
        await Page.GetByRole(AriaRole.Searchbox).FocusAsync();
        await Page.Keyboard.TypeAsync("quroum");
        await Page.WaitForURLAsync("**/search?q=quroum");
        await Page.Locator("#filter-in a", new() { HasText = "Guides" }).PressAsync("Enter");
        await Expect(Page.Locator("#filter-in [aria-current]")).ToContainTextAsync("Guides");
        var guide = Page.GetByRole(AriaRole.Link, new() { Name = "Quorums", Exact = true });
        await guide.FocusAsync();
        await Page.Keyboard.PressAsync("Enter");
        await Page.WaitForURLAsync("**/guides/replication/quorum");
        Assert.Equal(0, Visitor.Circuits);
    }

    [Fact]
    public async Task A_search_that_finds_nothing_says_so_and_leads_back()
    {
        await Page.GotoAsync("/questions?q=xylophone-zzz");
        await Expect(Page.GetByText("No question matches.")).ToBeVisibleAsync();

        await Page.GetByRole(AriaRole.Link, new() { Name = "Clear filters" }).ClickAsync();

        await Expect(Page.Locator(".question-row")).ToHaveCountAsync(20);
        await Expect(Page.GetByRole(AriaRole.Searchbox, new() { Name = "Search questions" })).ToBeHiddenAsync();
    }

    [Fact]
    public async Task A_number_is_typed_and_marked()
    {
        await Page.GotoAsync("/questions/concurrency/redlock-validity");
        await Page.GetByLabel("A number").FillAsync("many");
        await Page.Keyboard.PressAsync("Enter");
        await Expect(Page.Locator(".question-notice")).ToHaveTextAsync("Write a number in s.");

        await Page.GetByLabel("A number").FillAsync("0");
        await Page.Keyboard.PressAsync("Enter");

        await new QuizPage(Page).Settle();
        await Expect(Page.Locator(".verdict:visible")).ToHaveTextAsync("Not quite");
        await Expect(Page.Locator(".answer-panel")).ToContainTextAsync("Your answer: 0 s The run: 7.568 s");
    }

    [Fact]
    public async Task A_question_that_was_open_before_the_quiz_was_started_in_another_tab_can_still_be_answered()
    {
        await Page.GotoAsync("/questions/replication/quorum-two-down");
        await QuizPage.Start(await Visitor.Context.NewPageAsync());

        await Page.GetByText("Writes but not reads").ClickAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Check" }).ClickAsync();

        await new QuizPage(Page).Settle();
        await Expect(Page.Locator(".verdict:visible")).ToHaveTextAsync("Not quite");
    }

    [Fact]
    public async Task Pages_to_read_open_no_circuit_and_the_quiz_opens_one()
    {
        var quiz = await QuizPage.Start(Page);
        await quiz.Check(0);
        await quiz.Finish();
        await Expect(Page.Locator(".score")).ToBeVisibleAsync();
        Assert.Equal(1, Visitor.Circuits);

        string[] addresses =
        [
            Page.Url, "/", "/docs", "/docs/operating", "/scenarios", "/practice", "/guides",
            "/guides/load", "/guides/load/hot-key",
            "/designs", "/designs/url-shortener", "/glossary", "/sources", "/plans",
            "/questions", "/progress", "/coverage", "/coverage/load", "/coverage/quizzes/load",
        ];
        foreach (var address in addresses)
        {
            await Page.GotoAsync(address);
            await Expect(Page.GetByRole(AriaRole.Heading, new() { Level = 1 })).ToBeVisibleAsync();
        }

        Assert.Equal(1, Visitor.Circuits);
    }

    [Fact]
    public async Task The_widget_on_the_home_page_responds_without_a_circuit()
    {
        await Page.GotoAsync("/");
        var sentence = Page.Locator(".widget-sentence");
        await Expect(sentence).ToContainTextAsync("A read can miss the write");

        await Page.GetByRole(AriaRole.Slider, new() { Name = "Read quorum" }).PressAsync("End");

        await Expect(sentence).ToContainTextAsync("Every later read sees the saved write");
        Assert.Equal(0, Visitor.Circuits);
    }
}
