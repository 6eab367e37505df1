using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>What axe finds on a page, on a small and a large screen.</summary>
internal static class Axe
{
    private const int Narrow = 320;
    private const int Wide = 1280;
    private const int Height = 800;

    /// <summary>Runs some rules and gives a line for each finding: which rule, on what and why.</summary>
    private const string Run = """
        async runOnly => {
          window.axe || loadAxe();
          const { violations } = await axe.run({ runOnly, resultTypes: ["violations"], selectors: false });
          return violations.flatMap(rule => rule.nodes.map(node => `${rule.id} at ${node.html.slice(0, 200)}: `
            + [...node.any, ...node.all, ...node.none].map(check => check.message).join(" ")));
        }
        """;

    /// <summary>A tab gets this once for all its pages, since sending it takes as long as loading one.</summary>
    private static readonly string Loader =
        $"void (window.loadAxe = () => {{ {new BundledAxeScriptProvider().GetScript()}\n}})";

    private static readonly string[] Standards =
        ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

    // Each screen and each theme once: axe takes longest for colours, and few elements are on one screen only.
    private static readonly (int Width, ColorScheme Theme)[] Usual =
        [(Narrow, ColorScheme.Light), (Wide, ColorScheme.Dark)];

    private static readonly (int Width, ColorScheme Theme)[] All =
        [.. Usual, (Narrow, ColorScheme.Dark), (Wide, ColorScheme.Light)];

    /// <summary>One line for each finding: where, which rule, on what and why.</summary>
    /// <param name="page">The page, which keeps the last size and theme.</param>
    /// <param name="state">What the page shows.</param>
    /// <param name="inAllWays">Looks at each theme on each screen, as for what all pages have.</param>
    public static async Task<IReadOnlyList<string>> Findings(IPage page, string state, bool inAllWays = false)
    {
        var findings = new List<string>();
        await Expect(page.Locator(".live:disabled")).ToHaveCountAsync(0); // its elements are replaced by then
        if (await page.EvaluateAsync<bool>("!window.loadAxe"))
        {
            await page.AddInitScriptAsync(Loader);
            await page.EvaluateAsync(Loader);
        }

        foreach (var (width, theme) in inAllWays ? All : Usual)
        {
            await page.SetViewportSizeAsync(width, Height);
            await page.EmulateMediaAsync(new() { ColorScheme = theme });
            var needed = await page.EvaluateAsync<int>("document.scrollingElement.scrollWidth");
            if (needed > width)
            {
                findings.Add($"{state}, {width} wide: the page is {needed} wide and scrolls sideways");
            }

            var found = await page.EvaluateAsync<string[]>(Run, new { type = "tag", values = Standards });
            findings.AddRange(found.Select(finding => $"{state}, {width} wide, {theme}: {finding}"));
        }

        return findings;
    }
}
