using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Sets.Updating;

public abstract class PendingEditTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    [Theory]
    [InlineData("Which  one\nelcts?\n\n- [x] Rafft\n- [ ] FTP", EditEffect.None)]
    [InlineData(OpenTest.Typo + "\n\n## Why\n\nIt votes.", EditEffect.None)]
    [InlineData(OpenTest.Fixed, EditEffect.Comparable)]
    [InlineData("Which one elects 2?\n\n- [x] Rafft\n- [ ] FTP", EditEffect.Separate)]
    [InlineData("Which two elcts?\n\n- [x] Rafft\n- [ ] FTP", EditEffect.Separate)]
    [InlineData("Which one elcts?\n\n- [ ] Rafft\n- [x] FTP", EditEffect.Rescored)]
    [InlineData("Which one elects?\n\n- [ ] Rafft\n- [x] FTP", EditEffect.Rescored)]
    [InlineData("Which one elcts?\n\n- [ ] FTP\n- [x] Rafft", EditEffect.Comparable)]
    [InlineData(OpenTest.Typo + "\n- [ ] DNS", EditEffect.Separate)]
    public async Task An_edit_of_a_question_is_classified(string body, EditEffect effect)
    {
        var test = await OpenTest.Create(database);
        await test.Edit(body);

        var edit = (await test.FindPending()).Edits.SingleOrDefault();

        Assert.Equal(effect, edit?.Effect ?? EditEffect.None);
    }

    [Theory]
    [InlineData("numeric", "12", "24")]
    [InlineData("true-false", "true", "false")]
    public async Task A_new_key_rescores_earlier_answers(string kind, string wrongKey, string key)
    {
        var test = await OpenTest.Create(database, $"kind: {kind}\nanswer: {wrongKey}", "Well?");
        await test.Take(key, "0");
        var before = await test.GetScores();

        await test.Edit("Well?", $"kind: {kind}\nanswer: {key}");
        await test.Update();

        Assert.Equal(("1/2", "2/2"), (before, await test.GetScores()));
    }

    [Fact]
    public async Task A_preview_counts_those_whom_a_new_key_does_not_reach()
    {
        var test = await OpenTest.Create(database);
        await test.Take("0", "0");
        await test.Edit(OpenTest.Another);
        await test.Update();
        await test.Edit("Which one elects 2?\n\n- [ ] Raft\n- [x] FTP");

        var preview = await test.Preview();

        Assert.Equal((0, 1), (preview!.Finished, preview.EarlierCandidates));
    }

    [Fact]
    public async Task Estimated_minutes_are_no_edit()
    {
        var test = await OpenTest.Create(database);
        await test.SetRows(test.First with { Minutes = 9 }, test.Second with { Points = 1 });

        Assert.Empty((await test.FindPending()).Edits);
    }

    [Fact]
    public async Task An_update_refuses_edits_that_the_curator_has_not_seen()
    {
        var test = await OpenTest.Create(database);
        await test.SetRows(test.Second, test.First);
        var seen = await test.FindPending();
        await test.Edit(OpenTest.Fixed);

        Assert.IsType<TeamRefusal.EditConflict>((await test.Apply(new(seen.Basis))).Refusal);
    }

    [Fact]
    public async Task Discarding_restores_rows_and_texts_and_can_be_undone()
    {
        var test = await OpenTest.Create(database);
        await test.Edit(OpenTest.Fixed);
        await test.SetRows(test.First);
        var basis = (await test.FindPending()).Basis;
        var discards = test.Get<SetDiscards>();

        var discarded = await discards.Discard(test.Team.Curator, test.Team.Id, test.Set, basis, Cancel);
        Assert.Empty((await test.FindPending()).Edits);

        await discards.Undo(test.Team.Curator, test.Team.Id, discarded.Succeeded(), Cancel);
        Assert.Equal(basis, (await test.FindPending()).Basis);
    }

    [Fact]
    public async Task Saving_as_a_new_set_moves_the_edits_there()
    {
        var test = await OpenTest.Create(database);
        await test.Edit(OpenTest.Fixed);
        await database.TeamStore.RequireApproval(test.Team.Owner, test.Team.Id, isWanted: false, Cancel);
        var basis = (await test.FindPending()).Basis;

        var copy = await test.Get<SetDiscards>().SaveAsNewSet(test.Team.Curator, test.Team.Id, test.Set, basis, Cancel);

        var sections = await database.Sets.Draw(test.Team.Curator, test.Team.Id, copy.Succeeded(), Cancel);
        Assert.Equal("Which one elects?", sections![0].Questions[0].Prompt.Plain);
        Assert.Empty((await test.FindPending()).Edits);
    }

    [Fact]
    public async Task Approval_applies_the_requested_update_with_the_curators_answer()
    {
        var test = await OpenTest.Create(database);
        await test.Take("0", "0");
        var request = await RequestApproval(test);

        Assert.IsType<TeamRefusal.ApprovalRequired>((await test.Apply(request)).Refusal);
        Assert.IsType<TeamRefusal.SelfApproval>((await Approve(test, test.Team.Curator)).Refusal);
        (await Approve(test, test.Team.Reviewer)).Succeeded();
        Assert.Equal("1/2", await test.GetScores());
    }

    [Fact]
    public async Task A_request_needs_a_new_confirmation_once_it_would_change_another_score()
    {
        var test = await OpenTest.Create(database);
        await test.Take("0", "0");
        await RequestApproval(test);
        await test.Take("0", "0");

        Assert.IsType<TeamRefusal.EditConflict>((await Approve(test, test.Team.Reviewer)).Refusal);
        Assert.True((await test.FindPending()).IsRequestOutdated);
        Assert.Equal("2/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task A_question_that_is_edited_after_the_request_needs_a_new_one()
    {
        var test = await OpenTest.Create(database);
        await RequestApproval(test);
        await test.Edit($"Today: {OpenTest.Fixed}");

        Assert.IsType<TeamRefusal.EditConflict>((await Approve(test, test.Team.Reviewer)).Refusal);
        Assert.True((await test.FindPending()).IsRequestOutdated);
    }

    [Fact]
    public async Task An_archived_set_takes_no_one_new_but_keeps_its_invitations()
    {
        var test = await OpenTest.Create(database);
        var (user, team) = (test.Team.Curator, test.Team.Id);
        var invited = await test.Team.Invites(test.Id);
        var link = await database.Assessments.CreatePublicLink(user, team, test.Id, 5, Cancel);
        await test.Get<SetLifecycle>().SetArchived(user, team, test.Set, isArchived: true, Cancel);
        var browser = await database.Visitors.Create(Cancel);

        Refusal?[] refusals =
        [
            (await test.Get<IdempotentInvitations>().Invite(user, team, test.Id, new([new("Al", "")]), Cancel)).Refusal,
            (await test.Get<AssessmentLinks>().Enroll(
                link.Succeeded(), browser, "Ann", "a@example.org", Cancel)).Refusal,
            (await database.Assessments.Create(user, team, test.Set, 1, TestTeam.Terms(database), Cancel)).Refusal,
            (await test.Get<LiveInterviews>().Start(user, team, test.Set, new([user]) { Name = "Al" }, Cancel)).Refusal,
        ];
        await test.Take(invited, "0");

        Assert.All(refusals, refusal => Assert.IsType<TeamRefusal.SetArchived>(refusal));
        Assert.Equal("1/2", await test.GetScores());
    }

    private async Task<SetUpdateRequest> RequestApproval(OpenTest test)
    {
        await database.TeamStore.RequireApproval(test.Team.Owner, test.Team.Id, isWanted: true, Cancel);
        await test.Edit("Which one copies?\n\n- [ ] Rafft\n- [x] FTP");
        var request = new SetUpdateRequest((await test.FindPending()).Basis) { Choices = [.. await test.ConfirmAll()] };
        await test.Get<SetUpdates>().RequestApproval(test.Team.Curator, test.Team.Id, test.Set, request, Cancel);
        return request;
    }

    private async Task<Result<Done>> Approve(OpenTest test, Guid user)
    {
        var review = await database.SetReviews.Find(user, test.Team.Id, test.Set, Cancel);
        return await database.SetReviews.ApplyStep(
            user, test.Team.Id, test.Set, review!.ContentHash, ReviewStep.Published, "", Cancel);
    }
}

public sealed class PendingEditsOnSqlite(SqliteWithoutBank fixture)
    : PendingEditTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class PendingEditsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : PendingEditTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
