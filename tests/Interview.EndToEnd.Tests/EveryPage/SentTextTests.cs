using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.Playback.Playground;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>Text that the server doesn't store stays in the tab after it's sent.</summary>
public sealed class SentTextTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const string History = "A 0..100 write x 7\nB 200..250 read x -> 7";

    private ILocator Text => Page.Locator("main textarea").First;

    private ILocator Result => Page.Locator(".try-result");

    [Theory]
    [InlineData("/try/programs"), InlineData("/try/log"), InlineData("/try/history")]
    public async Task A_text_that_was_run_survives_a_reload_and_Back_with_its_result(string address)
    {
        await Open($"{address}?example=none");
        var mine = await Text.InputValueAsync() + "\n\n";
        await Text.FillAsync(mine);
        await Run();

        await Page.ReloadAsync();

        await Expect(Text).ToHaveValueAsync(mine);
        await Expect(Page.Locator(".try-result > h2")).ToBeFocusedAsync();

        await Page.GetByRole(AriaRole.Link, new() { Name = "Docs", Exact = true }).ClickAsync();
        await Expect(Text).ToHaveCountAsync(0);
        await Page.GoBackAsync();

        await Expect(Text).ToHaveValueAsync(mine);
        await Expect(Result).ToBeVisibleAsync();
    }

    [Fact]
    public async Task An_edit_that_was_not_run_survives_a_reload_without_a_result()
    {
        await Open("/try/history");
        await Text.FillAsync(History);
        await Run();
        await Text.FillAsync($"{History}\nC 300");

        await Page.ReloadAsync(new() { WaitUntil = WaitUntilState.NetworkIdle });

        await Expect(Text).ToHaveValueAsync($"{History}\nC 300");
        await Expect(Page.GetByText("This text has no result yet.")).ToBeVisibleAsync();
        await Expect(Result).ToBeHiddenAsync();
    }

    [Fact]
    public async Task After_a_reload_a_typed_race_has_its_own_result_and_is_under_no_examples_tab()
    {
        await Open("/try/programs");
        var currentTab = Page.Locator("nav[aria-label=Examples] [aria-current]");
        await Expect(currentTab).ToHaveCountAsync(1);
        await Text.FillAsync((await Text.InputValueAsync()).Replace("likes", "votes", StringComparison.Ordinal));
        await Run();

        await Page.ReloadAsync();

        await Expect(currentTab).ToHaveCountAsync(0);
        await Expect(Result).ToContainTextAsync("votes");
        await Expect(Result).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_file_replaces_the_typed_text_and_survives_a_reload_until_it_is_discarded()
    {
        await Open("/try/history");
        var example = await Text.InputValueAsync();
        await Text.FillAsync("Typed");

        await Page.Locator("[type=file]").SetInputFilesAsync(new FilePayload
        {
            Name = "history.txt",
            MimeType = "text/plain",
            Buffer = System.Text.Encoding.UTF8.GetBytes(History),
        });
        await Expect(Text).ToHaveValueAsync(History);
        await Expect(Result).ToBeVisibleAsync();
        await Page.ReloadAsync();
        await Expect(Text).ToHaveValueAsync(History);
        await Press("Discard draft");

        await Expect(Text).ToHaveValueAsync(example);
        await Expect(Result).ToBeVisibleAsync();
    }

    [Fact]
    public async Task An_edit_of_a_long_links_text_survives_a_reload()
    {
        await Open($"/try/history#shared={UrlTextCodec.Encode(History, UrlTextCodec.MaxFragmentLength)}");
        await Expect(Text).ToHaveValueAsync(History);
        await Text.FillAsync($"{History}\nC 300..350 read x -> 7");

        await Page.ReloadAsync(new() { WaitUntil = WaitUntilState.NetworkIdle });

        await Expect(Text).ToHaveValueAsync($"{History}\nC 300..350 read x -> 7");
    }

    [Fact]
    public async Task A_links_verdict_is_not_shown_beside_restored_code()
    {
        await Open("/try/code");
        var code = await Text.InputValueAsync();
        await Open($"/try/code?run={UrlTextCodec.Encode(code, UrlTextCodec.MaxFragmentLength)}");
        await Expect(Page.Locator("#code-head .code-mark")).ToBeVisibleAsync();
        await Page.Locator(".cm-content").PressAsync("#");

        await Page.ReloadAsync();

        await Expect(Text).Not.ToHaveValueAsync(code);
        await Expect(Page.Locator("#code-head .code-mark")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_pasted_import_stays_until_its_questions_are_added()
    {
        const string Pasted = "## Which one survives a reboot?\n- [ ] A page cache\n- [x] A synced log";
        await Open("/questions/import");
        await Text.FillAsync(Pasted);
        await Press("Preview");
        await Expect(Page.Locator("h1")).ToHaveTextAsync("1 question found");

        await Open("/questions/import");
        await Expect(Text).ToHaveValueAsync(Pasted);

        await Press("Preview");
        await Expect(Page.Locator(".live:enabled")).ToHaveCountAsync(1);
        await Press("Add to my questions");
        await Expect(Page.Locator(".import-frame")).ToHaveCountAsync(0);
        await Open("/questions/import");
        await Expect(Text).ToBeEmptyAsync();
    }

    [Fact]
    public async Task A_problem_report_stays_until_the_server_has_taken_it()
    {
        const string Report = "/report/question/replication/quorum-overlap";
        await Open(Report);
        await Text.FillAsync("The second option is right, too.");
        Visitor.ExpectStatus(503);
        await Page.RouteAsync($"**{Report}", route => route.Request.Method == "POST"
            ? route.FulfillAsync(new() { Status = 503, Body = "Away" })
            : route.FallbackAsync());
        await Page.WaitForFunctionAsync("() => window.resendsForms");
        await Press("Send report");
        await Expect(Page.Locator("pending-save")).ToBeAttachedAsync();

        await Open(Report);
        await Page.UnrouteAllAsync();
        await Expect(Text).ToHaveValueAsync("The second option is right, too.");

        await Press("Send report");
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Thanks for your report");
        await Page.WaitForLoadStateAsync();
        await Open(Report);
        await Expect(Text).ToBeEmptyAsync();
    }

    [Fact]
    public async Task An_open_form_does_not_bring_back_a_visitor_who_deleted_their_data()
    {
        await Open("/bookmarks/note/scenario/ring");
        await Text.FillAsync("Private");
        await Expect(Page.Locator("saved-draft")).ToContainTextAsync("Draft saved");
        var other = await Page.Context.NewPageAsync();
        await other.GotoAsync("/account/data");
        await other.Locator("[name=sure]").CheckAsync();
        await other.GetByRole(AriaRole.Button, new() { Name = "Delete everything" }).ClickAsync();
        await Expect(other.Locator("main")).ToContainTextAsync("Your data is deleted");
        Visitor.ExpectNotFound();

        await Text.FillAsync("Private thoughts");

        await Expect(Page.Locator("saved-draft")).ToContainTextAsync("Not saved: this was deleted");
        Assert.DoesNotContain(
            "Private", await Page.EvaluateAsync<string>("JSON.stringify(localStorage)"), StringComparison.Ordinal);
    }

    private async Task Open(string address) =>
        await Page.GotoAsync(address, new() { WaitUntil = WaitUntilState.NetworkIdle });

    private Task Press(string name) =>
        Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true }).ClickAsync();

    private async Task Run()
    {
        await Page.Locator(".try-form .primary").ClickAsync();
        await Expect(Page.Locator(".try-result > h2")).ToBeFocusedAsync();
    }
}
