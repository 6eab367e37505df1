using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>The layout rules that every page follows.</summary>
internal static class PageLayout
{
    private const string Script = """
        () => {
          const findVisible = (selector) =>
            [...document.querySelectorAll(selector)].filter((element) => element.checkVisibility());
          const getText = (element) => element?.innerText.trim() ?? "";
          const headings = findVisible("h1");

          // A stylesheet can demote a primary button, which removes its background. A modal dialog covers the page's.
          const primaryButtons =
            findVisible(document.querySelector(".mud-dialog") ? ".mud-dialog .primary" : ".primary")
            .filter((button) => getComputedStyle(button).backgroundColor !== "rgba(0, 0, 0, 0)");
          const emptyCards = findVisible(".card").filter((card) =>
            getText(card) === getText(card.querySelector("h2, h3"))
            && !card.querySelector("svg, img, textarea, input:not([type=hidden])"));
          return [
            headings.length !== 1 && `${headings.length} main headings`,
            primaryButtons.length > 1 && `several primary buttons: ${primaryButtons.map(getText).join(", ")}`,
            ...emptyCards.map((card) => `an empty card: ${getText(card)}`),
            ...findVisible(".chip:not(.mud-chip)").map((chip) => `a chip that isn't a filter: ${getText(chip)}`),
          ].filter(Boolean);
        }
        """;

    public static async Task<IEnumerable<string>> FindViolations(IPage page, string url) =>
        (await page.EvaluateAsync<string[]>(Script)).Select(violation => $"{url} has {violation}");
}
