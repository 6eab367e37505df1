using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Practice;
using Interview.Practice.Learning;

namespace Interview.Data.QuickTests.Learning;

public abstract class AnswerLogTests(Database database)
{
    [Fact]
    public async Task It_has_every_answer_in_order_with_what_practice_needs()
    {
        var learner = await Learner.StartWithConfidence(database);
        var start = database.Clock.Now;
        await learner.Answers(0, "0.5", confidence: Confidence.High);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await database.Sessions.Answer(
            new Submission(
                learner.User, learner.Session, 1, 1, "1", Confidence.Low)
            { Took = TimeSpan.FromSeconds(20) },
            Learner.Cancel);

        var questions = (await learner.GetSession()).Items;
        Assert.Equal(
            [
                new PastAnswer(questions[0].Question.Id, start, 0.5, 0.5, Confidence.High)
                {
                    Miss = ("0.5", questions[0].Question.ContentHash),
                    Quiz = "four",
                    Session = learner.Session,
                    Seed = await GetSeed(0),
                },
                new PastAnswer(
                    questions[1].Question.Id, start.AddMinutes(1), 1, 1, Confidence.Low, TimeSpan.FromSeconds(20))
                {
                    Quiz = "four",
                    Session = learner.Session,
                    Seed = await GetSeed(1),
                },
            ],
            await database.Log.ListForUser(learner.User, Learner.Cancel));

        async Task<ulong> GetSeed(int index) =>
            Assert.Single(await database.Log.ListSeeds(learner.User, questions[index].Question.Id, Learner.Cancel));
    }

    [Fact]
    public async Task An_exam_that_runs_says_nothing_and_then_only_the_last_answer()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "0");
        await learner.Answers(0, "1", attempt: 2);

        Assert.Empty(await database.Log.ListForUser(learner.User, Learner.Cancel));
        await learner.Finishes();
        var answer = Assert.Single(await database.Log.ListForUser(learner.User, Learner.Cancel));
        Assert.Equal((1, 1), (answer.Score, answer.FirstScore));
    }

    [Fact]
    public async Task The_first_try_stays_the_first_and_the_last_the_last_where_the_clock_goes_back()
    {
        var practice = await Learner.Start(database, QuizMode.Practice, asksConfidence: false);
        await practice.Answers(0, "0");
        var exam = await Learner.StartExam(database);
        await exam.Answers(0, "0");
        database.Clock.Advance(TimeSpan.FromMinutes(-5));
        await practice.Answers(0, "1", attempt: 2);
        await exam.Answers(0, "1", attempt: 2);
        await exam.Finishes();

        var practised = Assert.Single(await database.Log.ListForUser(practice.User, Learner.Cancel));
        Assert.Equal(0, practised.FirstScore);
        Assert.Equal(2.0 / 3, practised.Score, 1e-12);
        Assert.Equal(1, Assert.Single(await database.Log.ListForUser(exam.User, Learner.Cancel)).Score);
    }

    [Fact]
    public async Task Nobody_reads_the_answers_of_another()
    {
        var learner = await Learner.StartPractice(database);
        await learner.Answers(0, "1");

        Assert.Empty(await database.Log.ListForUser((await Learner.StartPractice(database)).User, Learner.Cancel));
    }
}

public sealed class AnswerLogOnSqlite(SqliteDatabase database)
    : AnswerLogTests(database), IClassFixture<SqliteDatabase>;

public sealed class AnswerLogOnPostgreSql(PostgreSqlDatabase database)
    : AnswerLogTests(database), IClassFixture<PostgreSqlDatabase>;
