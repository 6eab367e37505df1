using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Benchmarks.Circuits;
using Microsoft.Playwright;

namespace Interview.Benchmarks.Measurements;

/// <summary>Measures the download size with an empty cache, and the time to interactive.</summary>
internal static class PageBytes
{
    private const int Views = 25;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await Chromium.Launch(playwright);
        var (still, live) = await Template(apps, browser, cancel);
        await using var interview = await apps.Interview(cancel);
        using var visitor = new Visitor(interview.Address);
        var quiz = (await visitor.StartQuiz("practice", cancel)).Address.AbsolutePath;
        var scenario = await HeaviestScenario.Find(interview.Address, cancel);

        foreach (var page in Pages(quiz, scenario))
        {
            var address = new Uri(interview.Address, page.Path);
            var view = await View.Measure(browser, address, visitor, page.Ready, cancel);
            var floor = page.Ready is null ? still : live;
            yield return new Figure(
                $"first view: {page.Name}",
                $"{view}")
            {
                Template = $"{floor}",
            };
            if (page.Ready is not null)
            {
                yield return new Figure(
                    $"time to interactive: {page.Name}",
                    $"{view.LiveMs:0} ms ({view.LiveMs / floor.LiveMs:0.00} times)")
                {
                    Template = $"{floor.LiveMs:0} ms",
                };
            }
        }
    }

    // An interactive page's inputs are disabled until its circuit connects.
    private static Page[] Pages(string quiz, string scenario) =>
    [
        new("home", "/"),
        new("question", "/questions/replication/quorum-overlap"),
        new("guide", "/guides/replication/quorum"),
        new("scenario", "/scenarios/quorum"),
        new("quiz", quiz, "document.querySelector('fieldset.answer:enabled')"),
        new(
            $"scenario {scenario}",
            $"/scenarios/{scenario}?run=yes",
            // A race has a board instead of a painted picture.
            "document.querySelector('.widget-picture svg:not(:empty), scenario-widget:defined .race')"),
        new("settings, with MudBlazor", "/settings"),
    ];

    /// <summary>Measures the template's home page and its interactive page.</summary>
    private static async Task<(View Still, View Live)> Template(
        PublishedApps apps, IBrowser browser, CancellationToken cancel)
    {
        // The template's button is never disabled, so wait until a click increments the counter.
        const string Counts = """
            (document.querySelector('button.btn')?.click(),
                /[1-9]/.test(document.querySelector('[role=status]')?.textContent))
            """;
        await using var app = await apps.Template(cancel);
        using var visitor = new Visitor(app.Address);
        return (
            await View.Measure(browser, app.Address, visitor, ready: null, cancel),
            await View.Measure(browser, new Uri(app.Address, "/counter"), visitor, Counts, cancel));
    }

    /// <summary>A page to measure.</summary>
    /// <param name="Ready">
    /// A JavaScript condition that's true once the page is interactive, or null to skip timing.
    /// </param>
    private sealed record Page(string Name, string Path, string? Ready = null);

    /// <summary>The measurements of a page load.</summary>
    /// <param name="Kilobytes">The transfer size.</param>
    /// <param name="Requests">The number of requests.</param>
    /// <param name="LiveMs">The time to interactive, or 0 if not measured.</param>
    private sealed record View(double Kilobytes, int Requests, double LiveMs)
    {
        /// <summary>Loads and measures a page.</summary>
        /// <param name="ready">
        /// A JavaScript condition that's true once the page is interactive, or null to skip timing.
        /// </param>
        public static async Task<View> Measure(
            IBrowser browser, Uri page, Visitor visitor, string? ready, CancellationToken cancel)
        {
            var cookies = visitor.Cookies.Select(cookie => new Cookie
            {
                Name = cookie.Name,
                Value = cookie.Value,
                Url = page.GetLeftPart(UriPartial.Authority),
            }).ToArray();
            var (kilobytes, requests) = await MeasureTransfer(browser, page, cookies, cancel);
            var times = new List<double>();
            for (var i = 0; ready is not null && i < Views; i++)
            {
                times.Add(await LiveTime(browser, page, cookies, ready, cancel));
            }

            return new View(kilobytes, requests, times.DefaultIfEmpty().Quantile(0.5));
        }

        /// <inheritdoc/>
        public override string ToString() => $"{Kilobytes:0.0} KB, {Requests} requests";

        private static async Task<(double Kilobytes, int Requests)> MeasureTransfer(
            IBrowser browser, Uri page, Cookie[] cookies, CancellationToken cancel)
        {
            await using var context = await browser.NewContextAsync();
            await context.AddCookiesAsync(cookies);
            var tab = await context.NewPageAsync().WaitAsync(cancel);
            var (bytes, requests) = (0.0, 0);
            var network = await context.NewCDPSessionAsync(tab);
            await network.SendAsync("Network.enable");
            network.Event("Network.loadingFinished").OnEvent += (_, finished) =>
            {
                bytes += finished!.Value.GetProperty("encodedDataLength").GetDouble();
                requests++;
            };
            await tab.GotoAsync(page.AbsoluteUri, new() { WaitUntil = WaitUntilState.NetworkIdle }).WaitAsync(cancel);
            return (bytes / 1000, requests);
        }

        /// <summary>Measures the time to interactive with network monitoring off.</summary>
        private static async Task<double> LiveTime(
            IBrowser browser, Uri page, Cookie[] cookies, string ready, CancellationToken cancel)
        {
            // The wait condition is evaluated in the page, which our content security policy forbids.
            await using var context = await browser.NewContextAsync(new() { BypassCSP = true });
            await context.AddCookiesAsync(cookies);
            var tab = await context.NewPageAsync();
            await tab.GotoAsync(page.AbsoluteUri, new() { WaitUntil = WaitUntilState.Commit }).WaitAsync(cancel);
            var handle = await tab.WaitForFunctionAsync($"() => {ready} && performance.now()").WaitAsync(cancel);
            return await handle.JsonValueAsync<double>();
        }
    }
}
