using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

public sealed class PageAccessibilityTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private readonly List<string> _findings = [];

    [Theory]
    [InlineData("/quiz/distributed-systems-30")]
    [InlineData("/history")]
    [InlineData("/practice")]
    [InlineData("/practice?nothing=OnlyDue&module=consensus")]
    [InlineData("/progress")]
    [InlineData("/questions")]
    [InlineData("/questions?q=quorum&level=9")]
    [InlineData("/search?q=quroum&in=guides")]
    [InlineData("/search?q=quorum+zebra")]
    [InlineData("/bookmarks")]
    [InlineData("/questions/import")]
    [InlineData("/questions?kept=mine")]
    [InlineData("/bookmarks/note/scenario/raft-election")]
    [InlineData("/report/question/concurrency/redlock-validity")]
    [InlineData("/keys")]
    [InlineData("/offline")]
    [InlineData("/practice/last")]
    [InlineData("/coverage/reports")]
    [InlineData("/coverage")]
    [InlineData("/coverage/replication")]
    [InlineData("/coverage/quizzes/consensus?show=review")]
    [InlineData("/guides")]
    [InlineData("/guides/fundamentals/protocols")]
    [InlineData("/guides/load/load-balancer")]
    [InlineData("/guides/replication")]
    [InlineData("/guides/replication/lag")]
    [InlineData("/lookup")]
    [InlineData("/lookup/numbers-to-know")]
    [InlineData("/speak/design/chat/sizing")]
    [InlineData("/interview-day")]
    [InlineData("/interview-day/after?problem=date")]
    [InlineData("/practice/offline")]
    [InlineData("/mock")]
    [InlineData("/designs/url-shortener")]
    [InlineData("/designs/consensus")]
    [InlineData("/glossary")]
    [InlineData("/sources")]
    [InlineData("/plans")]
    [InlineData("/plans/interview?problem=date")]
    [InlineData("/quiz/exam")]
    [InlineData("/emails/off/key")]
    [InlineData("/docs")]
    [InlineData("/settings")]
    [InlineData("/docs/authoring")]
    [InlineData("/scenarios")]
    [InlineData("/scenarios?q=clock&module=nowhere")]
    [InlineData("/sandbox?acts=3000c0_3000x1-2&at=3400")]
    [InlineData("/code")]
    [InlineData("/code/blocking-queue")]
    [InlineData("/embed?page=/scenarios/quorum&note=Ours")]
    [InlineData("/try")]
    [InlineData("/try/code")]
    [InlineData("/try/history?example=overlap")]
    [InlineData("/try/history?example=two-objects")]
    [InlineData("/try/log?example=commit")]
    [InlineData("/try/log?example=wrong-clock")]
    [InlineData("/try/programs?example=lost-update")]
    [InlineData("/scenarios/quorum?n=99")]
    [InlineData("/scenarios/ring#numbers")]
    [InlineData("/scenarios/gossip#compare")]
    [InlineData("/scenarios/quorum?n=7&w=4&r=4&down=2&said=both")]
    [InlineData("/scenarios/quorum?n=3&w=2&r=2&down=2&sloppy=on&said=both")]
    [InlineData("/questions/concurrency/redlock-validity")]
    [InlineData("/docs/operating")]
    [InlineData("/account/sign-in?refused=passkey")]
    [InlineData("/account/register")]
    [InlineData("/account/forgot")]
    [InlineData("/account/reset")]
    [InlineData("/account/data")]
    [InlineData("/there-is-no-such-page")]
    [InlineData("/questions/no/such")]
    [InlineData("/quiz/none")]
    [InlineData("/quiz/distributed-systems-30/00000000-0000-0000-0000-000000000000")]
    [InlineData("/scenarios/none")]
    [InlineData("/error")]
    public async Task A_page_has_no_finding(string address)
    {
        Visitor.ExpectNotFound();
        await Page.GotoAsync(address);
        if (address.Contains("said=", StringComparison.Ordinal))
        {
            await Expect(Page.Locator("#set-n")).ToBeEnabledAsync();
        }

        await Look(address);
        Report();
    }

    [Fact]
    public async Task What_all_pages_have_has_no_finding_in_any_theme_on_any_screen()
    {
        await Page.GotoAsync("/");
        Assert.Empty(await Axe.Findings(Page, "home", inAllWays: true));
    }

    [Fact]
    public async Task A_question_page_that_is_answered_has_no_finding()
    {
        await Page.GotoAsync("/questions/replication/quorum-two-down");
        await Look("question page");
        await Page.GetByText("Writes but not reads").ClickAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Check" }).ClickAsync();
        await Expect(Page.Locator(".verdict")).ToBeVisibleAsync();
        await Look("question page, answered");
        Report();
    }

    [Fact]
    public async Task Words_that_only_the_dark_theme_hides_are_found()
    {
        await Page.SetContentAsync("""
            <!DOCTYPE html><html lang="en" style="color-scheme: light dark"><title>Dark</title>
            <main><h1>Dark</h1><p style="background: Canvas; color: light-dark(black, #333)">Words</p></main></html>
            """);

        var finding = Assert.Single(await Axe.Findings(Page, "sample"));

        Assert.Contains("Dark: color-contrast at p", finding, StringComparison.Ordinal);
    }

    private async Task Look(string state) => _findings.AddRange(await Axe.Findings(Page, state));

    private void Report() => Assert.True(_findings.Count == 0, string.Join('\n', _findings));
}
