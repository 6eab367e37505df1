using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Library;

public sealed class SearchTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private ILocator Dialog => Page.Locator("dialog[open]");

    [Theory]
    [InlineData("/", "/")]
    [InlineData("/questions", "/")]
    [InlineData("/guides/replication", "Control+k")]
    public async Task A_key_opens_the_search_from_every_page_and_arrows_and_enter_lead_to_a_result(
        string address, string key)
    {
        await Page.GotoAsync(address);
        await Page.Keyboard.PressAsync(key);
        await Page.Keyboard.TypeAsync("quorum");
        var options = Dialog.GetByRole(AriaRole.Option);
        await Expect(options.First).ToHaveAttributeAsync("aria-selected", "true");
        Assert.Empty(await Axe.Findings(Page, $"search on {address}"));

        await Page.Keyboard.PressAsync("ArrowDown");
        await Expect(options.Nth(1)).ToHaveAttributeAsync("aria-selected", "true");
        var target = await options.Nth(1).GetAttributeAsync("href");
        await Page.Keyboard.PressAsync("Enter");

        await Page.WaitForURLAsync($"**{target}");
        await Expect(Dialog).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Enter_before_any_result_opens_the_full_search_which_leads_to_the_passage()
    {
        await Page.AddInitScriptAsync("""
            const send = fetch;
            window.fetch = (url, options) =>
              String(url).startsWith("/search/results") ? new Promise(() => {}) : send(url, options);
            """);
        await Page.GotoAsync("/guides");
        await Page.Keyboard.PressAsync("/");
        await Page.Keyboard.TypeAsync("why is kafka fast\n");

        await Page.Locator("#results tbody a").First.ClickAsync();

        await Expect(Page.Locator("#why-is-kafka-fast")).ToBeInViewportAsync();
    }

    [Fact]
    public async Task A_question_mark_lists_the_keys_and_escape_closes_the_list()
    {
        await Page.GotoAsync("/guides");

        await Page.Keyboard.PressAsync("?");
        await Expect(Dialog.GetByRole(AriaRole.Heading)).ToHaveTextAsync("Keyboard shortcuts");
        await Page.Keyboard.PressAsync("Escape");

        await Expect(Dialog).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Single_keys_can_be_turned_off_and_others_still_work()
    {
        await Page.GotoAsync("/settings");
        await Page.RunAndWaitForResponseAsync(
            () => Page.GetByLabel("Single-key shortcuts").UncheckAsync(),
            answer => answer.Request.Method == "POST" && answer.Url.EndsWith("/settings", StringComparison.Ordinal));
        await Page.GotoAsync("/questions/replication/quorum-overlap");

        await Page.Keyboard.PressAsync("/");
        await Page.Keyboard.PressAsync("?");
        await Page.Keyboard.PressAsync("1");
        await Expect(Page.Locator("dialog[open], .choice input:checked")).ToHaveCountAsync(0);

        await Page.Locator(".choice input").First.FocusAsync();
        await Page.Keyboard.PressAsync("2");
        await Expect(Page.Locator(".choice input").Nth(1)).ToBeCheckedAsync();
        await Page.Keyboard.PressAsync("Control+k");
        await Expect(Dialog).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Filters_recover_after_their_script_fails_to_download()
    {
        Visitor.ExpectLostServer();
        var failed = new TaskCompletionSource();
        Page.RequestFailed += (_, _) => failed.TrySetResult();
        await Page.RouteAsync("**/page-updates*.js", route => route.AbortAsync(), new() { Times = 1 });
        await Page.GotoAsync("/search");
        await Page.Locator("main input[name=q]").FillAsync("raft");
        await failed.Task.WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);

        await Page.Locator("main input[name=q]").FillAsync("quorum");

        await Expect(Page).ToHaveURLAsync(new Uri(App.Address, "/search?q=quorum").ToString());
    }

    [Fact]
    public async Task Filters_act_at_once_and_the_address_keeps_them()
    {
        await Page.GotoAsync("/search");
        await Expect(Page.GetByRole(AriaRole.Button, new() { Name = "Search", Exact = true })).ToBeHiddenAsync();
        await Page.Locator("main input[name=q]").FillAsync("quorum");
        await Page.WaitForURLAsync("**/search?q=quorum");
        await Page.Locator("#filter-in").GetByText("Guides").ClickAsync();
        await Page.WaitForURLAsync("**/search?q=quorum&in=guides");
        await Expect(Page.Locator("#filter-in [aria-current]")).ToContainTextAsync("Guides");
        await Expect(Page.Locator(".data-list tbody tr").First).ToContainTextAsync("Guide");
        var found = await Page.Locator(".count").InnerTextAsync();

        await Page.ReloadAsync();

        await Expect(Page.Locator(".count")).ToHaveTextAsync(found);
        await Expect(Page.Locator("#filter-in [aria-current]")).ToHaveTextAsync($"Guides {found.Split(' ')[0]}");
    }
}
