using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Sets.Updating;

public abstract class ComparableUpdateTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task A_fixed_typo_reaches_only_those_who_have_not_started()
    {
        var test = await OpenTest.Create(database);
        await test.Take("0", "0");
        var running = await Attempt.Start(database, (await test.Team.Invites(test.Id)).Key);
        var waiting = await test.Team.Invites(test.Id);
        await test.Edit(OpenTest.Fixed);
        var preview = await test.Preview();

        await test.Update();
        await running.Submits();
        await test.Take(waiting, "0", "1");

        Assert.Equal((1, 1, 1), (preview!.Pending.NotStarted, preview.Taking, preview.Finished));
        Assert.Equal("Which one elcts?", await test.GetPrompt(running.Candidate));
        Assert.Equal("Which one elects?", await test.GetPrompt(waiting.Candidate));
        Assert.Equal("2/2, 0/2, 1/2", await test.GetScores());
        var option = (await FindReport(test, test.First.Question)).Options[0];
        Assert.Equal(("Raft", 2.0 / 3), (option.Option.Text.Plain, option.Share));
    }

    [Fact]
    public async Task A_corrected_key_applies_to_the_other_wording_once_that_is_confirmed()
    {
        var test = await OpenTest.Create(database);
        await test.Take("1", "0");
        await test.Edit(OpenTest.Fixed);
        await test.Update();
        await test.Take("1", "0");
        var report = await FindReport(test, test.First.Question);
        var request = new CorrectionRequest(report.ContentHash, report.CurrentHash) { Key = new HashSet<int> { 1 } };

        await database.Corrections.Apply(test.Team.Curator, test.Team.Id, test.Id, request, "Why", Cancel);
        Assert.Equal("1/2, 2/2", await test.GetScores());
        Assert.True((await FindReport(test, test.First.Question)).HasOtherKey);

        var review = await test.Team.Confirms(test.Id, request with { Key = null });
        await database.Corrections.Apply(test.Team.Curator, test.Team.Id, test.Id, review, "Why", Cancel);
        Assert.Equal("2/2, 2/2", await test.GetScores());
        Assert.False((await FindReport(test, test.First.Question)).HasOtherKey);
    }

    [Fact]
    public async Task Everyone_is_scored_by_the_same_key_whatever_the_order_of_their_options()
    {
        var test = await OpenTest.Create(database);
        await test.Take("1", "0");
        await test.Edit("Which one elcts?\n\n- [x] FTP\n- [ ] Rafft");
        await test.Update();
        await test.Take("0", "0");
        await test.Edit("Which one elcts?\n\n- [ ] Rafft\n- [x] FTP");
        await test.Update();
        await test.Take("1", "0");
        await test.Take("0", "0");

        var report = await FindReport(test, test.First.Question);
        Assert.Equal("2/2, 2/2, 2/2, 1/2", await test.GetScores());
        Assert.Equal(("FTP", 0.75), (report.Options[1].Option.Text.Plain, report.Options[1].Share));

        await database.Corrections.Undo(test.Team.Curator, test.Team.Id, test.Id, report.ContentHash, 1, Cancel);
        Assert.Equal("1/2, 1/2, 1/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task New_points_and_sections_apply_to_everyone_and_keep_the_passing_percentage()
    {
        var test = await OpenTest.Create(database);
        await test.Take("0", "1");
        await test.Get<TypedPassingScores>().Save(test.Team.Curator, test.Team.Id, test.Id, 1, Cancel);
        Assert.Equal("1/2", await test.GetScores());
        await test.SetSections(
            new("Warm-up", 1, 30, false, [test.Second]), new("Core", 1, 0, false, [test.First with { Points = 3 }]));

        await test.Update();
        await test.Take("0", "1");

        Assert.Equal("3/4, 1/4", await test.GetScores());
        Assert.Equal(2, (await test.GetOverview()).Scale.PassingScore);
    }

    [Fact]
    public async Task A_removed_question_stops_counting_for_good()
    {
        var test = await OpenTest.Create(database);
        await test.Take("1", "0");
        await test.SetRows(test.Second);

        var update = await test.Update();
        await test.Take("0");

        var hash = (await FindReport(test, test.First.Question)).ContentHash;
        var included = await database.Corrections.Undo(test.Team.Curator, test.Team.Id, test.Id, hash, 1, Cancel);
        Assert.IsType<TeamRefusal.NotLatestCorrection>(included.Refusal);
        Assert.IsType<TeamRefusal.UpdateInUse>((await test.Undo(update)).Refusal);
        Assert.Equal("1/1, 1/1", await test.GetScores());
    }

    [Fact]
    public async Task Undo_restores_scores_and_the_decisions_that_were_reopened()
    {
        var test = await OpenTest.Create(database);
        var candidate = await test.Take("1", "0");
        await test.Get<CandidateDecisions>()
            .Decide(test.Team.Curator, test.Team.Id, candidate, Decision.Decline, "Why", Cancel);
        await test.Edit("Which one elcts?\n\n- [ ] Rafft\n- [x] FTP");
        var update = await test.Update();
        Assert.Equal(Decision.Open, (await test.GetOverview()).Ranking[0].Decision);

        (await test.Undo(update)).Succeeded();

        Assert.Equal(Decision.Decline, (await test.GetOverview()).Ranking[0].Decision);
        Assert.Equal("1/2", await test.GetScores());
    }

    [Fact]
    public async Task A_copy_shares_the_statistics_of_the_question_that_it_replaced()
    {
        var test = await OpenTest.Create(database);
        await test.Take("0", "0");
        var copy = await test.Team.Writes(OpenTest.Choice, OpenTest.Fixed);
        await test.SetRows(new FixedPart(copy.Id) { CopyOf = test.First.Question }, test.Second);

        await test.Update();
        await test.Get<CandidateData>().Delete(test.Team.Curator, test.Team.Id, await test.Take("0", "0"), Cancel);

        var report = await FindReport(test, copy.Id);
        Assert.Equal((2, 1), (report.Statistics.Count, report.Options[0].Share));
    }

    [Fact]
    public async Task Written_answers_to_both_wordings_are_graded_together()
    {
        const string Rubric = "\n\n## Model answer\n\nVotes.\n\n## Rubric\n\n- Votes\n- Terms";
        var test = await OpenTest.Create(database, "kind: open", $"Hwo?{Rubric}");
        await test.Take("\nBy votes");
        await test.Edit($"How?{Rubric}", "kind: open");

        await test.Update();
        await test.Take("\nBy terms");

        var batches = await test.Get<BlindGrading>().ListByQuestion(test.Team.Reviewer, test.Team.Id, test.Id, Cancel);
        Assert.Equal(2, Assert.Single(batches!).Answers.Length);
    }

    [Fact]
    public async Task An_edit_in_a_pool_reaches_people_without_changing_the_pool()
    {
        var test = await OpenTest.Create(database);
        await test.SetRows(new DrawnPart(1, "consensus", 3, 3), test.Second);
        await test.Update();
        await test.Take("0", "0");
        await test.Team.Writes(OpenTest.Choice, $"Another: {OpenTest.Fixed}");
        Assert.Empty((await test.FindPending()).Edits);
        await test.Edit(OpenTest.Fixed);

        await test.Update();

        Assert.Equal("Which one elects?", await test.GetPrompt(await test.Take("0", "0")));
        Assert.Equal("2/2, 2/2", await test.GetScores());
    }

    [Fact]
    public async Task Shuffled_draws_from_overlapping_pools_keep_their_own_points()
    {
        var test = await OpenTest.Create(database, "kind: multiple-choice");
        var any = new DrawnPart(1, "consensus", 3, 3);
        var narrow = any with { Kind = "multiple-choice", Points = 5 };
        await test.SetSections(new SetSection("Core", 1, 30, IsShuffled: true, [narrow, any]));
        await test.Update();

        var items = await test.GetItems(await test.Take());

        Assert.All(items, item => Assert.Equal(item.Question.Id == test.First.Question ? 5 : 1, item.Points));
    }

    [Fact]
    public async Task Before_anyone_starts_any_edit_keeps_the_test_and_its_estimates()
    {
        var test = await OpenTest.Create(database);
        await test.Get<Estimates>().Save(test.Team.Curator, test.Team.Id, test.Id, slot: 0, estimate: 7, Cancel);
        var added = await test.Team.Writes(OpenTest.Choice, OpenTest.Fixed);
        await test.SetRows(new FixedPart(added.Id), test.First);

        await test.Update();

        var sheet = await test.Get<Estimates>().GetSheet(test.Team.Curator, test.Team.Id, test.Id, Cancel);
        Assert.Equal([null, 7], sheet!.Slots.Select(slot => slot.Own));
        Assert.Equal(test.Id, (await test.FindCurrent()).Id);
    }

    private static async Task<ItemReport> FindReport(OpenTest test, string id) =>
        (await test.GetOverview()).Statistics.Items.Single(item => item.Question.Id == id);
}

public sealed class ComparableUpdatesOnSqlite(SqliteWithoutBank fixture)
    : ComparableUpdateTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class ComparableUpdatesOnPostgreSql(PostgreSqlWithoutBank fixture)
    : ComparableUpdateTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
