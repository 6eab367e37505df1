using System.Text.Json;
using AngleSharp.Html.Dom;
using Interview.Mocks.Designs;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;

namespace Interview.Web.Tests.Interviews.Solo;

/// <summary>Extension methods that take a solo mock without JavaScript.</summary>
internal static class SoloBrowsing
{
    public static Task<string> StartSolo(
        this HttpClient browser, string mock = "url-shortener", string mode = "alone") =>
        browser.StartMock(("mock", mock), ("start", mode));

    /// <summary>Presses a button of the current step, and returns the page that follows.</summary>
    public static async Task<IHtmlDocument> Step(
        this HttpClient browser, string room, string act, params (string Name, string Value)[] fields) =>
        await browser.Step(await browser.Page(room), act, fields);

    /// <summary>Presses a button of a screen that's already open.</summary>
    public static async Task<IHtmlDocument> Step(
        this HttpClient browser, IHtmlDocument screen, string act, params (string Name, string Value)[] fields)
    {
        var form = screen.QuerySelector("form.question")!;
        var hidden = form.QuerySelectorAll("input[type=hidden][value]")
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!));
        using var response = await browser.Post(form.GetAttribute("action")!, [("act", act), .. hidden, .. fields]);
        return response.Headers.Location is null ? await response.Page() : await browser.Page(response.Target()!);
    }

    /// <summary>Asks for the model's reply, as a screen's script does. Without one, the result is undefined.</summary>
    public static async Task<JsonElement> RequestReply(this HttpClient browser, IHtmlDocument screen)
    {
        var element = screen.QuerySelector("model-reply[data-url]")!;
        using var body = new StringContent(element.GetAttribute("data-body") ?? "{}", null, "application/json");
        using var response = await browser.PutAsync(new Uri(element.GetAttribute("data-url")!, UriKind.Relative), body);
        var text = await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
        return text.Length == 0 ? default : JsonElement.Parse(text);
    }

    /// <summary>Skips to a step such as <c>dive-1</c>.</summary>
    public static async Task<IHtmlDocument> SkipTo(this HttpClient browser, string room, string step)
    {
        var page = await browser.Page(room);
        while (page.QuerySelector("question-screen")!.GetAttribute("data-question")!.Split(' ')[0] != step)
        {
            page = await browser.Step(page, "next");
        }

        return page;
    }

    public static async Task<IHtmlDocument> Choose(this HttpClient browser, string room, string option)
    {
        var page = await browser.Page(room);
        var input = page.QuerySelectorAll("[name=option]").Single(
            input => input.ParentElement!.QuerySelector(".choice-text")!.TextContent.Trim() == option);
        return await browser.Step(page, "answer", ("option", input.GetAttribute("value")!));
    }

    public static async Task Draw(this HttpClient browser, string room, string chain)
    {
        var drawing = BoardWriter.Write([chain], answer: null);
        using var saved = await browser.Post($"{room}/papers/Board", ("text", drawing));
        saved.EnsureSuccessStatusCode();
    }
}
