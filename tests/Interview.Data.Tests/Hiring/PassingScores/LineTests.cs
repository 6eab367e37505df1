using Interview.Data.Hiring;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Practice.Tests.Hiring;
using Interview.Questions;

namespace Interview.Data.Tests.Hiring.PassingScores;

public abstract class LineTests(Database database)
{
    /// <summary>The written questions of the round, with the points of their rubrics.</summary>
    private static readonly Dictionary<int, int> Rubrics = new() { [12] = 4, [14] = 3 };

    [Fact]
    public async Task A_stage_of_22_has_the_figures_of_the_rules_before_and_after_each_correction()
    {
        var (round, doubted) = await Play();
        var udo = round.Attempts[12].Candidate;
        await round.Service<CandidateDecisions>()
            .Decide(round.Team.Owner, round.Team.Id, udo, Decision.Decline, "Below the line", round.Later);

        var first = await round.Overview();
        Assert.Equal((13.07, 2.97, 4.03, .832), Figures(first.Scale));
        Assert.Equal(
            [6, 6, 10], Enum.GetValues<ScoreGroup>().Select(group => first.Ranking.Count(c => c.Group == group)));
        Assert.All(first.Ranking, candidate => Assert.True(candidate.IsFinal));

        // Many strong candidates chose a second answer, but among 22 people, chance can explain that.
        Assert.All(first.Statistics.Items, item => Assert.Null(item.CommonMistake));

        var both = new CorrectionRequest(doubted.ContentHash, "") { Key = new HashSet<int> { 0, 1 } };
        var preview = (await round.Previews(both))!;
        Assert.Equal(
            11, preview.Changes.Count(change => Math.Abs(change.Totals.After - change.Totals.Before - 1) < 1e-9));
        Assert.Equal(
            [round.Attempts[7].Candidate, udo],
            preview.Changes.Where(change => change.ChangesGroup).Select(change => change.Candidate));
        (await round.Applies(both)).Succeeded();
        var corrected = await round.Overview();
        Assert.Equal(.862, corrected.Scale.Reliability!.Value, .0005);
        Assert.Equal(Decision.Open, corrected.Ranking.Single(candidate => candidate.Id == udo).Decision);

        (await round.Undoes(doubted, 1)).Succeeded();
        Assert.Equal(first.Ranking, (await round.Overview()).Ranking.AsEnumerable());

        var without = (await round.Previews(new(doubted.ContentHash, "") { LeavesOut = true }))!;
        Assert.Equal(7, without.Changes.Count(change => change.Totals.After < change.Totals.Before));
        Assert.Equal(
            (12.5, 21), (Math.Round(without.Scales.After.PassingScore!.Value, 1), without.Scales.After.Highest));
    }

    [Fact]
    public async Task Estimates_stay_hidden_until_three_and_all_who_began_are_done()
    {
        var team = await TestTeam.Create(database);
        var round = await ScriptedRound.Create(team, await Fixed(team), await Fixed(team));
        await round.Estimates(team.Owner, 8, 6);
        await round.Estimates(team.Curator, 7, 3);
        await round.Estimates(team.Reviewer, 9);
        Assert.Empty((await Sheet(round, team.Owner)).Others);
        Assert.Null((await round.Overview()).Scale.PassingScore);

        await round.Estimates(team.Reviewer, 9, 6);

        var (sheet, scale) = (await Sheet(round, team.Owner), (await round.Overview()).Scale);
        Assert.Equal([false, true], sheet.Slots.Select(slot => slot.IsDisputed));
        Assert.Equal([3, 6], sheet.Slots[1].Others.Order());
        Assert.Equal((1.3, false), (Math.Round(scale.PassingScore!.Value, 9), scale.FollowsScores));
        Assert.IsType<TeamRefusal.EstimatesComplete>(
            (await round.Service<Estimates>().Withdraw(team.Owner, team.Id, round.Id, round.Later)).Refusal);
        Assert.IsType<TeamRefusal.InvalidEstimate>(
            (await round.Service<Estimates>().Save(team.Owner, team.Id, round.Id, 0, 11, round.Later)).Refusal);
        Assert.IsType<Refusal.NotFound>(
            (await round.Service<Estimates>().Save(team.Owner, team.Id, round.Id, 2, 5, round.Later)).Refusal);
    }

    [Fact]
    public async Task The_log_and_the_line_say_when_an_estimate_came_after_the_first_score()
    {
        var team = await TestTeam.Create(database);
        var round = await ScriptedRound.Create(team, await Fixed(team));
        await round.Estimates(team.Owner, 5);
        await round.Estimates(team.Curator, 5);
        await round.AddAttempt(["0"]);

        await round.Estimates(team.Reviewer, 8);

        var entry = (await database.Audit.ListPage(team.Owner, team.Id, 1, 1, Learner.Cancel))![0];
        Assert.Equal((TeamAction.Estimated, "when there were scores to see"), (entry.Action, entry.Detail));
        Assert.True((await round.Overview()).Scale.FollowsScores);
    }

    [Fact]
    public async Task Colleagues_are_in_no_ranking_and_shown_only_from_five_on()
    {
        var team = await TestTeam.Create(database);
        var round = await ScriptedRound.Create(team, await Fixed(team));
        await round.Estimates(team.Owner, 5);
        await round.Estimates(team.Curator, 5);
        await round.Estimates(team.Reviewer, 5);
        foreach (var answer in new[] { "0", "0", "0", "1" })
        {
            await round.AddAttempt([answer], isColleague: true);
        }

        Assert.True((await round.Overview()).Trial is { Finished: 4, Points: [], MedianTime: null });

        var last = await round.AddAttempt(["1"], isColleague: true);

        var overview = await round.Overview();
        Assert.True(overview.Trial is { Points: [0, 0, 1, 1, 1], Reaching: 3, CastsDoubt: true });
        Assert.Equal(60, (int)overview.Trial.MedianTime!.Value.TotalSeconds);
        Assert.True(overview is { Ranking: [], Statistics.Items: [], Scale.People: 0 });
        Assert.Null(await database.TeamReports.GetReport(team.Owner, team.Id, last.Candidate, Learner.Cancel));
        await database.CandidateData.Delete(team.Owner, team.Id, last.Candidate, Learner.Cancel);
        Assert.Empty((await round.Overview()).Statistics.Items);
    }

    [Fact]
    public async Task Who_drew_a_question_that_is_left_out_has_their_other_points_scaled_up()
    {
        var team = await TestTeam.Create(database);
        var (first, second) = (await Fixed(team), await Fixed(team));
        var drawn = await ScriptedRound.Choice(team);
        var round = await ScriptedRound.Create(team, first, second, (new DrawnPart(1, "consensus", 3, 3), 2));
        await round.AddAttempt(["0", "1", "1"]);

        (await round.Applies(new(drawn.ContentHash, "") { LeavesOut = true })).Succeeded();

        Assert.True((await round.Overview()).Ranking is [{ Points: 2, Highest: 4 }]);
        Assert.IsType<TeamRefusal.InvalidCorrection>(
            (await round.Applies(new(drawn.ContentHash, "") { LeavesOut = true })).Refusal);
        (await round.Undoes(drawn, 1)).Succeeded();
        Assert.True((await round.Overview()).Ranking is [{ Points: 1, Highest: 4 }]);
    }

    [Fact]
    public async Task Neither_the_last_question_is_left_out_nor_a_key_that_changes_nothing_taken()
    {
        var team = await TestTeam.Create(database);
        var only = await ScriptedRound.Choice(team);
        var round = await ScriptedRound.Create(team, (new FixedPart(only.Id), 1));

        Assert.IsType<TeamRefusal.InvalidCorrection>(
            (await round.Applies(new(only.ContentHash, "") { LeavesOut = true })).Refusal);
        foreach (var key in new HashSet<int>[] { [], [0], [0, 3], [-1] })
        {
            Assert.IsType<TeamRefusal.InvalidCorrection>(
                (await round.Applies(new(only.ContentHash, "") { Key = key })).Refusal);
        }
    }

    [Fact]
    public async Task Five_answers_in_five_seconds_stand_out()
    {
        var team = await TestTeam.Create(database);
        var round = await ScriptedRound.Create(
            team, await Fixed(team), await Fixed(team), await Fixed(team), await Fixed(team), await Fixed(team));
        await round.AddAttempt(["0", "0", "0", "0", "0"], secondsEach: 1);
        await round.AddAttempt(["0", "0", "0", "0", "0"], secondsEach: 60);

        Assert.Equal(
            [(5, 5, true), (5, 300, false)],
            (await round.Overview()).Ranking.Select(
                candidate => (candidate.Answers, (int)candidate.Took.TotalSeconds, candidate.IsHasty)));
    }

    private static async Task<(SetPart, double)> Fixed(TestTeam team) =>
        (new FixedPart((await ScriptedRound.Choice(team)).Id), 1);

    private static async Task<EstimateOverview> Sheet(ScriptedRound round, Guid member) =>
        (await round.Service<Estimates>().GetSheet(member, round.Team.Id, round.Id, Learner.Cancel))!;

    private static (double, double, double, double) Figures(ScoreScale scale) => (
        Math.Round(scale.PassingScore!.Value, 2),
        Math.Round(scale.Margin, 2),
        Math.Round(scale.MinDifference, 2),
        Math.Round(scale.Reliability!.Value, 3));

    /// <summary>Plays the round. Two reviewers grade each written answer, and a disputed point counts half.</summary>
    private async Task<(ScriptedRound Round, Question Doubted)> Play()
    {
        var (team, questions) = (await TestTeam.Create(database), new List<Question>());
        foreach (var index in Enumerable.Range(0, Round.Highest.Length))
        {
            questions.Add(await (Rubrics.TryGetValue(index, out var points)
                ? ScriptedRound.Written(team, points)
                : ScriptedRound.Choice(team)));
        }

        var round =
            await ScriptedRound.Create(
                team, questions.Select(question => (SetPart)new FixedPart(question.Id)).Zip(Round.Highest));
        foreach (var (member, estimates) in new[] { team.Owner, team.Curator, team.Reviewer }.Zip(Round.Estimates))
        {
            await round.Estimates(member, estimates);
        }

        foreach (var (person, marks) in Round.Marks().Index())
        {
            var attempt = await round.AddAttempt(marks.Select((points, index) =>
            {
                if (Rubrics.ContainsKey(index))
                {
                    return "By votes.";
                }

                if (points > 0)
                {
                    return "0";
                }

                return index == Round.Doubted && Round.PickedOther.Contains(person) ? "1" : "2";
            }));
            foreach (var (index, rubric) in Rubrics)
            {
                var halves = (int)Math.Round(marks[index] * rubric);
                await round.Marks(team.Reviewer, attempt, index, [.. Enumerable.Range(0, halves / 2)]);
                await round.Marks(team.Curator, attempt, index, [.. Enumerable.Range(0, (halves + 1) / 2)]);
            }
        }

        return (round, questions[Round.Doubted]);
    }
}

public sealed class LinesOnSqlite(SqliteWithoutBank fixture)
    : LineTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class LinesOnPostgreSql(PostgreSqlWithoutBank fixture)
    : LineTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
