using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Practice;

namespace Interview.Data.QuickTests.Sessions;

public abstract class AnswerTests(Database database)
{
    [Fact]
    public async Task A_saved_answer_is_what_another_server_sees()
    {
        var learner = await Learner.StartPractice(database);

        var result = (await learner.Answers(2, "0.50")).Succeeded();

        Assert.Equal(new GivenAnswer(1, "0.5", 0.5, null, database.Clock.Now), result.Answer);
        await using var other = await database.Start();
        var sessions = (QuizSessions)other.GetService(typeof(QuizSessions))!;
        var seen = await sessions.Find(learner.User, learner.Session, Learner.Cancel);
        Assert.Equal([null, null, result.Answer, null], seen!.Items.Select(item => item.Answer));
    }

    [Fact]
    public async Task In_a_single_try_quiz_the_first_answer_stands()
    {
        var learner = await Learner.Start(database, QuizMode.SingleTry, asksConfidence: false);
        var first = await learner.Answers(0, "0");

        var second = await learner.Answers(0, "1", attempt: 2);

        Assert.Equal(new AnswerRefusal.AnsweredElsewhere(first.Succeeded().Answer), second);
    }

    [Fact]
    public async Task In_an_exam_an_answer_can_be_changed_and_the_last_one_counts()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "0");

        var second = (await learner.Answers(0, "1", attempt: 2)).Succeeded();

        Assert.Equal((2, 1.0), (second.Answer.Try, second.Answer.Score));
        Assert.Equal(second.Answer, (await learner.GetSession()).Items[0].Answer);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public async Task In_an_exam_a_page_that_has_not_seen_the_last_try_is_shown_it(int attempt)
    {
        var learner = await Learner.StartExam(database);
        var first = await learner.Answers(0, "0.25");

        var stale = await learner.Answers(0, "1", attempt);

        Assert.Equal(new AnswerRefusal.AnsweredElsewhere(first.Succeeded().Answer), stale);
    }

    [Theory]
    [InlineData(QuizMode.Practice)]
    [InlineData(QuizMode.Exam)]
    public async Task A_page_whose_reply_was_lost_may_send_the_same_again(QuizMode mode)
    {
        var learner = await Learner.Start(database, mode, asksConfidence: false);
        var first = await learner.Answers(0, "0.5");

        var again = await learner.Answers(0, "0.50");

        Assert.Equal(first.Succeeded(), again.Succeeded());
    }

    [Fact]
    public async Task Of_64_tabs_that_answer_at_once_exactly_one_is_saved()
    {
        var learner = await Learner.StartPractice(database);

        var results = await Task.WhenAll(Enumerable.Range(0, 64)
            .Select(tab => Task.Run(() => learner.Answers(0, $"0.{tab + 10}"), Learner.Cancel)));

        var saved = Assert.Single(results, result => result is RecordedAnswer).Succeeded();
        Assert.Equal(63, results.Count(result => result.Refusal == new AnswerRefusal.AnsweredElsewhere(saved.Answer)));
    }

    [Fact]
    public async Task An_unreadable_answer_is_not_saved_and_the_learner_hears_why()
    {
        var learner = await Learner.StartPractice(database);

        var result = await learner.Answers(0, "rather a lot");

        Assert.Equal(new AnswerRefusal.Unreadable("Type a number from 0 to 1."), result);
        Assert.Null((await learner.GetSession()).Items[0].Answer);
    }

    [Theory]
    [InlineData((Confidence)0)]
    [InlineData((Confidence)4)]
    public async Task A_session_that_asks_how_sure_one_is_takes_only_its_levels(Confidence confidence)
    {
        var learner = await Learner.StartWithConfidence(database);

        var without = await learner.Answers(0, "1", confidence: confidence);
        var with = await learner.Answers(0, "1", confidence: Confidence.High);

        var refusal = Assert.IsType<AnswerRefusal.Unreadable>(without.Refusal);
        Assert.Contains("how sure", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(Confidence.High, with.Succeeded().Answer.Confidence);
    }

    [Fact]
    public async Task An_answer_counts_without_a_confidence_that_was_asked_for()
    {
        var learner = await Learner.StartWithConfidence(database);

        var result = (await learner.Answers(0, "1")).Succeeded();

        Assert.Equal((1, null), (result.Answer.Score, result.Answer.Confidence));
    }

    [Fact]
    public async Task A_confidence_that_nobody_asked_for_is_not_kept()
    {
        var learner = await Learner.StartPractice(database);

        Assert.Null((await learner.Answers(0, "1", confidence: Confidence.Low)).Succeeded().Answer.Confidence);
    }

    [Fact]
    public async Task The_last_millisecond_counts_and_the_deadline_does_not()
    {
        var learner = await Learner.StartExam(database);
        database.Clock.Advance(TimeSpan.FromMinutes(30) - TimeSpan.FromMilliseconds(1));
        var inTime = await learner.Answers(0, "1");
        database.Clock.Advance(TimeSpan.FromMilliseconds(1));

        var late = await learner.Answers(0, "0", attempt: 2);

        Assert.Equal(new SessionRefusal.Closed(), late);
        var session = await learner.GetSession();
        Assert.Equal(inTime.Succeeded().Answer, session.Items[0].Answer);
        Assert.Equal(session.StartedAt.AddMinutes(30), session.FinishedAt);
    }

    [Fact]
    public async Task What_was_handed_in_is_closed()
    {
        var learner = await Learner.StartExam(database);
        await learner.Finishes();

        Assert.Equal(new SessionRefusal.Closed(), await learner.Answers(0, "1"));
    }

    [Fact]
    public async Task Only_its_owner_clears_an_answer_and_only_in_a_running_exam()
    {
        var practice = await Learner.StartPractice(database);
        var exam = await Learner.StartExam(database);
        await practice.Answers(0, "1");
        await exam.Answers(0, "1");
        await exam.Answers(1, "1");

        Assert.Equal(new SessionRefusal.WrongMode(), await Clear(practice, 0));
        Assert.Equal(new Refusal.NotFound(), await Clear(practice.With(exam.Session), 0));
        Assert.Equal(new Done(), await Clear(exam, 1));
        await exam.Finishes();
        Assert.Equal(new SessionRefusal.Closed(), await Clear(exam, 0));

        Assert.NotNull((await practice.GetSession()).Items[0].Answer);
        Assert.Equal([true, false], (await exam.GetSession()).Items.Take(2).Select(item => item.Answer is not null));

        Task<Result<Done>> Clear(Learner learner, int index) =>
            database.Sessions.ClearAnswer(learner.User, learner.Session, index, Learner.Cancel);
    }

    [Fact]
    public async Task Nobody_answers_for_somebody_else()
    {
        var owner = await Learner.StartPractice(database);
        var other = (await Learner.StartPractice(database)).With(owner.Session);

        Assert.Equal(new Refusal.NotFound(), await other.Answers(0, "1"));
        Assert.Null((await owner.GetSession()).Items[0].Answer);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(4)]
    public async Task An_item_that_is_not_there_is_not_found(int index)
    {
        var learner = await Learner.StartPractice(database);

        Assert.Equal(new Refusal.NotFound(), await learner.Answers(index, "1"));
    }
}

public sealed class AnswersOnSqlite(SqliteDatabase database) : AnswerTests(database), IClassFixture<SqliteDatabase>;

public sealed class AnswersOnPostgreSql(PostgreSqlDatabase database)
    : AnswerTests(database), IClassFixture<PostgreSqlDatabase>;
