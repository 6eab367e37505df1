using System.Text.RegularExpressions;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.EveryPage;

/// <summary>Types into every field of a page, and checks that nothing is lost.</summary>
internal static class TextFields
{
    private const string Unsaved = "saved-draft:not([data-state=clean], [data-state=saved])";

    public static async Task<bool> Exist(IPage page) =>
        await page.Locator("textarea, saved-draft").CountAsync() > 0 && await Fields(page).CountAsync() > 0;

    public static async Task Open(IPage page, string url)
    {
        await page.GotoAsync(url);
        await page.UntilComplete();
        await Expand(page);
    }

    /// <summary>Types one word online and one offline, leaves the page, and expects both on return.</summary>
    public static async Task TypeThroughOutage(IPage page, CutLine network)
    {
        var url = page.Url;
        await Expand(page);

        // An option gets its field for feedback once it has text.
        foreach (var option in await page.Locator(".write-panel [name^=option-]").AllAsync())
        {
            await option.FillAsync("Option");
            await ExpectSaved(page);
        }

        await Append(page, "first");
        await ExpectSaved(page);
        network.Cut();
        await Append(page, "second");
        await page.GotoAsync("about:blank");
        network.Restore();

        await ExpectBothWords(page, url);
        await ExpectSaved(page);
    }

    public static async Task ExpectBothWords(IPage page, string url)
    {
        await Open(page, url);
        var fields = await Fields(page).AllAsync();
        Assert.True(fields.Count > 0, $"{url} has no field. The page is \"{await page.TitleAsync()}\".");
        foreach (var (index, field) in fields.Index())
        {
            var words = new Regex($" first{index} second{index}$", RegexOptions.None, Regex.InfiniteMatchTimeout);
            await Expect(field, $"Field {index} of {url}").ToHaveValueAsync(words);
        }
    }

    /// <summary>Locates the text areas, answer fields, and title fields of interactive editors.</summary>
    private static ILocator Fields(IPage page) =>
        page.Locator("textarea, input[name=answer][type=text], [data-draft] input[type=text]")
            .And(page.Locator(
                ":enabled:not([readonly], [hidden], :is(.autosave, .mud-dialog, live-interview) [hidden] *)"))
            .And(page.Locator(":not(dialog:not([open]) *, .mud-tab-panel:not(.mud-tab-panel-active) *)"))
            .And(page.Locator(".mud-dialog *, body:not(:has(.mud-dialog)) *"));

    /// <summary>A failure names the page, and quotes what each unsaved draft says.</summary>
    private static Task ExpectSaved(IPage page) =>
        Expect(page.Locator(Unsaved), $"Unsaved drafts on {page.Url}").ToHaveTextAsync(Array.Empty<string>());

    private static async Task Expand(IPage page) =>
        await page.EvaluateAsync("document.querySelectorAll('details:has(textarea)').forEach(one => one.open = true)");

    /// <summary>Adds a word to each field, and leaves the focus in the last one.</summary>
    private static async Task Append(IPage page, string word)
    {
        foreach (var (index, field) in (await Fields(page).AllAsync()).Index())
        {
            await field.PressAsync("Control+End");
            await page.Keyboard.TypeAsync($" {word}{index}");
        }
    }
}
