using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

[Collection(nameof(SharedSmallApps))]
public sealed class OutdatedKeyTests(TeamApp app)
{
    private const string Warning = "Leaders still has its old answer key";
    private const string Text = """
        ---
        title: Leaders
        kind: single-choice
        topic: replication/quorum
        level: 2
        ---
        Which one elects a leader?

        - [x] FTP
        - [ ] Raft
          > Misconception: Raft has leaders. It has none.
        - [ ] Zab
        """;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Raft", 1)]
    [InlineData("Raft\nZab", 1, 2)]
    public async Task The_question_and_its_set_warn_until_one_click_fixes_the_key(string answer, params int[] key)
    {
        var team = await HiringTeam.Create(app);
        var questionStore = app.Services.GetRequiredService<TeamQuestionStore>();
        var id = await team.Writes(Text);
        var assessment = Guid.Parse((await team.Assesses(id)).Split('/')[^1]);
        var hash = (await questionStore.Find(team.Owner, team.Id, id, Cancel))!.Question.ContentHash;
        var set =
            (await app.Services.GetRequiredService<QuestionSets>().ListForTeam(team.Owner, team.Id, Cancel))![0].Id;
        string[] pages = [$"/teams/{team.Id}/items/{TeamQuestionIds.ToSlug(id)}", $"/teams/{team.Id}/sets/{set}"];
        await app.Services.GetRequiredService<Corrections>().Apply(
            team.Owner, team.Id, assessment, new(hash, hash) { Key = key.ToHashSet() }, "Wrong key", Cancel);
        await team.Writes(Text.Replace("level: 2", "level: 3", StringComparison.Ordinal), id);
        await Assert.AllAsync(pages, async url => Assert.True(await Warns(url)));

        using var response = await team.Browser.Submit(pages[0], "form:has([value=fix-key])");

        var teamQuestion = (await questionStore.Find(team.Owner, team.Id, id, Cancel))!;
        Assert.Equal((answer, 3), (teamQuestion.Question.RightAnswer.Plain, teamQuestion.Question.Level));
        Assert.Equal(TeamQuestionState.Published, teamQuestion.State);
        await Assert.AllAsync(pages, async url => Assert.False(await Warns(url)));

        async Task<bool> Warns(string url) =>
            (await team.Browser.Page(url)).Body!.TextContent.Contains(Warning, StringComparison.Ordinal);
    }
}
