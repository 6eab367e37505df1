using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>A room that a member has opened from a candidate's report.</summary>
/// <param name="Room">The address of the room.</param>
/// <param name="Link">The candidate's invitation URL.</param>
/// <param name="Candidate">The candidate's browser.</param>
internal sealed record LiveInterview(string Room, string Link, HttpClient Candidate)
{
    public static async Task<LiveInterview> Open(
        App app, HttpClient interviewer, string report, params (string Name, string Value)[] fields)
    {
        var token = (await interviewer.Page(report)).QuerySelector("[name=__RequestVerificationToken]")!;
        using var opened = await interviewer.Post(
            $"{report}/interviews",
            [
                (token.GetAttribute("name")!, token.GetAttribute("value")!),
                ("mock", "lost-read"),
                ("level", "Senior"),
                ("minutes", "45"),
                .. fields,
            ]);
        var room = opened.Target()!;
        return new LiveInterview(room, await interviewer.Invitation(room), app.CreateClient());
    }

    /// <summary>The candidate joins, and the interviewer starts the clock.</summary>
    public async Task Start(HttpClient interviewer)
    {
        using var joined = await Candidate.Submit(Link, "main form");
        Assert.Equal(Room, joined.Target());
        await Act(interviewer, "start");
    }

    /// <summary>Presses a button of the room.</summary>
    public async Task Act(HttpClient browser, string act, params (string Name, string Value)[] fields)
    {
        using var answer = await browser.Submit(Room, "form[action$='/act']", [("act", act), .. fields]);
        Assert.StartsWith(Room, answer.Target(), StringComparison.Ordinal);
    }
}
