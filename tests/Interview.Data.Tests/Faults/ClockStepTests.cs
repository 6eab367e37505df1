using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Faults;

/// <summary>Simulates a server clock that's temporarily off by an hour.</summary>
public abstract class ClockStepTests(Database database)
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Theory]
    [InlineData(1)]
    [InlineData(-1)]
    public async Task Once_the_clock_is_right_again_an_exam_has_its_answers_and_the_time_it_had(int hours)
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "0.25");
        var deadline = (await learner.GetSession()).Deadline;

        database.Clock.Advance(hours * Hour);
        var meanwhile = await learner.Answers(1, "0.5");
        database.Clock.Advance(-hours * Hour);

        Assert.Equal(hours > 0 ? new SessionRefusal.Closed() : null, meanwhile.Refusal);
        (await learner.Answers(0, "1", attempt: 2)).Succeeded();
        var exam = await learner.GetSession();
        Assert.Equal((deadline, null), (exam.Deadline, exam.FinishedAt));
        Assert.Equal(1, exam.Items[0].Answer!.Score);
    }

    [Fact]
    public async Task The_last_try_counts_whatever_the_clock_said()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "0.25");
        database.Clock.Advance(-Hour);
        await learner.Answers(0, "1", attempt: 2);
        database.Clock.Advance(Hour);

        Assert.Equal(new Done(), await learner.Finishes());

        var answer = (await learner.GetSession()).Items[0].Answer!;
        Assert.Equal((2, 1.0), (answer.Try, answer.Score));
    }
}

public sealed class ClockStepsOnSqlite(SqliteDatabase database)
    : ClockStepTests(database), IClassFixture<SqliteDatabase>;

public sealed class ClockStepsOnPostgreSql(PostgreSqlDatabase database)
    : ClockStepTests(database), IClassFixture<PostgreSqlDatabase>;
