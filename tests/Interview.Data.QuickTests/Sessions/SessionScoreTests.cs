using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using AnswerBatch = Interview.Data.Learning.AnswerBatch;

namespace Interview.Data.QuickTests.Sessions;

public abstract class SessionScoreTests(Database database)
{
    [Fact]
    public async Task The_latest_session_is_the_one_that_was_answered_last_even_if_another_began_later()
    {
        var first = await Learner.StartPractice(database);
        var second = await Again(first, QuizMode.Practice);
        Assert.Equal(second.Session, await Latest());

        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await first.Answers(0, "1");
        Assert.Equal(first.Session, await Latest());

        await first.Finishes();
        Assert.Equal(second.Session, await Latest());

        async Task<Guid?> Latest() => (await database.Sessions.ListRunning(first.User, Learner.Cancel))[0].Id;
    }

    [Fact]
    public async Task An_exam_scores_its_correct_final_answers_once_it_has_ended()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "0");
        await learner.Answers(0, "1", attempt: 2);
        await learner.Answers(1, "0.5");
        var running = await ReadLog(learner);
        await learner.Finishes();
        var ended = await ReadLog(learner);

        Assert.Empty(running.Answers);
        Assert.Equal([true, false], ended.Answers.Select(answer => answer.WasKnown));
        var sitting = Assert.Single(ended.Sittings);
        Assert.Equal((4, true, database.Clock.Now), (sitting.Questions.Length, sitting.IsTimed, sitting.EndedAt));
    }

    [Fact]
    public async Task Practice_scores_first_tries_whatever_the_hints()
    {
        var learner = await Learner.Start(database, QuizMode.Practice, asksConfidence: false);
        foreach (var index in new[] { 0, 0, 1, 1, 2, 2 })
        {
            await database.Practice.RecordHint(learner.User, learner.Session, index, Learner.Cancel);
        }

        await learner.Answers(0, "1");
        await learner.Answers(1, "0.8");
        await learner.Answers(2, "0.79");
        await learner.Answers(3, "0");
        await learner.Answers(3, "1", attempt: 2);
        await learner.Finishes();

        bool[] expected = [true, true, false, false];
        Assert.Equal(expected, (await learner.GetSession()).Items.Select(item => item.IsCorrect));
        var answers = await database.Log.ListForUser(learner.User, Learner.Cancel);
        Assert.Equal(expected, answers.Select(answer => answer.WasKnown));
    }

    [Fact]
    public async Task An_exam_that_nobody_handed_in_ended_at_its_deadline_with_what_was_answered()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(3, "1");
        database.Clock.Advance(TimeSpan.FromHours(5));

        var log = await ReadLog(learner);

        Assert.Equal((await learner.GetSession()).StartedAt.AddMinutes(30), Assert.Single(log.Sittings).EndedAt);
        Assert.True(Assert.Single(log.Answers).WasKnown);
    }

    [Fact]
    public async Task A_quiz_that_ends_days_after_its_last_answer_is_read_with_the_later_period()
    {
        var learner = await Learner.Start(database, QuizMode.Practice, asksConfidence: false);
        await learner.Answers(0, "1");
        database.Clock.Advance(TimeSpan.FromDays(5));
        await learner.Finishes();

        var log = await ReadLog(learner);

        Assert.Empty(log.Answers);
        Assert.Equal(database.Clock.Now, Assert.Single(log.Sittings).EndedAt);
    }

    [Fact]
    public async Task A_later_try_is_no_answer_in_a_period_that_lacks_its_first_try()
    {
        var learner = await Learner.Start(database, QuizMode.Practice, asksConfidence: false);
        await learner.Answers(0, "0");
        database.Clock.Advance(TimeSpan.FromDays(5));
        await learner.Answers(0, "1", attempt: 2);
        await learner.Answers(1, "0");

        Assert.False(Assert.Single((await ReadLog(learner)).Answers).WasKnown);
    }

    /// <summary>Reads the answers of the last day.</summary>
    private Task<AnswerBatch> ReadLog(Learner learner) => database.Log.ReadBetween(
        learner.User, database.Clock.Now.AddDays(-1), database.Clock.Now.AddDays(1), Learner.Cancel);

    /// <summary>The same learner's run of another quiz, a minute later.</summary>
    private async Task<Learner> Again(Learner learner, QuizMode mode)
    {
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        var quiz = Learner.FourQuestions(database) with { Slug = "other" };
        return learner.With(
            await database.Sessions.Start(learner.User, quiz, mode, asksConfidence: false, Learner.Cancel));
    }
}

public sealed class SessionScoreOnSqlite(SqliteDatabase database)
    : SessionScoreTests(database), IClassFixture<SqliteDatabase>;

public sealed class SessionScoreOnPostgreSql(PostgreSqlDatabase database)
    : SessionScoreTests(database), IClassFixture<PostgreSqlDatabase>;
