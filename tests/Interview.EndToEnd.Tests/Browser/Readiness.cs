using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Browser;

internal static class Readiness
{
    /// <summary>
    /// Waits until a page is live, and has its scripts and styles. A link element that the next page reuses keeps its
    /// old sheet until the new one has loaded.
    /// </summary>
    public static Task UntilReady(this IPage page) => page.WaitForFunctionAsync("""
        () => !document.querySelector(".live:disabled, :not(:defined, scenario-page, estimate-field, [data-neutral])")
          && !document.querySelector(".mud-disabled:not(.mud-data-grid *)")
          && !document.querySelector(".item-details:not(:has(.question-pane))")
          && !document.querySelector("scenario-page:not(:defined) scenario-stage")
          && !document.querySelector("scenario-page .widget-picture svg:empty")
          && !document.querySelector("scenario-page .race-tiles button:not([tabindex])")
          && !document.querySelector("white-board:not(:has([aria-pressed]))")
          && !document.querySelector("scenario-stage .controls[hidden], saved-pages[hidden]")
          && [...document.querySelectorAll("link[rel=stylesheet]")].every(({ sheet, href }) => sheet?.href === href)
        """);

    /// <summary>Also waits for what a newly opened page adds by itself: a design's run, or a new question.</summary>
    public static async Task UntilComplete(this IPage page)
    {
        await page.WaitForFunctionAsync("""
            () => !document.querySelector(".design-board ~ design-runner > .design-step:empty")
              && (!location.pathname.endsWith("/items/new") || document.querySelector(".mud-dialog .option-list"))
            """);
        await page.UntilReady();
    }
}
