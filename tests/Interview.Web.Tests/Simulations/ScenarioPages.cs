using System.Text.Json;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Simulations;

/// <summary>Reads a scenario's page, and follows its links and forms as a reader without scripts would.</summary>
internal static class ScenarioPages
{
    public static string Words(this IElement element) =>
        string.Join(' ', element.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    public static string Words(this IParentNode page, string selector) => page.QuerySelector(selector)!.Words();

    public static JsonElement Scene(this IHtmlDocument page) =>
        JsonElement.Parse(page.QuerySelector("scenario-stage")!.GetAttribute("data-scene")!);

    /// <summary>What happens in each step on the stage, after the start.</summary>
    public static string[] Steps(this IHtmlDocument page) =>
        [.. page.Moments().Skip(1).Select(moment => moment.GetProperty("happens").GetString()!)];

    public static JsonElement[] Moments(this IHtmlDocument page) =>
        [.. page.Scene().GetProperty("moments").EnumerateArray()];

    /// <summary>Returns whether the stage's invariant holds, or null if that's undecided.</summary>
    public static bool? IsKept(this IHtmlDocument page) => page.Moments()
        .Select(moment => moment.TryGetProperty("isKept", out var kept) ? kept.GetBoolean() : (bool?)null)
        .FirstOrDefault(kept => kept is not null);

    public static string? Start(this IHtmlDocument page) =>
        page.QuerySelector("scenario-stage")?.GetAttribute("data-start");

    /// <summary>Opens a scenario to steer it. If its page links to the sandbox instead, Play leads there.</summary>
    public static async Task<IHtmlDocument> TakeControl(this HttpClient browser, string link)
    {
        var page = await browser.Page($"/scenarios/{link}");
        var hasSandbox = page.QuerySelector(".take-control [href^='/sandbox']") is not null;
        return await browser.Follow(page, hasSandbox ? ["Play", "Take control"] : ["Take control"]);
    }

    /// <summary>Follows a sequence of links, each the first that contains the given text.</summary>
    public static async Task<IHtmlDocument> Follow(this HttpClient browser, IHtmlDocument page, params string[] links)
    {
        foreach (var words in links)
        {
            var link = page.QuerySelectorAll("scenario-page a[href]")
                .First(element => element.Words().Contains(words, StringComparison.Ordinal));
            page = await browser.Page(link.GetAttribute("href")!);
        }

        return page;
    }

    /// <summary>Submits a GET form with its hidden fields and additional query parameters.</summary>
    public static Task<IHtmlDocument> Ask(this HttpClient browser, IHtmlDocument page, string selector, string query)
    {
        var form = page.QuerySelector(selector)!;
        var hidden = form.QuerySelectorAll("input[type=hidden]")
            .Select(field => $"{field.GetAttribute("name")}={Uri.EscapeDataString(field.GetAttribute("value")!)}");
        return browser.Page($"{form.GetAttribute("action")!.Split('#')[0]}?{string.Join('&', hidden.Prepend(query))}");
    }
}
