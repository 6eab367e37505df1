using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>Checks that a page looks the same after enhanced navigation as after a full load.</summary>
internal static class LinkStyles
{
    /// <summary>Follows a link and records when navigation completes.</summary>
    private const string Follow = """
        (href) => {
          window.isLeft = true;
          Blazor.addEventListener("enhancedload", () => { window.isLeft = false; });
          document.querySelector("main").appendChild(Object.assign(document.createElement("a"), { href })).click();
        }
        """;

    /// <summary>Lists the stylesheets, and the styles of the first element of each kind.</summary>
    private const string Look = """
        () => {
          const looks = new Map([["stylesheets", [...document.styleSheets].map(({ href }) => href).sort().join()]]);
          const arrivesLater = ".widget-panel form *, .widget-picture svg *";
          for (const element of [...document.querySelectorAll(`body :not(${arrivesLater})`)].reverse()) {
            const { display, position, color, fontSize, paddingTop, borderTopWidth } = getComputedStyle(element);
            const within = element.parentElement.closest("[class], body");
            const parent = within === element.parentElement ? ">" : element.parentElement.localName;
            looks.set(`${within.classList} ${parent} ${element.localName}.${element.classList}`,
              [display, position, color, fontSize, paddingTop, borderTopWidth].join());
          }

          return [...looks];
        }
        """;

    /// <summary>Follows a link, reloads its page, and returns a line for each difference.</summary>
    public static async Task<IEnumerable<string>> Compare(IPage page, string url)
    {
        var previous = page.Url;
        await page.EvaluateAsync(Follow, url);
        await page.WaitForFunctionAsync("() => !window.isLeft && document.readyState === 'complete'");
        var linked = await ReadStyles(page);
        await page.ReloadAsync();
        return from loaded in await ReadStyles(page)
               where linked.GetValueOrDefault(loaded.Key, loaded.Value) != loaded.Value
               select $"{url}, from {previous}: {loaded.Key} is {linked[loaded.Key]}, not {loaded.Value}";
    }

    private static async Task<Dictionary<string, string>> ReadStyles(IPage page)
    {
        await page.UntilComplete();
        return (await page.EvaluateAsync<string[][]>(Look))
            .ToDictionary(look => look[0], look => look[1], StringComparer.Ordinal);
    }
}
