using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;

namespace Interview.Data.ScoreTests.Sessions;

public abstract class HistoryTests(Database database)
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

        async Task<Guid?> Latest() => (await database.Sessions.FindLatestRunning(first.User, Learner.Cancel))?.Id;
    }

    [Fact]
    public async Task An_exam_scores_its_correct_final_answers_once_it_has_ended()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "0");
        await learner.Answers(0, "1", attempt: 2);
        await learner.Answers(1, "0.5");
        var running = Assert.Single((await learner.GetHistory()).Entries);
        await learner.Finishes();
        var ended = Assert.Single((await learner.GetHistory()).Entries);

        Assert.Equal((4, 2, null, null), (running.Questions, running.Answered, running.Score, running.FinishedAt));
        Assert.Equal((4, 2, 1, database.Clock.Now), (ended.Questions, ended.Answered, ended.Score, ended.FinishedAt));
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
        Assert.Equal(2, Assert.Single((await learner.GetHistory()).Entries).Score);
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

        var entry = Assert.Single((await learner.GetHistory()).Entries);

        Assert.Equal(entry.StartedAt.AddMinutes(30), entry.FinishedAt);
        Assert.Equal(1, entry.Score);
    }

    [Fact]
    public async Task Pages_go_from_the_newest_to_the_oldest_and_leave_nothing_out()
    {
        var learner = await Learner.StartPractice(database);
        List<Guid> started = [learner.Session];
        for (var i = 0; i < 4; i++)
        {
            // Sessions with equal timestamps must have a stable order across pages.
            database.Clock.Advance(TimeSpan.FromSeconds(i % 2));
            started.Add(await database.Sessions.Start(
                learner.User, Learner.FourQuestions(database), QuizMode.Practice, false, Learner.Cancel));
        }

        HistoryPage[] pages =
            [await learner.GetHistory(1, 2), await learner.GetHistory(2, 2), await learner.GetHistory(3, 2)];

        Assert.Equal([2, 2, 1], pages.Select(page => page.Entries.Count));
        Assert.All(pages, page => Assert.Equal(5, page.Total));
        var entries = pages.SelectMany(page => page.Entries).ToList();
        Assert.Equal(started.Order(), entries.Select(entry => entry.Id).Order());
        var times = entries.ConvertAll(entry => entry.StartedAt);
        Assert.Equal(times.OrderDescending(), times);
    }

    [Fact]
    public async Task Runs_are_sorted_by_score_and_one_that_is_not_over_counts_as_below_all()
    {
        var half = await Learner.StartExam(database);
        await half.Answers(0, "1");
        await half.Answers(1, "1");
        await half.Finishes();
        var full = await Again(half, QuizMode.Practice);
        for (var question = 0; question < 4; question++)
        {
            await full.Answers(question, "1");
        }

        await full.Finishes();
        var running = await Again(half, QuizMode.Exam);
        await running.Answers(0, "1");

        var best = await half.GetHistory(filter: new HistoryFilter(Order: HistoryOrder.Score));
        var worst = await half.GetHistory(filter: new HistoryFilter(Order: HistoryOrder.Score, IsAscending: true));

        Assert.Equal([full.Session, half.Session, running.Session], best.Entries.Select(entry => entry.Id));
        Assert.Equal([running.Session, half.Session, full.Session], worst.Entries.Select(entry => entry.Id));
    }

    [Fact]
    public async Task Runs_are_filtered_by_quiz_and_by_mode_and_counted()
    {
        var exam = await Learner.StartExam(database);
        var practice = await Again(exam, QuizMode.Practice);

        var exams = await exam.GetHistory(size: 1, filter: new HistoryFilter("four", QuizMode.Exam));
        var oldest = await exam.GetHistory(filter: new HistoryFilter("four", IsAscending: true));
        var others = await exam.GetHistory(filter: new HistoryFilter("five"));

        Assert.Equal((exam.Session, 1), (Assert.Single(exams.Entries).Id, exams.Total));
        Assert.Equal([exam.Session, practice.Session], oldest.Entries.Select(entry => entry.Id));
        Assert.Equal((0, 0), (others.Entries.Count, others.Total));
    }

    [Fact]
    public async Task The_quizzes_taken_are_those_of_the_learner_alone()
    {
        var learner = await Learner.StartPractice(database);
        await Again(learner, QuizMode.Exam);
        var newcomer = await database.Visitors.Create(Learner.Cancel);

        var taken = await database.Sessions.ListQuizzesTaken(learner.User, Learner.Cancel);

        Assert.Equal(["four"], taken.Keys);
        Assert.Equal(Assert.Single((await learner.GetHistory(size: 1)).Entries).Title, taken["four"]);
        Assert.Empty(await database.Sessions.ListQuizzesTaken(newcomer, Learner.Cancel));
    }

    [Theory]
    [InlineData(2, 10)]
    [InlineData(int.MaxValue, 1)]
    [InlineData(int.MaxValue, 100)]
    public async Task A_page_after_the_last_is_empty(int page, int size)
    {
        var learner = await Learner.StartPractice(database);

        var history = await learner.GetHistory(page, size);

        Assert.Empty(history.Entries);
        Assert.Equal(1, history.Total);
    }

    [Theory]
    [InlineData(0, 10)]
    [InlineData(1, 0)]
    [InlineData(1, 101)]
    public async Task A_page_outside_the_range_is_refused(int page, int size)
    {
        var user = await database.Visitors.Create(Learner.Cancel);

        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(
            () => database.Sessions.GetHistory(user, new HistoryFilter(), page, size, Learner.Cancel));
    }

    /// <summary>Another run of the same learner, a minute later.</summary>
    private async Task<Learner> Again(Learner learner, QuizMode mode)
    {
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        return learner.With(await database.Sessions.Start(
            learner.User, Learner.FourQuestions(database), mode, asksConfidence: false, Learner.Cancel));
    }
}

public sealed class HistoryOnSqlite(SqliteDatabase database) : HistoryTests(database), IClassFixture<SqliteDatabase>;

public sealed class HistoryOnPostgreSql(PostgreSqlDatabase database)
    : HistoryTests(database), IClassFixture<PostgreSqlDatabase>;
