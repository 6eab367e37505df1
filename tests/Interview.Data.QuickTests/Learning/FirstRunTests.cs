using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Questions;

namespace Interview.Data.QuickTests.Learning;

public abstract class FirstRunTests(Database database)
{
    [Fact]
    public async Task The_first_whole_run_of_each_person_counts_and_what_is_not_answered_is_0()
    {
        var quiz = Learner.FourQuestions(database) with { Slug = $"quiz-{Guid.NewGuid():n}" };
        string[] questions = [.. quiz.Questions.Select(question => question.Id)];
        var ann = await Start(quiz);
        await ann.Answers(0, "1");
        await ann.Answers(2, "0.5");
        await ann.Finishes();
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        var again = ann.With(await database.Sessions.Start(ann.User, quiz, QuizMode.Practice, false, Learner.Cancel));
        await again.Answers(0, "0");
        await again.Finishes();
        var ben = await Start(quiz);
        await ben.Answers(1, "1"); // still at it

        Assert.Equal([[1, 0, 0.5, 0]], await database.FirstRuns.ListScores(quiz.Slug, questions, Learner.Cancel));
        await ben.Finishes();
        Assert.Equal(2, (await database.FirstRuns.ListScores(quiz.Slug, questions, Learner.Cancel)).Count);
    }

    [Fact]
    public async Task Who_starts_on_two_devices_in_the_same_moment_counts_once()
    {
        var quiz = Learner.FourQuestions(database) with { Slug = $"quiz-{Guid.NewGuid():n}" };
        var phone = await Start(quiz);
        var laptop = phone.With(
            await database.Sessions.Start(phone.User, quiz, QuizMode.Practice, false, Learner.Cancel));
        await phone.Finishes();
        await laptop.Finishes();

        Assert.Single(await database.FirstRuns.ListScores(
            quiz.Slug, [.. quiz.Questions.Select(question => question.Id)], Learner.Cancel));
    }

    private async Task<Learner> Start(Quiz quiz)
    {
        var learner = await Learner.StartPractice(database);
        return learner.With(
            await database.Sessions.Start(
                learner.User, quiz, QuizMode.Practice, asksConfidence: false, Learner.Cancel));
    }
}

public sealed class FirstRunsOnSqlite(SqliteDatabase database)
    : FirstRunTests(database), IClassFixture<SqliteDatabase>;

public sealed class FirstRunsOnPostgreSql(PostgreSqlDatabase database)
    : FirstRunTests(database), IClassFixture<PostgreSqlDatabase>;
