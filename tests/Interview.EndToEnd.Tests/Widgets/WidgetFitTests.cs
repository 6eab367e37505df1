using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.Widgets;

/// <summary>Whether each scenario can be seen whole.</summary>
public sealed class WidgetFitTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private const int PhoneNavigationHeight = 58;

    /// <summary>
    /// Lists the pairs of a picture's labels that overlap by more than the space around their letters.
    /// </summary>
    private const string ListOverlaps = """
        labels => labels.flatMap((first, index) => labels.slice(0, index).filter(second => {
            const [a, b] = [first.getBoundingClientRect(), second.getBoundingClientRect()];
            return Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1.5
                && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.3 * Math.min(a.height, b.height);
        }).map(second => `"${first.textContent}" overlaps "${second.textContent}"`))
        """;

    [Theory]
    [InlineData(1366, 650)]
    [InlineData(1280, 800)]
    [InlineData(390, 844)]
    public async Task Every_scenario_fits_on_one_screen_and_no_labels_overlap(int width, int height)
    {
        // Tracks don't affect the layout, so their requests are left unanswered.
        await Page.AddInitScriptAsync("window.fetch = () => new Promise(() => {});");
        await Page.SetViewportSizeAsync(width, height);
        var isPhone = width < 640;
        var faults = new List<string>();
        foreach (var slug in Repository.Bank.Stories.Select(story => story.Slug))
        {
            await Page.GotoAsync($"/scenarios/{slug}");
            await Expect(Page.Locator(".widget-picture svg text, .race-card").First).ToBeAttachedAsync();
            await Page.EvaluateAsync("document.fonts.ready");
            var bottom = await GetBottom(isPhone ? ".widget-stage, .widget-control" : ".widget-stage, .widget-panel");
            if (bottom > height - (isPhone ? PhoneNavigationHeight : 0))
            {
                faults.Add($"{slug} ends at {bottom}");
            }

            var overlaps = await Page.Locator(".widget-picture text").EvaluateAllAsync<string[]>(ListOverlaps);
            faults.AddRange(overlaps.Select(overlap => $"{slug}: {overlap}"));
        }

        Assert.True(faults.Count == 0, string.Join('\n', faults));
        Assert.Equal(0, Visitor.Circuits);
    }

    [Fact]
    public async Task The_sandbox_fits_on_a_laptop()
    {
        await Page.SetViewportSizeAsync(1366, 650);

        await Page.GotoAsync("/sandbox");

        await Expect(Page.Locator(".sb-picture text").First).ToBeVisibleAsync();
        Assert.InRange(await GetBottom(".sb-stage, [data-do=search]"), 400, 650);
    }

    private Task<double> GetBottom(string selector) => Page.Locator(selector).EvaluateAllAsync<double>(
        "parts => Math.max(...parts.map(part => part.getBoundingClientRect().bottom))");
}
