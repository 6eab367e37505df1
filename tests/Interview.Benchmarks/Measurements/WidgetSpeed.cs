using System.Runtime.CompilerServices;
using Interview.Benchmarks.Apps;
using Interview.Simulation.Scenarios;
using Microsoft.Playwright;

namespace Interview.Benchmarks.Measurements;

/// <summary>The time from a change in a scenario's widget until its result is painted, on a slow network.</summary>
internal static class WidgetSpeed
{
    private const int LatencyMs = 100;

    /// <summary>
    /// Moves each main control through up to 20 values and back, and then taps the picture. It pauses between controls
    /// as a hand would, whether or not the sweep has arrived.
    /// </summary>
    public const string UseControls = """
        async () => {
            const widget = document.querySelector("scenario-widget");
            const moveHand = () => new Promise(resolve => setTimeout(resolve, 500));
            const times = [];
            async function measure(element, type) {
                const start = performance.now();
                element.dispatchEvent(new Event(type, { bubbles: true }));
                do await new Promise(requestAnimationFrame); while (widget.ariaBusy);
                await new Promise(resolve => setTimeout(resolve));
                if (widget.querySelector(".widget-status").textContent) throw new Error("A change failed.");
                times.push(performance.now() - start);
            }

            for (const control of widget.querySelectorAll("[data-name]:not([data-secondary])")) {
                await moveHand();
                if ("noEffect" in control.dataset) continue;
                const slider = control.querySelector("[type=range]");
                const select = control.querySelector("select");
                const options = control.querySelectorAll("[type=radio], option");
                const count = slider ? Number(slider.max) + 1 : options.length;
                const stops = [...Array(count).keys()].filter(index => index % Math.ceil(count / 20) === 0);
                for (const index of [...stops, ...stops.slice(stops.length / 2, -1).reverse()]) {
                    if (slider) slider.value = index;
                    if (select) select.selectedIndex = index;
                    await measure(slider ?? select ?? options[index], "input");
                }
            }

            for (let tap = 0; tap < Math.min(3, widget.querySelectorAll("svg [role=button]").length); tap++) {
                await moveHand();
                await measure(widget.querySelectorAll("svg [role=button]")[tap], "click");
            }

            return times;
        }
        """;

    /// <summary>Moves a race's cards with the arrow keys, about three times a second.</summary>
    private const string MoveCards = """
        async () => {
            const times = [];
            for (let move = 0; move < 20; move++) {
                await new Promise(resolve => setTimeout(resolve, 300));
                const buttons = document.querySelectorAll(".race-moves button:enabled");
                const button = buttons[move * 7 % buttons.length];
                const key = button.dataset.focus.endsWith("earlier") ? "ArrowUp" : "ArrowDown";
                const start = performance.now();
                button.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
                do {
                    await new Promise(requestAnimationFrame);
                    if (performance.now() - start > 30000) throw new Error("A move failed.");
                } while (button.isConnected);
                await new Promise(resolve => setTimeout(resolve));
                times.push(performance.now() - start);
            }

            return times;
        }
        """;

    private static readonly string[] Races =
    [
        "/scenarios/lost-update", "/scenarios/last-item", "/scenarios/write-skew", "/scenarios/version-check",
        "/scenarios/row-lock-readers", "/scenarios/duplicate-delivery", "/scenarios/outbox-relay",
        "/scenarios/lost-update?clients=3&isolation=read-committed", "/try/programs?example=redis-lock#result",
    ];

    private static readonly string[] Featured = ["quorum", "lease-and-fence", "logical-clocks"];

    public static async IAsyncEnumerable<Figure> Measure(
        PublishedApps apps, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var app = await apps.Interview(cancel);
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await Chromium.Launch(playwright);
        var page = await browser.NewPageAsync(new() { ServiceWorkers = ServiceWorkerPolicy.Block });
        await AddLatency(page);

        yield return await MeasureRaces(page, app.Address);

        var results = new List<(string Id, double P95)>();
        foreach (var scenario in ScenarioCatalog.All)
        {
            await page.GotoAsync(new Uri(app.Address, $"/scenarios/{scenario.Id}").ToString());
            await page.WaitForSelectorAsync(".widget-picture svg:not(:empty), .race-board");
            results.Add((scenario.Id, (await page.EvaluateAsync<double[]>(UseControls)).Quantile(0.95)));
        }

        var byFeatured = results.ToLookup(result => Featured.Contains(result.Id, StringComparer.Ordinal));
        foreach (var (id, p95) in byFeatured[true])
        {
            yield return new Figure($"{id}: change to paint", $"p95 {p95:0} ms");
        }

        var slowest = byFeatured[false].MaxBy(result => result.P95);
        var median = byFeatured[false].Select(result => result.P95).Quantile(0.5);
        yield return new Figure(
            "other scenarios: change to paint",
            $"p95 {median:0} ms for the median, {slowest.P95:0} ms for the slowest ({slowest.Id})");
    }

    private static async Task<Figure> MeasureRaces(IPage page, Uri site)
    {
        var times = new List<double>();
        foreach (var url in Races)
        {
            await page.GotoAsync(new Uri(site, url).ToString());
            await page.WaitForSelectorAsync("[data-swept] .race-tiles [tabindex]");
            times.AddRange(await page.EvaluateAsync<double[]>(MoveCards));
        }

        var p95 = times.Quantile(0.95);
        return new Figure("races: move to paint", $"p95 {p95:0} ms, {times.Count} moves");
    }

    public static async Task AddLatency(IPage page)
    {
        var session = await page.Context.NewCDPSessionAsync(page);
        await session.SendAsync("Network.enable");
        await session.SendAsync("Network.emulateNetworkConditions", new(StringComparer.Ordinal)
        {
            ["offline"] = false,
            ["latency"] = LatencyMs,
            ["downloadThroughput"] = -1,
            ["uploadThroughput"] = -1,
        });
    }
}
