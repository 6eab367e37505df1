using Interview.EndToEnd.Tests.Browser;

namespace Interview.EndToEnd.Tests.EveryPage;

[Collection(nameof(Filled))]
public sealed class LookTests(Chromium chromium, FilledApp app) : TourTest(chromium, app)
{
    /// <summary>Follows a link, and notes when its page is there.</summary>
    private const string Follow = """
        (href) => {
          window.isLeft = true;
          Blazor.addEventListener("enhancedload", () => { window.isLeft = false; });
          document.querySelector("main").appendChild(Object.assign(document.createElement("a"), { href })).click();
        }
        """;

    /// <summary>A line for each stylesheet, and for how the first element of each kind looks.</summary>
    private const string Look = """
        () => {
          const looks = new Map([["stylesheets", [...document.styleSheets].map(({ href }) => href).sort().join()]]);
          for (const element of [...document.querySelectorAll("body *")].reverse()) {
            const { display, position, color, fontSize, paddingTop, borderTopWidth } = getComputedStyle(element);
            const within = element.parentElement.closest("[class], body");
            const parent = within === element.parentElement ? ">" : element.parentElement.localName;
            looks.set(`${within.classList} ${parent} ${element.localName}.${element.classList}`,
              [display, position, color, fontSize, paddingTop, borderTopWidth].join());
          }

          return [...looks];
        }
        """;

    protected override bool HasServiceWorker => true;

    /// <summary>One test has all three, since loading the pages is what takes its time.</summary>
    [Fact]
    public async Task Every_page_looks_the_same_after_a_link_as_after_a_load_and_adapts_to_zoom_and_high_contrast()
    {
        await SignIn(Visitor);
        var differences = new List<string>();

        // Sorted from the end, so that pages of one kind don't follow each other.
        foreach (var address in Addresses.OrderBy(one => string.Concat(one.Reverse()), StringComparer.Ordinal))
        {
            var before = Page.Url;
            await Page.EvaluateAsync(Follow, address);
            await Page.WaitForFunctionAsync("() => !window.isLeft && document.readyState === 'complete'");
            var linked = await LookOfPage();
            await Page.ReloadAsync();
            differences.AddRange(
                from fresh in await LookOfPage()
                where linked.GetValueOrDefault(fresh.Key, fresh.Value) != fresh.Value
                select $"{address}, from {before}: {fresh.Key} is {linked[fresh.Key]}, not {fresh.Value}");
            differences.AddRange((await Adapting.Faults(Page)).Select(fault => $"{address}: {fault}"));
        }

        Assert.True(differences.Count == 0, string.Join('\n', differences));
    }

    [Fact]
    public async Task The_report_of_a_mock_has_the_styles_of_the_room_and_of_its_own_parts()
    {
        await SignIn(Visitor);

        await Page.GotoAsync(Addresses.First(address =>
            address.StartsWith("/mock/", StringComparison.Ordinal)
            && address.EndsWith("/report", StringComparison.Ordinal)));

        await Expect(Page.Locator("sizing-sheet .results")).ToHaveCSSAsync("position", "absolute");
        await Expect(Page.Locator("[data-at]:visible")).ToHaveCountAsync(0);
    }

    private async Task<Dictionary<string, string>> LookOfPage()
    {
        await Page.UntilReady();
        return (await Page.EvaluateAsync<string[][]>(Look))
            .ToDictionary(look => look[0], look => look[1], StringComparer.Ordinal);
    }
}
