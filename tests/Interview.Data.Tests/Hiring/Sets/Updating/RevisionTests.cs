using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Sets.Updating;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Sets.Updating;

/// <summary>What candidates don't see during a test applies without an update.</summary>
public abstract class RevisionTests(Database database)
{
    private const string Open = "kind: open";
    private const string Ordering = "kind: order\nbefore: [1 < 2, 2 < 3]";
    private const string Steps = "Order them.\n\n1. Vote\n2. Append\n3. ";
    private const string Rows = "\n|---|---|\n| Raft | Votes |\n| Gossip | Rumors |\n| 2PC | Locks |";

    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task Graders_get_a_new_model_answer_once_it_is_approved()
    {
        var test = await CreateWithAnswer();

        var draft = await test.Draft(Written("New."), Open);
        Assert.Equal("Old.", await GetModelAnswer(test));
        await test.Team.Approves(draft);

        Assert.Equal("New.", await GetModelAnswer(test));
        Assert.Empty((await test.FindPending()).Edits);
    }

    [Fact]
    public async Task Without_approval_every_save_reaches_the_graders()
    {
        var test = await CreateWithAnswer();
        await database.TeamStore.RequireApproval(test.Team.Owner, test.Team.Id, isWanted: false, Cancel);

        foreach (var answer in new[] { "Ne", "New.", "Old." })
        {
            await test.Draft(Written(answer), Open);
            Assert.Equal(answer, await GetModelAnswer(test));
        }
    }

    [Fact]
    public async Task An_import_revises_a_model_answer_until_it_is_undone()
    {
        var test = await CreateWithAnswer();
        await database.TeamStore.RequireApproval(test.Team.Owner, test.Team.Id, isWanted: false, Cancel);
        var edit = new TeamQuestionEdit(
            test.Team.Parse(Open, Written("New."), test.First.Question), (await test.FindItem()).Question.ContentHash);

        var import = await test.Get<TeamQuestionImports>()
            .Save(test.Team.Curator, test.Team.Id, "a.md", [edit], cancel: Cancel);
        Assert.Equal("New.", await GetModelAnswer(test));

        await test.Get<TeamQuestionImports>().Undo(test.Team.Curator, test.Team.Id, import.Succeeded(), Cancel);
        Assert.Equal("Old.", await GetModelAnswer(test));
    }

    [Fact]
    public async Task The_model_answer_of_another_prompt_does_not_replace_a_revised_one()
    {
        var test = await CreateWithAnswer();
        await test.Edit(Written("New."), Open);
        await test.Edit(Written("By leases.", "Who?"), Open);
        Assert.Equal("New.", await GetModelAnswer(test));

        await test.Update();

        Assert.Equal("New.", await GetModelAnswer(test));
    }

    [Fact]
    public async Task A_rewrite_that_starts_with_the_model_answer_leaves_earlier_answers_theirs()
    {
        var test = await CreateWithAnswer();
        await database.TeamStore.RequireApproval(test.Team.Owner, test.Team.Id, isWanted: false, Cancel);
        await test.Draft(Written("New."), Open);
        database.Clock.Advance(TimeSpan.FromHours(1));

        await test.Draft(Written("By snapshots."), Open);
        await test.Draft(Written("By snapshots.", "How is a log compacted?"), Open);

        Assert.Equal("New.", await GetModelAnswer(test));
    }

    [Fact]
    public async Task The_model_answer_of_a_copy_is_offered_as_an_update()
    {
        var test = await CreateWithAnswer();
        var copy = await test.Team.Writes(Open, Written("Old."));
        await test.SetRows(new FixedPart(copy.Id) { CopyOf = test.First.Question }, test.Second);
        Assert.Empty((await test.FindPending()).Edits);

        await test.Team.Writes(Open, Written("New."), copy.Id);
        Assert.Equal(EditEffect.Comparable, Assert.Single((await test.FindPending()).Edits).Effect);
        await test.Update();

        Assert.Equal("New.", await GetModelAnswer(test));
    }

    [Theory]
    [InlineData(
        "kind: numeric\nanswer: 9.778 s",
        "How long?",
        "kind: numeric\nanswer: 9.778 s\nmistakes:\n  - value: 9.81 s\n    misconception: It is g\n    feedback: No.",
        "How long?")]
    [InlineData("kind: match", $"Match.\n\n| Name | Avoids |{Rows}", "kind: match", $"Match.\n\n| Name | Uses |{Rows}")]
    [InlineData(Ordering, $"{Steps}Commit", Ordering, $"{Steps}**Commit**")]
    public async Task An_edit_that_candidates_see_or_are_scored_by_waits_for_an_update(
        string keys, string body, string newKeys, string newBody)
    {
        var test = await OpenTest.Create(database, keys, body);

        await test.Edit(newBody, newKeys);

        Assert.NotEmpty((await test.FindPending()).Edits);
    }

    [Fact]
    public async Task Discarding_a_later_edit_keeps_the_revised_model_answer()
    {
        var test = await CreateWithAnswer();
        var revised = await test.Edit(Written("New."), Open);
        await test.Edit(Written("New.", "Who?"), Open);

        await test.Get<SetDiscards>()
            .Discard(test.Team.Curator, test.Team.Id, test.Set, (await test.FindPending()).Basis, Cancel);

        Assert.Equal(revised, (await test.FindItem()).Question);
    }

    [Fact]
    public async Task Graders_get_the_model_answer_of_a_later_wording_beside_that_of_the_one_that_was_asked()
    {
        var test = await CreateWithAnswer();
        await test.Edit(Written("Old.", "How, then?"), Open);
        await test.Update();

        await test.Edit(Written("New.", "How, then?"), Open);

        var batches = await test.Get<BlindGrading>().ListByQuestion(test.Team.Reviewer, test.Team.Id, test.Id, Cancel);
        var later = batches![0].Answers[0].Item.LaterWording!;
        Assert.Equal(("How, then?", "New."), (later.Prompt.Plain, later.RightAnswer.Plain));
        Assert.Equal("Old.", await GetModelAnswer(test));
    }

    [Fact]
    public async Task An_answer_that_became_the_model_answer_is_not_flagged_as_copied()
    {
        const string Answer = "A follower that hears no heartbeat raises its term, votes for itself, and asks every "
            + "other server for a vote, and it leads once a majority of them has granted one in that same term, "
            + "after which it sends heartbeats of its own so that no other follower starts another election.";
        var test = await OpenTest.Create(database, Open, Written("Old."));
        var candidate = await test.Take($"\n{Answer}");

        await test.Edit(Written(Answer), Open);

        Assert.Null(test.Get<ModelAnswerMatches>().Find((await test.GetItems(candidate))[0]));
    }

    [Fact]
    public async Task A_new_explanation_reaches_records_statistics_and_interviews()
    {
        var test = await OpenTest.Create(database);
        var (user, team) = (test.Team.Owner, test.Team.Id);
        var candidate = await test.Take("0", "0");
        var interview = await test.Get<LiveInterviews>()
            .Start(user, team, test.Set, new([user]) { Name = "Al" }, Cancel);
        await test.GetOverview();

        await test.Edit($"{OpenTest.Typo}\n\n## Why\n\nIt votes.");

        var statistics = await test.Get<AssessmentReports>().GetStatistics(user, team, test.Id, Cancel);
        var kit = await test.Get<LiveInterviewKits>().GetForInterview(user, team, interview.Succeeded(), Cancel);
        Assert.Equal("It votes.", (await test.GetItems(candidate))[0].Solution.Explanation.Plain);
        Assert.Contains(statistics!.Items, item => item.Question.Explanation.Plain == "It votes.");
        Assert.Equal("It votes.", kit!.Questions[0].Question.Explanation.Plain);
    }

    [Fact]
    public async Task Deleting_a_team_erases_its_revisions()
    {
        var test = await CreateWithAnswer();
        await test.Edit(Written("New."), Open);
        await using var db = database.Context();

        await TeamOffboarding.DeleteTeam(db, test.Team.Id);

        var snapshots = db.Contents.Where(row => row.QuestionId == test.First.Question);
        Assert.False(await snapshots.AnyAsync(row => row.RevisedSource != null, Cancel));
    }

    private static string Written(string modelAnswer, string prompt = "How?") =>
        $"{prompt}\n\n## Model answer\n\n{modelAnswer}\n\n## Rubric\n\n- Votes";

    private static async Task<string> GetModelAnswer(OpenTest test)
    {
        var batches = await test.Get<BlindGrading>().ListByQuestion(test.Team.Reviewer, test.Team.Id, test.Id, Cancel);
        return batches![0].Answers[0].Item.Solution.RightAnswer.Plain;
    }

    private async Task<OpenTest> CreateWithAnswer()
    {
        var test = await OpenTest.Create(database, Open, Written("Old."));
        await test.Take("\nBy votes");
        return test;
    }
}

public sealed class RevisionsOnSqlite(SqliteWithoutBank fixture)
    : RevisionTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class RevisionsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : RevisionTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
