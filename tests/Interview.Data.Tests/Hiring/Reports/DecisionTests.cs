using Interview.Data.Hiring;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Reports;

/// <summary>Each round has four questions for a point each, and "0" is the correct answer.</summary>
public abstract class DecisionTests(Database database)
{
    [Theory]
    [InlineData(0.5, ScoreGroup.Above)]
    [InlineData(2, ScoreGroup.Close)]
    [InlineData(3.5, ScoreGroup.Below)]
    public async Task With_a_typed_passing_score_all_correct_is_above_and_all_wrong_is_below(
        double points, ScoreGroup halfCorrect)
    {
        var (round, _) = await Play("0000", "0011", "1111");
        Assert.Equal([null, null, null], await LoadApiGroups());

        (await SetPassingScore(round, points)).Succeeded();

        Assert.Equal([ScoreGroup.Above, halfCorrect, ScoreGroup.Below], await LoadApiGroups());

        async Task<IEnumerable<ScoreGroup?>> LoadApiGroups() => (await round.Service<CandidateResults>()
            .ListPage(round.Team.Viewer, round.Team.Id, round.Id, 0, 10, round.Later))!.Select(
                row => row.Candidate.Group);
    }

    [Fact]
    public async Task A_typed_passing_score_is_validated_and_logged_and_overrides_the_estimates_until_cleared()
    {
        var (round, _) = await Play();
        var team = round.Team;
        foreach (var member in new[] { team.Owner, team.Curator, team.Reviewer })
        {
            await round.Estimates(member, 5, 5, 5, 5);
        }

        foreach (var invalid in new[] { 0, -1, 0.001, 4.01, double.NaN, double.PositiveInfinity })
        {
            Assert.IsType<TeamRefusal.InvalidPassingScore>((await SetPassingScore(round, invalid)).Refusal);
        }

        await SetPassingScore(round, 3);
        var entry = (await database.Audit.ListPage(team.Owner, team.Id, 1, 1, round.Later))![0];
        Assert.Equal((TeamAction.SetPassingScore, "none", "3 of 4 points"), (entry.Action, entry.Before, entry.After));
        Assert.Equal(3, (await round.Overview()).Scale.PassingScore);

        await SetPassingScore(round, null);
        Assert.Equal(2, (await round.Overview()).Scale.PassingScore);
    }

    [Fact]
    public async Task A_typed_passing_score_keeps_its_percentage_when_a_question_is_excluded()
    {
        var (round, first) = await Play();
        await SetPassingScore(round, 3);

        await round.Applies(new(first.ContentHash, "") { LeavesOut = true });
        Assert.Equal(2.25, (await round.Overview()).Scale.PassingScore);

        await SetPassingScore(round, 1.5);
        Assert.Equal(1.5, (await round.Overview()).Scale.PassingScore);

        await round.Undoes(first, 1);
        Assert.Equal(2, (await round.Overview()).Scale.PassingScore);
    }

    [Fact]
    public async Task A_refused_decision_on_many_says_who_has_not_finished()
    {
        var (round, _) = await Play("0000");
        var team = round.Team;
        var link = await team.Invites(round.Id);
        Guid[] ids = [round.Attempts[0].Candidate, link.Candidate];

        Assert.IsType<TeamRefusal.NotStarted>((await DecideBoth()).Refusal);
        await Attempt.Start(database, link.Key);
        Assert.IsType<TeamRefusal.StillRunning>((await DecideBoth()).Refusal);
        Assert.Equal("Open", await LoadDecisions(round));

        Task<Result<Done>> DecideBoth() => round.Service<CandidateDecisions>()
            .DecideStages(team.Owner, team.Id, ids, [], Decision.Advance, "Why", round.Later);
    }

    [Fact]
    public async Task No_one_is_decided_if_one_of_the_selected_withdrew()
    {
        var (round, _) = await Play("0000", "0000", "0000");
        var withdrawn = round.Attempts[2].Candidate;
        await using var db = database.Context();
        await db.Candidates.Where(row => row.Id == withdrawn)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Name, (string?)null), round.Later);

        Assert.IsType<TeamRefusal.DataDeleted>((await Decide(round, Decision.Advance, 0, 1, 2)).Refusal);
        Assert.Equal("Open Open Open", await LoadDecisions(round));

        (await Decide(round, Decision.Advance, 0, 1)).Succeeded();
        Assert.Equal("Advance Advance Open", await LoadDecisions(round));
    }

    [Fact]
    public async Task A_correction_reopens_only_decisions_that_it_goes_against_and_its_undo_restores_them()
    {
        var (round, first) = await Play("1000", "0000", "0111", "1111");
        await Decide(round, Decision.Advance, 0, 1);
        await Decide(round, Decision.Decline, 2, 3);
        await SendRejection(round, round.Attempts[3].Candidate);
        var correction = new CorrectionRequest(first.ContentHash, "") { Key = new HashSet<int> { 1 } };

        Assert.Equal(
            [null, null, null, Decision.Decline],
            (await round.Previews(correction))!.Changes.Select(change => change.SentDecision));
        await round.Applies(correction);
        Assert.Equal("Advance Open Decline Open", await LoadDecisions(round));

        await round.Undoes(first, 1);
        Assert.Equal("Advance Advance Decline Decline", await LoadDecisions(round));
    }

    [Fact]
    public async Task A_decision_stands_while_the_group_confirms_it()
    {
        var (round, first) = await Play("1111");
        await SetPassingScore(round, 3);
        await Decide(round, Decision.Decline, 0);

        (await round.Applies(new(first.ContentHash, "") { Key = new HashSet<int> { 1 } })).Succeeded();

        Assert.Equal("Decline", await LoadDecisions(round));
    }

    [Fact]
    public async Task Excluding_a_question_does_not_go_against_a_perfect_score()
    {
        var (round, first) = await Play("0000", "0011");
        await Decide(round, Decision.Advance, 0, 1);

        await round.Applies(new(first.ContentHash, "") { LeavesOut = true });

        Assert.Equal("Advance Open", await LoadDecisions(round));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_demographic_survey_is_asked_only_if_the_team_wants_it(bool isWanted)
    {
        var (round, first) = await Play();
        var team = round.Team;
        var terms = TestTeam.Terms(database) with { SkipsDemographicSurvey = !isWanted };
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(first.Id)), terms);
        var link = await team.Invites(assessment);
        await round.Service<CandidateDecisions>()
            .Decide(team.Owner, team.Id, link.Candidate, Decision.Decline, "Why", round.Later);
        await SendRejection(round, link.Candidate);

        Assert.Equal(
            isWanted, await round.Service<DemographicSurveys>().HasAnswered(link.Key, round.Later) is not null);
    }

    private static Task<Result<Done>> SetPassingScore(ScriptedRound round, double? points) =>
        round.Service<TypedPassingScores>().Save(round.Team.Owner, round.Team.Id, round.Id, points, round.Later);

    private static Task<Result<Done>> Decide(ScriptedRound round, Decision decision, params int[] indexes)
    {
        var ids = Array.ConvertAll(indexes, index => round.Attempts[index].Candidate);
        return round.Service<CandidateDecisions>()
            .DecideStages(round.Team.Owner, round.Team.Id, ids, [], decision, "Why", round.Later);
    }

    private static Task<Result<int>> SendRejection(ScriptedRound round, Guid candidate) =>
        round.Service<DecisionMessages>().Send(
            round.Team.Owner, round.Team.Id, new(Decision.Decline, "Sorry", [candidate]), round.Later);

    private static async Task<string> LoadDecisions(ScriptedRound round) =>
        string.Join(' ', (await round.Overview()).Ranking.OrderBy(row => row.Number).Select(row => row.Decision));

    private async Task<(ScriptedRound Round, Question First)> Play(params string[] candidates)
    {
        var team = await TestTeam.Create(database);
        var questions = new List<Question>();
        while (questions.Count < 4)
        {
            questions.Add(await ScriptedRound.Choice(team));
        }

        var round = await ScriptedRound.Create(team, questions.Select(item => ((SetPart)new FixedPart(item.Id), 1.0)));
        foreach (var answers in candidates)
        {
            await round.AddAttempt(answers.Select(answer => $"{answer}"));
        }

        return (round, questions[0]);
    }
}

public sealed class DecisionsOnSqlite(SqliteWithoutBank fixture)
    : DecisionTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class DecisionsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : DecisionTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
