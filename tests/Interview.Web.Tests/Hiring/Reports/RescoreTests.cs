using AngleSharp.Html.Dom;
using Interview.Data.Hiring;
using Interview.Web.Tests.Hiring.Updating;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Reports;

[Collection(nameof(SharedSmallApps))]
public sealed class RescoreTests(TeamApp app)
{
    private const string Head =
        "---\nid: a/b\ntitle: Leaders\nkind: single-choice\ntopic: replication/quorum\nlevel: 2\n---\n\nWhich one?\n\n";

    [Fact]
    public async Task A_curator_matches_the_options_of_an_earlier_test_sees_who_changes_and_can_undo_it()
    {
        var team = await HiringTeam.Create(app);
        var id = await team.Writes($"{Head}- [x] FTP\n- [ ] Raft\n");
        var assessment = await team.Assesses(id);
        await team.AddAttempt(assessment, "Knows Raft", "1");
        await team.Writes($"{Head}- [x] The Raft protocol\n- [ ] FTP\n", id);

        var url = await SetPageContext.FindUrl(team.Browser, assessment);
        await using var updating = await SetPageContext.Open(app, team.Owner, url);
        await updating.Press("Update…");
        await updating.Press("Update and rank separately");
        await updating.AssertTexts(".set-pending p");

        await using var page = await SetPageContext.Open(app, team.Owner, url);
        await page.Press("Details");
        await page.Press("Re-score with the new text");
        await page.AssertTexts("select[name=same] option", "The Raft protocol", "Nothing: it was removed");
        await page.AssertTexts(".changes tbody tr > *");
        await page.Change("[name=rescore]", true);
        await page.AssertTexts(".changes tbody tr > *", "Knows Raft", "Raft", "0 → 1");
        Assert.Equal(["0"], Texts(await team.Browser.Page(assessment), ".points strong"));

        await using var reviewer = await SetPageContext.Open(app, (await team.Joins(TeamRole.Reviewer)).User, url);
        await reviewer.Press("Details");
        await reviewer.AssertTexts(".set-dialog button", "Close");

        await page.Change("[name=reason]", "Wrong key");
        await page.Press("Re-score");
        Assert.Equal(["1"], Texts(await team.Browser.Page(assessment), ".points strong"));
        await page.AssertTexts(".question-results .aside", "Re-scored: Wrong key");

        await page.Press("Details");
        await page.Press("Undo the last re-scoring");
        await page.AssertTexts("#summary", "1 score falls by 1 point.");
        await page.Press("Undo");
        Assert.Equal(["0"], Texts(await team.Browser.Page(assessment), ".points strong"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_an_answer_from_before_an_edit_mentions_the_correction(bool hasEarlierAnswer)
    {
        const string Note = "The question was edited.";
        var team = await HiringTeam.Create(app);
        var id = await team.Writes($"{Head}- [x] FTP\n- [ ] Raft\n");
        var assessment = await team.Assesses(id);
        var earlier = hasEarlierAnswer ? await team.AddAttempt(assessment, "Early", "1") : null;
        var key = await team.Invites(assessment, "Late");
        await team.Writes($"{Head}- [ ] FTP\n- [x] Raft\n", id);
        var url = await SetPageContext.FindUrl(team.Browser, assessment);
        await using (var updating = await SetPageContext.Open(app, team.Owner, url))
        {
            await updating.Press("Update…");
            await updating.Press(hasEarlierAnswer ? "Update and re-score" : "Update for 1 person");
            await updating.AssertTexts(".set-pending p");
        }

        var later = $"{assessment}/candidates/{await team.Answers(key, "1")}/report";

        Assert.False(await Mentions(later));
        Assert.Equal(hasEarlierAnswer, earlier is not null && await Mentions(earlier));
        Assert.Equal(hasEarlierAnswer, await Mentions(url));

        async Task<bool> Mentions(string page) =>
            (await team.Browser.Page(page)).Body!.TextContent.Contains(Note, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_question_of_the_bank_gets_a_second_key_and_is_then_left_out()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses("replication/overlap", "replication/claim");
        await team.AddAttempt(assessment, "Some Name", "1", "false");
        var url = await SetPageContext.FindUrl(team.Browser, assessment);
        await using var page = await SetPageContext.Open(app, team.Owner, url);

        await page.Press("Details");
        await page.Change(".item label:nth-of-type(2) [name=key]", true);
        await page.Press("Show what changes");
        await page.AssertTexts("#summary", "1 score rises by 1 point.");
        await page.Change("[name=reason]", "Both hold");
        await page.Press("Re-score");
        Assert.Equal(["2"], Texts(await team.Browser.Page(assessment), ".points strong"));

        await page.Press("Details");
        await page.Press("Exclude this question");
        await page.AssertTexts("#consequences", "The highest score becomes 1.");
        await page.Change("[name=reason]", "<b>Unclear");
        await page.Press("Exclude");
        Assert.Equal(["1"], Texts(await team.Browser.Page(assessment), ".points strong"));
        await page.AssertTexts(".question-results .aside", "Excluded: <b>Unclear");
    }

    private static string[] Texts(IHtmlDocument page, string selector) =>
        [.. page.QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];
}
