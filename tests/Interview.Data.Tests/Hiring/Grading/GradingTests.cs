using Interview.Data.Hiring;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Grading;

public abstract class GradingTests(Database database)
{
    private const string Answer = "By votes.";

    [Fact]
    public async Task Counting_ungraded_answers_takes_no_more_queries_for_more_assessments()
    {
        var team = await TestTeam.Create(database);
        var question = new FixedPart((await ScriptedRound.Written(team, 4)).Id);
        var first = await ScriptedRound.Create(team, (question, 1));
        await first.AddAttempt([Answer]);
        var before = await CountQueries();

        var second = await ScriptedRound.Create(team, (question, 1));
        await second.AddAttempt([Answer]);
        await second.AddAttempt([Answer]);

        Assert.Equal(before, await CountQueries());
        Assert.Equal([2, 1], (await Waiting(first, team.Reviewer)).Select(waiting => waiting.Answers));

        async Task<int> CountQueries() => (await QueryLog.Capture<BlindGrading>(
            database, grading => grading.ListPending(team.Reviewer, team.Id, Learner.Cancel))).Count;
    }

    [Fact]
    public async Task Only_those_who_grade_are_blind_and_only_while_an_answer_waits_for_them()
    {
        var (round, team) = await Open();
        var attempt = await round.AddAttempt([Answer]);
        await round.Marks(team.Curator, attempt, 0, 0, 1, 2);

        Assert.True(await Seen(round, TeamRole.Owner) is { Name: "Some Name", Points: .75, IsFinal: false });
        Assert.True(await Seen(round, TeamRole.Reviewer) is { Name: null, Highest: 0, IsForReader: true });
        Assert.Equal([new PendingGrades(round.Id, "Senior engineer", 1)], await Waiting(round, team.Reviewer));
        Assert.Empty(await Waiting(round, team.Owner));

        Assert.IsType<Refusal.NotFound>((await Ask(round, team.Owner, team.Reviewer, isWanted: false)).Refusal);
        (await Ask(round, team.Reviewer, team.Reviewer, isWanted: false)).Succeeded();
        (await Ask(round, team.Reviewer, team.Owner, isWanted: true)).Succeeded();
        Assert.IsType<Refusal.NotFound>((await Ask(round, team.Reviewer, team.Viewer, isWanted: true)).Refusal);

        Assert.True(await Seen(round, TeamRole.Reviewer) is { Name: "Some Name", Points: .75 });
        Assert.True(await Seen(round, TeamRole.Owner) is { Highest: 0, IsForReader: true });
    }

    [Fact]
    public async Task Two_grades_make_a_result_final_and_a_third_is_refused()
    {
        var (round, team) = await Open();
        var attempt = await round.AddAttempt([Answer]);

        await round.Marks(team.Curator, attempt, 0, 0, 1, 2);
        await round.Marks(team.Reviewer, attempt, 0, 0, 1);

        Assert.True(await Seen(round, TeamRole.Viewer) is { Points: .625, IsFinal: true });
        Assert.IsType<TeamRefusal.GradeNotNeeded>((await round.Marks(team.Owner, attempt, 0, 0)).Refusal);
        Assert.IsType<TeamRefusal.InvalidGrades>((await round.Marks(team.Reviewer, attempt, 0, 4)).Refusal);
        Assert.IsType<TeamRefusal.InvalidGrades>((await round.Marks(team.Reviewer, attempt, 0, 1, 1)).Refusal);
        (await round.Marks(team.Reviewer, attempt, 0, 0, 1, 2)).Succeeded();
        Assert.Equal(.75, (await Seen(round, TeamRole.Viewer)).Points);
    }

    [Fact]
    public async Task Where_two_differ_by_half_a_third_decides_each_point()
    {
        var (round, team) = await Open();
        var attempt = await round.AddAttempt([Answer]);
        await round.Marks(team.Curator, attempt, 0, 0, 1, 2, 3);
        await round.Marks(team.Reviewer, attempt, 0, 0);
        Assert.True(await round.Overview() is { Disputed: 1, Ranking: [{ IsFinal: false, ReviewsMissing: 1 }] });

        var blind = Assert.Single(Assert.Single(await ListBatches(round, team.Owner)).Answers);
        await round.Marks(team.Owner, attempt, 0, 1);

        Assert.True(blind is { Own: null, Item.Score: null });
        Assert.True(await round.Overview() is { Disputed: 0, Ranking: [{ IsFinal: true, Points: .5 }] });
    }

    [Fact]
    public async Task Of_two_who_give_the_last_grade_at_once_one_counts()
    {
        var (round, team) = await Open();
        var attempt = await round.AddAttempt([Answer]);
        await round.Marks(team.Reviewer, attempt, 0, 0);

        var saved = await Task.WhenAll(
            Task.Run(() => round.Marks(team.Owner, attempt, 0, 0), Learner.Cancel),
            Task.Run(() => round.Marks(team.Curator, attempt, 0, 0), Learner.Cancel));

        Assert.Single(saved, result => result is Done);
        Assert.Single(saved, result => result is TeamRefusal.GradeNotNeeded);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(3, 0)]
    public async Task A_third_reviewer_hears_only_of_grades_that_differ(int found, int notices)
    {
        var (round, team) = await Open();
        var attempt = await round.AddAttempt([Answer]);
        await Ask(round, team.Owner, team.Owner, isWanted: true);

        await round.Marks(team.Curator, attempt, 0, 0, 1, 2, 3);
        await round.Marks(team.Reviewer, attempt, 0, [.. Enumerable.Range(0, found)]);

        await using var db = database.Context();
        Assert.Equal(notices, db.Notices.Count(row => row.UserId == team.Owner && row.Kind == NoticeKinds.MarksDue));
    }

    [Fact]
    public async Task Three_grades_of_an_earlier_release_keep_their_average()
    {
        var (round, team) = await Open();
        var attempt = await round.AddAttempt([Answer]);

        await team.Grades(team.Owner, attempt.Candidate, new(0, [0, 1, 2]));
        await team.Grades(team.Curator, attempt.Candidate, new(0, [0, 1, 2]));
        await using var db = database.Context();
        db.Reviews.Add(new ReviewRow
        {
            CandidateId = attempt.Candidate,
            ReviewerId = team.Reviewer,
            Grades = RubricGrade.Serialize([new(0, [])]),
            Comment = "",
            At = database.Clock.Now,
        });
        await db.SaveChangesAsync(Learner.Cancel);

        Assert.True(await Seen(round, TeamRole.Viewer) is { Points: .5, IsFinal: true });
    }

    [Fact]
    public async Task After_20_answers_with_80_percent_agreement_one_reviewer_is_enough()
    {
        var (round, team) = await Open();
        foreach (var person in Enumerable.Range(0, 21))
        {
            await round.AddAttempt([Answer], secondsEach: 1);
        }

        var (own, other) = (await ListBatches(round, team.Reviewer), await ListBatches(round, team.Curator));
        foreach (var (index, attempt) in round.Attempts.Index())
        {
            await round.Marks(team.Reviewer, attempt, 0, 0, 1);
            if (index < 20)
            {
                await round.Marks(team.Curator, attempt, 0, index < 16 ? [0] : [0, 1]);
            }
        }

        var teams = round.Service<GradingTeams>();
        var report = (await teams.GetReport(team.Viewer, team.Id, round.Id, Learner.Cancel))!;
        Assert.NotEqual(
            own[0].Answers.Select(answer => answer.Attempt), other[0].Answers.Select(answer => answer.Attempt));
        Assert.Equal((20, 64, 80, true), (report.Compared, report.Agreed, report.Points, report.IsOneEnough));
        Assert.Equal([0, 16, 0, 0], report.Questions[0].Points.Select(point => point.Differences));
        Assert.Equal(-.8, report.Members.Single(member => member.Id == team.Curator).Lead!.Value, 1e-9);
        Assert.Equal(1, (await round.Overview()).Unfinished);
        (await teams.SetOneReviewer(team.Curator, team.Id, round.Id, isWanted: true, round.Later)).Succeeded();
        Assert.Equal(0, (await round.Overview()).Unfinished);
    }

    private static async Task<RankedCandidate> Seen(ScriptedRound round, TeamRole reader) =>
        (await round.Overview(reader)).Ranking.Single();

    private static Task<Result<Done>> Ask(ScriptedRound round, Guid member, Guid grader, bool isWanted) =>
        round.Service<GradingTeams>().SetGrader(member, round.Team.Id, round.Id, grader, isWanted, round.Later);

    private static async Task<IReadOnlyList<PendingGrades>> Waiting(ScriptedRound round, Guid member) =>
        (await round.Service<BlindGrading>().ListPending(member, round.Team.Id, Learner.Cancel))!;

    private static async Task<IReadOnlyList<GradingBatch>> ListBatches(ScriptedRound round, Guid member) =>
        (await round.Service<BlindGrading>().ListByQuestion(member, round.Team.Id, round.Id, Learner.Cancel))!;

    /// <summary>Asks one written question with a rubric of four points, for one point.</summary>
    private async Task<(ScriptedRound Round, TestTeam Team)> Open()
    {
        var team = await TestTeam.Create(database);
        return (await ScriptedRound.Create(team, (new FixedPart((await ScriptedRound.Written(team, 4)).Id), 1)), team);
    }
}

public sealed class GradingOnSqlite(SqliteWithoutBank fixture)
    : GradingTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class GradingOnPostgreSql(PostgreSqlWithoutBank fixture)
    : GradingTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
