using System.Diagnostics;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Interview.Benchmarks.Apps;
using Microsoft.Playwright;

namespace Interview.Benchmarks.Measurements;

/// <summary>The time to run a full whiteboard, and to paint a change to a worked design.</summary>
internal static class DesignSpeed
{
    private const int MaxShapes = 300;
    private const int Runs = 1000;

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var app = await apps.Interview(cancel);
        using var client = new HttpClient { BaseAddress = app.Address };
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await Chromium.Launch(playwright);
        foreach (var boxes in new[] { 150, 260 })
        {
            var drawing = CreateBoard(boxes);
            var times = new List<double>();
            while (times.Count < Runs)
            {
                var start = Stopwatch.GetTimestamp();
                using var reply = await client.PostAsJsonAsync("/designs/url-shortener/run", new { drawing }, cancel);
                reply.EnsureSuccessStatusCode();
                times.Add(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
            }

            var median = times.Skip(Runs / 2).Quantile(0.5);
            yield return new Figure(
                $"a full board of {boxes} boxes",
                $"{median:0} ms; {times.Take(Runs / 10).Quantile(0.5):0} ms at first");
        }

        var page = await browser.NewPageAsync(new() { ServiceWorkers = ServiceWorkerPolicy.Block });
        await WidgetSpeed.AddLatency(page);
        foreach (var slug in new[] { "url-shortener", "news-feed", "chat", "metrics-platform" })
        {
            await page.GotoAsync(new Uri(app.Address, $"/designs/{slug}#run").ToString());
            await page.WaitForSelectorAsync(".widget-picture svg:not(:empty)");
            var p95 = (await page.EvaluateAsync<double[]>(WidgetSpeed.UseControls)).Quantile(0.95);
            yield return new Figure($"{slug}: change to paint", $"p95 {p95:0} ms");
        }
    }

    /// <summary>One long chain, with a database at the end of the longest path that's allowed.</summary>
    private static string CreateBoard(int boxes) => JsonSerializer.Serialize(new
    {
        boxes = Enumerable.Range(0, boxes).Select(index => new
        {
            id = $"b{index + 1}",
            x = index % 20 * 200,
            y = index / 20 * 100,
            w = 132,
            h = 66,
            text = index switch { 0 => "Client", 19 => "Link and click database", _ => $"S{index}x service" },
        }),
        arrows = Enumerable.Range(0, MaxShapes - boxes)
            .Select(index => new { from = $"b{index + 1}", to = $"b{((index + 1) % boxes) + 1}" }),
        run = new { choice = "event" },
    });
}
