using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Mocks;

/// <summary>Runs axe from the setup page to the report, in both themes and screen sizes.</summary>
public sealed class RoomAccessibilityTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    private static readonly string[] Stages = ["Clarify", "Estimate", "Design", "Defend", "Drills"];

    private readonly List<string> _findings = [];

    [Fact]
    public async Task A_candidates_room_has_no_finding_in_any_stage()
    {
        var room = new RoomPage(Page);
        using var partner = await room.MeetInterviewer();
        foreach (var (index, stage) in Stages.Index())
        {
            await partner.Act("stage", ("stage", $"{index}"));
            await Expect(room.Stage).ToHaveTextAsync(stage);
            await RunAxe(stage);
        }

        await partner.Act("answer", ("place", "4.0"));
        await Expect(room.Lines.Locator("scenario-widget")).ToBeVisibleAsync();
        await RunAxe("a run");
        await partner.Act("end");
        await Page.GetByRole(AriaRole.Link, new() { Name = "See the report" }).ClickAsync();
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Not graded yet");
        await RunAxe("report");

        Report();
    }

    [Fact]
    public async Task An_invitation_and_the_rooms_of_both_have_no_finding()
    {
        var interviewer = await RoomPage.Enter(Page, "I interview a partner");
        await RunAxe("waiting for a partner");
        var invitation = await Page.GetByLabel("Link for your partner").InputValueAsync();
        var candidate = new RoomPage((await CreateVisitor()).Page);
        await candidate.Page.GotoAsync(invitation);
        _findings.AddRange(await Axe.Findings(candidate.Page, "invitation"));
        await candidate.Button("Join").ClickAsync();
        await interviewer.Button("Start the clock").ClickAsync();
        await Expect(interviewer.Button("Finish")).ToBeVisibleAsync();
        await RunAxe("interviewer");

        Report();
    }

    private async Task RunAxe(string state) =>
        _findings.AddRange([.. await Axe.Findings(Page, state), .. await Adapting.Faults(Page)]);

    private void Report() => Assert.True(_findings.Count == 0, string.Join('\n', _findings));
}
