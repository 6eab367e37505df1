using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Reports;

public sealed class TestInterviewPageTests(TeamApp app) : IClassFixture<TeamApp>
{
    private const string Question = """
        ---
        title: Leaders
        kind: single-choice
        topic: replication/quorum
        level: 3
        ---

        Which one elects a leader?

        - [x] Raft
        - [ ] Gossip
        - [ ] FTP
          > Misconception: Any protocol will do. It only moves files.
        """;

    private const string Several = """
        ---
        title: Leaders
        kind: multiple-choice
        topic: replication/quorum
        level: 3
        ---

        Which ones elect a leader?

        - [x] Raft
        - [x] Raft or Zab
        - [ ] FTP
          > Misconception: Any protocol will do. It only moves files.
        """;

    [Theory]
    [InlineData(Question, "0", "Raft", "Why not “FTP”?", "It only moves files")]
    [InlineData(Question, "2", "FTP", "Why not “Raft”?", "That's the correct one")]
    [InlineData(Several, "0", "Raft", "Why not “Raft or Zab”?", "That one is correct")]
    [InlineData(Several, "0,1,2", "Raft", "Why did you pick “FTP”?", "It only moves files")]
    public async Task The_interviewer_gets_their_choice_and_another_option_to_ask_about(
        string question, string answer, string chosen, string ask, string goodAnswer)
    {
        var (team, interview) = await Start(question, answer);

        var guide = (await team.Browser.Page(interview)).QuerySelectorAll(".probe dd");

        Assert.StartsWith(chosen, guide[0].TextContent.Trim(), StringComparison.Ordinal);
        Assert.Equal(ask, guide[1].TextContent);
        Assert.Contains(goodAnswer, guide[2].TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_candidate_gets_no_key_and_the_table_has_both_results()
    {
        var (team, interview) = await Start(Question, "0");
        var link = (await team.Browser.Page(interview)).QuerySelector("#screen-link")!.GetAttribute("value")!;
        using var shown = await team.Browser.Submit(interview, "#screen", ("show", "0"));

        var screen = (await app.CreateClient().Page(new Uri(link).AbsolutePath)).QuerySelector("main")!;
        using var scored = await team.Browser.Submit(
            interview, "#scorecard", ("Form.Ratings[0]", "No"), ("Form.Recommendation", "No"));

        Assert.Contains("Which one elects", screen.TextContent, StringComparison.Ordinal);
        Assert.DoesNotMatch("moves files|Why not|correct|Ask about this", screen.InnerHtml);
        var row = (await team.Browser.Page($"/teams/{team.Id}/candidates")).QuerySelector("tbody tr")!;
        Assert.Matches("(?s)1 of 1.*Explained 0 of 1", row.TextContent);
    }

    private async Task<(HiringTeam Team, string Interview)> Start(string question, string answer)
    {
        var team = await HiringTeam.Create(app);
        var report = await team.AddAttempt(await team.Assesses(await team.Writes(question)), "Some Name", answer);
        using var started = await team.Browser.Submit(
            report, "form:has([name=panel])", ("set", "test"), ("panel", $"{team.Owner}"));
        return (team, started.Target()!);
    }
}
