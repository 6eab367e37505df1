using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hiring.Reports;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Updating;

[Collection(nameof(SharedSmallApps))]
public sealed class SetActionTests(TeamApp app)
{
    private const string Head =
        "---\nid: a/b\ntitle: Leaders\nkind: single-choice\ntopic: replication/quorum\nlevel: 2\n---\n\n";

    private const string Options = "\n\n- [x] Raft\n- [ ] FTP\n";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_curator_sees_the_changed_word_updates_the_test_and_can_undo_it()
    {
        var (team, _, url) = await Edit("Which one elects?");
        await using var page = await SetPageContext.Open(app, team.Owner, url);

        await page.Press("Update…");
        await page.AssertTexts(".set-edits del, .set-edits ins", "elcts?", "elects?");
        await page.AssertTexts(".update-groups dt", "1 hasn't started", "1 has finished");
        await page.Press("Update for 1 person");
        await page.AssertTexts(".set-pending p");

        await page.Press("Undo");
        await page.AssertTexts(".set-pending p", "1 invited person doesn't have this edit yet");
    }

    [Fact]
    public async Task Inviting_asks_first_and_an_edited_number_counts_as_a_new_meaning()
    {
        var (team, assessment, url) = await Edit("Which one elects 2?");
        await using var page = await SetPageContext.Open(app, team.Owner, url);

        await page.Press("Invite");
        await page.Press("Send a test");
        await page.AssertTexts(".set-dialog .callout b", "Scores won't be comparable.");
        await page.Press("Invite without updating");

        Assert.EndsWith($"{assessment}/invite", page.Url, StringComparison.Ordinal);
        Assert.NotNull((await team.Browser.Page($"{assessment}/invite")).QuerySelector("#pending-edits"));
    }

    [Fact]
    public async Task A_reviewer_approves_an_update()
    {
        var (team, _, url) = await Edit("Which one elects?");
        var reviewer = await RequireApproval(team);
        await using var page = await SetPageContext.Open(app, team.Owner, url);
        await page.Press("Update…");
        await page.Press("Ask for approval");
        await page.AssertTexts(".set-pending b", "Waiting for approval");

        await using var review = await SetPageContext.Open(app, reviewer, url);
        await review.Press("Review…");
        await review.Press("Approve and update");

        await review.AssertTexts(".set-pending p");
    }

    [Fact]
    public async Task A_colleague_approves_a_question_set_where_the_owner_wants_it()
    {
        var team = await HiringTeam.Create(app);
        var reviewer = await RequireApproval(team);
        var set = await team.Publishes("replication/overlap");
        var sets = app.Services.GetRequiredService<QuestionSets>();
        Assert.Empty((await sets.Find(team.Owner, team.Id, set, Cancel))!.Versions);
        await using var page = await SetPageContext.Open(app, reviewer, $"/teams/{team.Id}/sets/{set}");

        await page.Press("Approve");

        Assert.Equal(1, Assert.Single((await sets.Find(team.Owner, team.Id, set, Cancel))!.Versions).Number);
    }

    [Fact]
    public async Task Inviting_to_a_set_leads_to_its_open_test()
    {
        var (team, assessment, url) = await Edit("Which one elects?");

        using var moved = await team.Browser.GetAsync(
            new Uri($"/teams/{team.Id}/start?set={url.Split('/', '?')[4]}", UriKind.Relative), Cancel);

        Assert.Equal($"{assessment}/invite", moved.Target());
    }

    [Fact]
    public async Task A_viewer_of_one_assessment_sees_its_statistics_without_the_set()
    {
        var (team, assessment, _) = await Edit("Which one elects?");
        var (browser, viewer) = await team.Joins(TeamRole.Viewer);
        await app.Services.GetRequiredService<ViewerAccess>()
            .SetAssessments(team.Owner, team.Id, viewer, [Guid.Parse(assessment.Split('/')[^1])], Cancel);

        var page = await browser.Page(await SetPageContext.FindUrl(browser, assessment));

        Assert.Equal("Which one elcts?", page.QuerySelector(".item .prose")!.TextContent.Trim());
    }

    private async Task<Guid> RequireApproval(HiringTeam team)
    {
        var reviewer = await team.Joins(TeamRole.Reviewer);
        await app.Services.GetRequiredService<TeamStore>().RequireApproval(team.Owner, team.Id, true, Cancel);
        return reviewer.User;
    }

    private async Task<(HiringTeam Team, string Assessment, string SetUrl)> Edit(string prompt)
    {
        var team = await HiringTeam.Create(app);
        var id = await team.Writes($"{Head}Which one elcts?{Options}");
        var assessment = await team.Assesses(id);
        await team.AddAttempt(assessment, "Ann", "0");
        await team.Invites(assessment, "Bob");
        await team.Writes(Head + prompt + Options, id);
        return (team, assessment, await SetPageContext.FindUrl(team.Browser, assessment));
    }
}
