using AngleSharp.Html.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>What people do in a mock interview about a rate limiter, with a browser without scripts.</summary>
internal static class Rehearsal
{
    /// <summary>The name of its file.</summary>
    public const string Slug = "rate-limiter";

    private const string Door = $"/mock/{Slug}";

    /// <summary>Starts an interview, alone unless the fields say otherwise, and gives its address.</summary>
    public static async Task<string> StartMock(this HttpClient browser, params (string Name, string Value)[] fields)
    {
        using var answer = await browser.Submit(Door, "main form[action='/mock/start']", fields);
        return answer.Target()!;
    }

    /// <summary>Sends a form of ours to any address.</summary>
    public static async Task<HttpResponseMessage> Send(
        this HttpClient browser, string address, params (string Name, string Value)[] fields)
    {
        var token = (await browser.Page(Door)).QuerySelector("main [name=__RequestVerificationToken]")!;
        return await browser.Post(
            address, [(token.GetAttribute("name")!, token.GetAttribute("value")!), .. fields]);
    }

    /// <summary>Presses a button of the room, and gives the room as it is then.</summary>
    public static async Task<IHtmlDocument> Act(
        this HttpClient browser, string room, string act, params (string Name, string Value)[] fields)
    {
        using var answer = await browser.Send($"{room}/act", [("act", act), .. fields]);
        Assert.Equal(room, answer.Target());
        return await browser.Page(room);
    }

    /// <summary>The address that a partner is invited to.</summary>
    public static async Task<string> Invitation(this HttpClient browser, string room) =>
        new Uri((await browser.Page(room)).QuerySelector("#invite")!.GetAttribute("value")!).AbsolutePath;

    /// <summary>What was said last.</summary>
    public static string LastLine(this IHtmlDocument room) =>
        room.QuerySelector("#lines > li:last-child")!.TextContent.Trim();
}
