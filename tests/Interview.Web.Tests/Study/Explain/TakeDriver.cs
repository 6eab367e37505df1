using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using AngleSharp.Html.Dom;
using Interview.Questions.Situations;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Explain;

/// <summary>Takes Explain over HTTP.</summary>
internal static class TakeDriver
{
    /// <summary>Presses a button, and returns the URL that it leads to.</summary>
    public static async Task<string> Press(
        this HttpClient browser, string url, string act, params (string Name, string Value)[] fields)
    {
        using var response = await browser.Submit(url, "form.question", [("act", act), .. fields]);
        return response.Target()!;
    }

    /// <summary>Presses a button that's refused, and returns the page that says why.</summary>
    public static async Task<IHtmlDocument> PressInVain(
        this HttpClient browser, string url, string act, params (string Name, string Value)[] fields)
    {
        using var response = await browser.Submit(url, "form.question", [("act", act), .. fields]);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.Page();
    }

    /// <summary>Commits to the options at the given positions.</summary>
    public static Task<string> Commit(this HttpClient browser, string url, params IEnumerable<int> options) =>
        browser.Press(url, "answer", [.. options.Select((option, index) => ($"control-{index}", Format(option)))]);

    /// <summary>Skips whatever decisions are left, and checks the first points.</summary>
    public static async Task<string> Finish(this HttpClient browser, string url, int points)
    {
        while (await browser.Page(url) is var page && page.QuerySelector("[data-phase=Check]") is null)
        {
            await browser.Press(url, page.QuerySelector("[value=reveal]") is null ? "next" : "reveal");
        }

        return await browser.Press(url, "next", [.. Enumerable.Range(0, points).Select(at => ("option", Format(at)))]);
    }

    /// <summary>Reads which of a topic's situations a take's page shows.</summary>
    public static async Task<TakeScript> FindScript(this HttpClient browser, string url, TopicSituations situations)
    {
        var version = (await browser.Page(url)).QuerySelector("[name=version]")!.GetAttribute("value")!;
        return situations.Scripts.Single(script => script.Id == version.Split('.')[1]);
    }

    /// <summary>Finds a decision that holds, or one that breaks.</summary>
    public static ImmutableArray<int> Decide(this DecisionPrompt prompt, bool holds) =>
        prompt.ListCombinations().First(options => DecisionJudge.Judge(prompt, options).Holds == holds);

    /// <summary>Completes a topic's next take with all points checked, and returns its result's URL.</summary>
    public static async Task<string> CompleteTake(
        this HttpClient browser, string url, TopicSituations situations, bool holds)
    {
        var script = await browser.FindScript(url, situations);
        var take = await browser.Commit(await browser.Press(url, "answer"), script.First.Decide(holds));
        return await browser.Finish(take, script.Points.Length);
    }

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}
