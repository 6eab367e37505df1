using Interview.Data.Code;
using Interview.Data.Drafts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Shortcuts;
using Interview.Judge;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Tests;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Code;

public abstract class AssessedCodeTests(Database database)
{
    [Theory]
    [InlineData(CodeSamples.Holds, Verdict.Holds, 1.0)]
    [InlineData(CodeSamples.Stuck, Verdict.Stuck, 0.0)]
    [InlineData(CodeSamples.Refused, Verdict.Refused, 0.0)]
    [InlineData("import socket\nsocket.socket()\n", Verdict.Unknown, null)]
    public async Task The_code_that_stands_at_the_end_is_judged(string code, Verdict verdict, double? score)
    {
        var (team, _, attempt) = await Start();
        await Type(attempt, CodeSamples.Broken, number: 0);
        await Type(attempt, code, number: 1);

        await attempt.Submits();

        var item = await Answer(team, attempt);
        Assert.Equal((code, verdict, score), (item.Response, item.Verdict, item.Score));
        Assert.Equal(1, await CountNotifications(team));
    }

    [Fact]
    public async Task When_the_time_runs_out_the_code_is_judged_before_the_team_is_told()
    {
        var (team, _, attempt) = await Start();
        await Type(attempt, CodeSamples.Holds, number: 0);
        database.Clock.Advance(TimeSpan.FromMinutes(30) + TypedAnswers.Grace);
        Assert.Null((await Answer(team, attempt)).Score);

        await database.TimedEvents.PublishDue(Learner.Cancel);

        Assert.Equal((1, 1), ((await Answer(team, attempt)).Score, await CountNotifications(team)));
    }

    [Theory]
    [InlineData(CodeSamples.Refused, CodeSamples.Holds, CodeSamples.Refused)]
    [InlineData(CodeSamples.Broken, CodeSamples.Holds, CodeSamples.Broken)]
    [InlineData("", CodeSamples.Holds, null)]
    [InlineData(CodeSamples.Holds + "# Done\n", CodeSamples.Holds + "# Done\n", null)]
    public async Task The_last_version_that_held_counts(string final, string counted, string? failed)
    {
        var (team, _, attempt) = await Start();
        await Type(attempt, CodeSamples.Holds, number: 0);
        await Test(attempt, CodeSamples.Holds);
        await Test(attempt, CodeSamples.Stuck);
        await Type(attempt, final, number: 1);

        database.Clock.Advance(TimeSpan.FromMinutes(30) + TypedAnswers.Grace);
        await database.TimedEvents.PublishDue(Learner.Cancel);

        var item = await Answer(team, attempt);
        Assert.Equal((counted, failed, 1.0), (item.Response, item.FailedCode, item.Score));
    }

    [Fact]
    public async Task A_test_after_the_end_does_not_count()
    {
        var (team, _, attempt) = await Start();
        await Type(attempt, CodeSamples.Broken, number: 0);
        database.Clock.Advance(TimeSpan.FromMinutes(30) + TypedAnswers.Grace);

        await Test(attempt, CodeSamples.Holds);
        await database.TimedEvents.PublishDue(Learner.Cancel);

        Assert.Equal(0, (await Answer(team, attempt)).Score);
    }

    [Fact]
    public async Task While_the_judge_is_busy_the_code_has_no_score_and_takes_no_marks()
    {
        var (team, _, attempt) = await Start();
        await Type(attempt, CodeSamples.Holds, number: 0);

        await Submit(attempt, judgment: null);

        Assert.True(await Answer(team, attempt) is { IsBeingJudged: true, Score: null });
        Assert.IsType<TeamRefusal.GradeNotNeeded>(
            (await team.Grades(team.Reviewer, attempt.Candidate, new(0, [0]))).Refusal);
        Assert.Equal(0, await CountNotifications(team));
    }

    [Fact]
    public async Task Unknown_is_in_no_score_until_a_reviewer_has_marked_it()
    {
        var (team, assessment, attempt) = await Unknown();

        var waiting =
            (await database.TeamReports.GetRanking(team.Viewer, team.Id, assessment, Learner.Cancel))!.Single();
        Assert.Equal((0, 0, true), (waiting.Points, waiting.Highest, waiting.NeedsReview));
        Assert.Equal((0, 0), await Counted(team, assessment));
        Assert.Empty(await database.Log.ListForUser(attempt.Seat.Learner, Learner.Cancel));
        Assert.Equal(1, waiting.ReviewsMissing);

        (await team.Grades(team.Reviewer, attempt.Candidate, new(0, [0]))).Succeeded();

        Assert.Equal(1, (await Answer(team, attempt)).Score);
        Assert.Equal((1, 1), await Counted(team, assessment));
    }

    [Fact]
    public async Task Unknown_stays_out_of_the_statistics_after_its_candidate_is_deleted()
    {
        var (team, assessment, attempt) = await Unknown();

        (await database.CandidateData.Delete(team.Curator, team.Id, attempt.Candidate, Learner.Cancel)).Succeeded();

        Assert.Equal((0, 0), await Counted(team, assessment));
    }

    [Fact]
    public async Task An_exercise_that_the_judge_contradicts_is_not_saved()
    {
        var team = await TestTeam.Create(database);
        var wrong = Read(CodeSamples.Exercise.Replace("verdict: broken", "verdict: stuck", StringComparison.Ordinal));
        var set = new ImportedSet(new SetDraft("Senior", SetDefinition.Empty));

        Assert.IsType<Refusal.NotFound>(
            (await database.TeamQuestions.Save(team.Viewer, team.Id, wrong, Learner.Cancel)).Refusal);
        Assert.IsType<TeamRefusal.InvalidExercise>(
            (await database.TeamQuestions.Save(team.Curator, team.Id, wrong, Learner.Cancel)).Refusal);
        Assert.IsType<TeamRefusal.InvalidExercise>((await database.Services.GetRequiredService<TeamQuestionImports>()
            .Save(team.Curator, team.Id, "set.zip", [new TeamQuestionEdit(
                wrong, Basis: null)], set, Learner.Cancel)).Refusal);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("code", true)]
    public void A_draw_brings_code_only_if_it_asks_for_that_kind(string? kind, bool brings)
    {
        var exercise = Read(CodeSamples.Exercise);

        Assert.Equal(brings, new DrawnPart(1, exercise.Topic, 1, 5, kind).Matches(exercise));
    }

    private Question Read(string text)
    {
        database.Clock.Advance(TimeSpan.FromMilliseconds(1)); // ids follow the clock
        var id = database.Own.NewIds().First();
        return database.Own.Parse(id, text.Replace(CodeSamples.Id, id, StringComparison.Ordinal)).Question!;
    }

    private async Task<(TestTeam Team, Guid Assessment, Attempt Attempt)> Start()
    {
        var (team, exercise) = (await TestTeam.Create(database), Read(CodeSamples.Exercise));
        (await database.TeamQuestions.Save(team.Curator, team.Id, exercise, Learner.Cancel)).Succeeded();
        foreach (var (by, step) in new[] { (team.Curator, ReviewStep.SentToReview), (team.Reviewer,
            ReviewStep.Published) })
        {
            await database.TeamQuestions.ApplyStep(
                by, team.Id, exercise.Id, exercise.ContentHash, step, "", Learner.Cancel);
        }

        await database.Webhooks.Add(team.Owner, team.Id, "https://hooks.example.org/interview", Learner.Cancel);
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(exercise.Id)));
        return (team, assessment, await Attempt.Start(database, (await team.Invites(assessment)).Key));
    }

    private async Task<(TestTeam Team, Guid Assessment, Attempt Attempt)> Unknown()
    {
        var started = await Start();
        await Type(started.Attempt, CodeSamples.Unknown, number: 0);
        await Submit(started.Attempt, new Judgment(Verdict.Unknown, ""));
        return started;
    }

    private async Task Type(Attempt attempt, string code, int number)
    {
        var (typed, seat) = (database.Services.GetRequiredService<TypedAnswers>(), attempt.Seat);
        await typed.Write(
            attempt.Browser, seat.Session, 0, new Draft(code, number), (_, text) => text, cancel: Learner.Cancel);
        await typed.Annotate(seat.Learner, seat.Session, 0, confidence: null, TimeSpan.FromSeconds(1), Learner.Cancel);
    }

    private async Task Test(Attempt attempt, string code)
    {
        var session = await database.Services.GetRequiredService<QuizSessions>()
            .Find(attempt.Seat.Learner, attempt.Seat.Session, Learner.Cancel);
        await database.Services.GetRequiredService<SessionCode>()
            .Test(session!.Id, (CodeQuestion)session.Items[0].Question, code, Learner.Cancel);
    }

    private async Task Submit(Attempt attempt, Judgment? judgment)
    {
        await using var server =
            await database.Start(services => services.AddSingleton<IJudgeQueue>(new StubJudgeQueue(judgment)));
        await server.GetRequiredService<QuizSessions>()
            .Finish(attempt.Seat.Learner, attempt.Seat.Session, Learner.Cancel);
    }

    private async Task<AttemptItem> Answer(TestTeam team, Attempt attempt) =>
        (await database.TeamReports.GetReport(team.Viewer, team.Id, attempt.Candidate, Learner.Cancel))!.Items[0];

    private async Task<int> CountNotifications(TestTeam team) =>
        (await database.Webhooks.ListDeliveries(team.Owner, team.Id, Learner.Cancel))!
            .Count(delivery => delivery.Event == "candidate.finished");

    private async Task<(int Attempts, int Answers)> Counted(TestTeam team, Guid assessment)
    {
        var overview = (await database.TeamReports.GetOverview(team.Viewer, team.Id, assessment, Learner.Cancel))!;
        return (overview.Scale.People, overview.Statistics.Items[0].Statistics.Count);
    }

    /// <summary>
    /// A stub queue that returns the same judgment for all code, or acts busy if the judgment is null.
    /// </summary>
    private sealed class StubJudgeQueue(Judgment? judgment) : IJudgeQueue
    {
        public Task<T?> Run<T>(Guid? asker, Func<CancellationToken, T> work, CancellationToken cancel)
            where T : class => Task.FromResult(judgment as T);
    }
}

public sealed class AssessedCodeOnSqlite(SqliteWithoutBank fixture)
    : AssessedCodeTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class AssessedCodeOnPostgreSql(PostgreSqlWithoutBank fixture)
    : AssessedCodeTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
