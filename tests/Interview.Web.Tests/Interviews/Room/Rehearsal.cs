using AngleSharp.Html.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>Extension methods that drive the rate limiter mock interview without JavaScript.</summary>
internal static class Rehearsal
{
    /// <summary>The mock's file name.</summary>
    public const string Slug = "rate-limiter";

    private const string SetupUrl = $"/mock/{Slug}";

    /// <summary>Starts an interview, solo by default, and returns its URL.</summary>
    public static async Task<string> StartMock(this HttpClient browser, params (string Name, string Value)[] fields)
    {
        using var answer = await browser.Submit(SetupUrl, "main form.mock-setup", fields);
        return answer.Target()!;
    }

    /// <summary>Starts an interview in which a partner asks the questions, and returns its URL.</summary>
    public static async Task<string> StartWith(
        this HttpClient candidate, HttpClient partner, params (string Name, string Value)[] fields)
    {
        var room = await candidate.StartMock([("partner", "candidate"), .. fields]);
        using var joined = await partner.Submit(await candidate.Invitation(room), "main form");
        await partner.Act(room, "start");
        return room;
    }

    /// <summary>Submits a room action and returns the updated page.</summary>
    public static async Task<IHtmlDocument> Act(
        this HttpClient browser, string room, string act, params (string Name, string Value)[] fields)
    {
        using var answer = await browser.Post($"{room}/act", [("act", act), .. fields]);
        Assert.Equal(room, answer.Target());
        return await browser.Page(room);
    }

    /// <summary>Returns the partner's invitation URL.</summary>
    public static async Task<string> Invitation(this HttpClient browser, string room) =>
        new Uri((await browser.Page(room)).QuerySelector("#invite")!.GetAttribute("value")!).AbsolutePath;

    /// <summary>Returns the last message in the conversation.</summary>
    public static string LastLine(this IHtmlDocument room) =>
        room.QuerySelector("#lines > li:last-child")!.TextContent.Trim();
}
