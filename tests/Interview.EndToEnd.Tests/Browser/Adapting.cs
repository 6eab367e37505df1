using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Browser;

/// <summary>Finds accessibility problems at 400% zoom and in high-contrast mode.</summary>
internal static class Adapting
{
    /// <summary>Finds fixed or sticky bars, and elements wider than the window.</summary>
    private const string Covered = """
        () => [...document.querySelectorAll("body *")]
          .filter((element) => /fixed|sticky/.test(getComputedStyle(element).position) && element.checkVisibility())
          .filter((bar) => bar.offsetHeight > 0 && bar.offsetWidth > innerWidth / 2)
          .filter((bar) => !bar.closest("[role=img], [role=region]")) // the heads of a diagram that scrolls by itself
          .filter((bar) => !bar.matches(":popover-open, :modal")) // it was asked for, and closes again
          .filter((bar) => !bar.matches(".mud-dialog-container, .mud-overlay-dialog")) // MudBlazor's modal
          .map((bar) => `${bar.localName}.${bar.classList} covers ${bar.offsetHeight} px`)
          .concat(document.scrollingElement.scrollWidth > innerWidth ? ["it scrolls sideways"] : [])
        """;

    /// <summary>
    /// Finds selected elements that look unselected. Backgrounds are ignored, because high contrast removes them.
    /// </summary>
    private const string Unmarked = """
        () => {
          const marks = ["aria-current", "aria-pressed", "aria-selected", "class"];
          const look = (element) => [element, ...element.querySelectorAll("*")].map((part) => {
            const style = getComputedStyle(part);
            return [style.display, style.outlineStyle, style.borderTopWidth, style.textDecorationLine, style.fontWeight,
              style.borderBottomWidth, style.forcedColorAdjust === "none" && style.background].join();
          }).join();
          const isDrawn = (input) => getComputedStyle(input).opacity > 0 && input.offsetWidth > 1
            && getComputedStyle(input).appearance !== "none";
          const chosen = document.querySelectorAll(
            "[aria-current]:not([aria-current=false]), [aria-pressed=true], [aria-selected=true], input:checked");
          return [...chosen].filter((element) => {
            const isInput = element.matches("input");
            const shown = isInput ? element.closest("label") ?? element.parentElement : element;
            if (!shown.checkVisibility() || (isInput && isDrawn(element))) {
              return false;
            }

            const [before, values] = [look(shown), marks.map((mark) => element.getAttribute(mark))];
            isInput ? element.checked = false : marks.slice(0, 3).forEach((mark) => element.removeAttribute(mark));
            element.classList.remove("active");
            const isSame = look(shown) === before;
            marks.forEach((mark, place) => values[place] === null || element.setAttribute(mark, values[place]));
            isInput && (element.checked = true);
            return isSame;
          }).map((element) => `${element.outerHTML.slice(0, 100)} isn't marked`);
        }
        """;

    /// <summary>Returns one line per problem, and restores the page's size and colors.</summary>
    public static async Task<IReadOnlyList<string>> Faults(IPage page)
    {
        var size = page.ViewportSize!;
        await page.EmulateMediaAsync(new() { ForcedColors = ForcedColors.Active });
        var unmarked = await page.EvaluateAsync<string[]>(Unmarked);
        await page.EmulateMediaAsync(new() { ForcedColors = ForcedColors.None });
        await page.SetViewportSizeAsync(1280 / 4, 1024 / 4);
        var covered = await page.EvaluateAsync<string[]>(Covered);
        await page.SetViewportSizeAsync(size.Width, size.Height);
        return
        [
            .. unmarked.Select(fault => $"in high contrast, {fault}"), .. covered.Select(fault => $"at 400%, {fault}"),
        ];
    }
}
