using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>Visits every page. Loading is what takes the time, so the checks share one visit.</summary>
public sealed class PageTourTests(Chromium chromium, FilledApp app) : TourTest(chromium, app), IClassFixture<FilledApp>
{
    /// <summary>The public pages that have no separate state for a new visitor.</summary>
    private static readonly string[] ImpersonalPaths =
        ["/coverage", "/designs", "/docs", "/glossary", "/keys", "/lookup", "/scenarios", "/sources", "/try"];

    private readonly List<string> _findings = [];
    private readonly List<string> _awaitingAxe = [.. PublicPages.Addresses];
    private readonly List<string> _savedOnServer = [];

    protected override bool HasServiceWorker => true;

    [Fact]
    public async Task Every_page_keeps_its_styles_is_accessible_and_loses_no_typed_word()
    {
        await VisitAsOwner();
        await VisitAsNewVisitor();
        Assert.True(_findings.Count == 0, string.Join('\n', _findings));

        await App.Kill();
        await App.Start();
        var otherDevice = await SignIn(await CreateVisitor());
        foreach (var url in _savedOnServer)
        {
            await TextFields.ExpectBothWords(otherDevice.Page, url);
        }

        Assert.InRange(_savedOnServer.Count, 14, int.MaxValue);
    }

    [Fact]
    public async Task The_report_of_a_mock_has_the_styles_of_the_room_and_of_its_own_parts()
    {
        await SignIn(Visitor);

        await Page.GotoAsync(Addresses.First(address =>
            address.StartsWith("/mock/", StringComparison.Ordinal)
            && address.EndsWith("/report", StringComparison.Ordinal)));

        await Expect(Page.Locator("sizing-sheet .results")).ToHaveCSSAsync("position", "absolute");
        await Expect(Page.Locator("sizing-sheet .results span")).ToHaveTextAsync("69/s");
        await Expect(Page.Locator("[data-at]:visible")).ToHaveCountAsync(0);
    }

    private async Task VisitAsOwner()
    {
        await SignIn(Visitor);
        Visitor.ExpectLostServer();
        using var network = new CutLine(App.Address);
        await TextFields.Open(Page, network.Address.ToString());

        // Sorted from the end, so that pages of one kind don't follow each other.
        foreach (var url in Addresses.OrderBy(url => string.Concat(url.Reverse()), StringComparer.Ordinal))
        {
            _findings.AddRange(await LinkStyles.Compare(Page, url));
            _findings.AddRange(await PageLayout.FindViolations(Page, url));
            _findings.AddRange((await Adapting.Faults(Page)).Select(fault => $"{url}: {fault}"));
            if (ImpersonalPaths.Any(path => url.StartsWith(path, StringComparison.Ordinal)) && _awaitingAxe.Remove(url))
            {
                await RunAxe(Page, url);
            }

            if (await TextFields.Exist(Page))
            {
                await TextFields.TypeThroughOutage(Page, network);
                var isKeptInTab = await Page.Locator("saved-draft[keeper=Tab], .write-panel").CountAsync() > 0;
                _savedOnServer.AddRange(isKeptInTab ? [] : [url]);
            }
        }

        await Page.CloseAsync();
    }

    private async Task VisitAsNewVisitor()
    {
        var visitor = await CreateVisitor();
        visitor.ExpectNotFound();
        foreach (var url in _awaitingAxe)
        {
            await visitor.Page.GotoAsync(url);
            if (url.Contains("said=", StringComparison.Ordinal))
            {
                await Expect(visitor.Page.Locator("[data-swept]")).ToBeAttachedAsync();
            }

            _findings.AddRange(await PageLayout.FindViolations(visitor.Page, url));
            await RunAxe(visitor.Page, url);
            await visitor.Page.EvaluateAsync("localStorage.clear(); sessionStorage.clear()");
            await visitor.Context.ClearCookiesAsync();
        }

        await visitor.Page.CloseAsync();
    }

    private async Task RunAxe(IPage page, string url)
    {
        _findings.AddRange(await Axe.Findings(page, url));
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Light });
    }
}
