using System.Runtime.CompilerServices;
using Interview.Data.Drafts;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Drafts;

/// <summary>Text that is saved while it's typed: answers, and forms.</summary>
public abstract class DraftTests(Database database)
{
    private const string Right = "7.568 s";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    private static readonly Lazy<Question> Number = new(() => Bank().Find("concurrency/redlock-validity")!);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private FormDrafts Forms => database.Drafts;

    private TypedAnswers Answers => database.Services.GetRequiredService<TypedAnswers>();

    [Fact]
    public async Task In_an_exam_the_answer_is_what_the_field_holds_and_keeps_its_confidence()
    {
        var learner = await Start(QuizMode.Exam);
        await Type(learner, "9", basedOn: 0);
        Assert.Equal(
            new Done(),
            await Answers.Annotate(learner.User, learner.Session, 0, Confidence.High, Limit, Cancel));

        await Type(learner, Right, basedOn: 1);
        var whole = (await learner.GetSession()).Items[0];
        await Type(learner, "no idea", basedOn: 2);
        var unreadable = (await learner.GetSession()).Items[0];

        Assert.Equal((1, Right, Confidence.High), (whole.Answer!.Try, whole.Answer.Response, whole.Answer.Confidence));
        Assert.Equal((null, new UncountedText("no idea", Late: null)), (unreadable.Answer, unreadable.Uncounted));
    }

    [Fact]
    public async Task An_answer_that_is_too_long_is_refused_and_the_last_one_that_fit_counts()
    {
        var learner = await Start(QuizMode.Exam, Bank().Questions.OfType<OpenQuestion>().First());
        var longest = new string('é', OpenQuestion.MaxLength);
        await Type(learner, longest, basedOn: 0);

        var refused = await Type(learner, longest + "!", basedOn: 1);

        Assert.Equal(new SessionRefusal.TextTooLong(), refused);
        Assert.Equal(OpenQuestion.Submission("", longest), (await learner.GetSession()).Items[0].Answer?.Response);
    }

    [Fact]
    public async Task In_practice_a_typed_answer_waits_to_be_checked()
    {
        var learner = await Start(QuizMode.Practice);

        await Type(learner, Right, basedOn: 0);

        var item = (await learner.GetSession()).Items[0];
        Assert.Equal((new Draft(Right, 1), null), (item.Draft, item.Answer));
    }

    [Theory]
    [InlineData(14, Right, null)]
    [InlineData(15, "9 s", 15)]
    public async Task Text_counts_for_fifteen_seconds_after_the_deadline(int seconds, string answer, int? late)
    {
        var learner = await Start(QuizMode.Exam);
        await Type(learner, "9", basedOn: 0);
        database.Clock.Advance(Limit + TimeSpan.FromSeconds(seconds));

        await Type(learner, Right, basedOn: 1);

        var item = (await learner.GetSession()).Items[0];
        Assert.Equal((answer, late), (item.Answer!.Response, (int?)item.Uncounted?.Late?.TotalSeconds));
    }

    [Fact]
    public async Task Once_the_page_has_ended_an_exam_at_its_deadline_no_more_text_counts()
    {
        var learner = await Start(QuizMode.Exam);
        database.Clock.Advance(Limit + TimeSpan.FromSeconds(1));
        await learner.Finishes();

        await Type(learner, Right, basedOn: 0);

        var session = await learner.GetSession();
        Assert.Equal((session.Deadline, null), (session.FinishedAt, session.Items[0].Answer));
    }

    [Fact]
    public async Task An_answer_is_written_only_by_its_learner_and_only_over_what_they_saw()
    {
        var learner = await Start(QuizMode.Exam);
        await Type(learner, Right, basedOn: 0);

        Assert.Equal(new Draft(Right, 1), (await Type(learner, "1", basedOn: 0)).Succeeded());
        Assert.Equal(
            new Refusal.NotFound(),
            await Type((await Start(QuizMode.Exam)).With(learner.Session), "1", basedOn: 1));
    }

    [Fact]
    public async Task The_draft_of_a_form_that_was_sent_is_empty_and_still_stops_an_older_page()
    {
        var user = await database.Visitors.Create(Cancel);
        await Forms.Write(user, "note", new Draft("First", 0), Cancel);
        await Forms.Clear(user, "note", number: 0, Cancel);
        Assert.Equal(new Draft("First", 1), await Forms.Find(user, "note", Cancel));

        await Forms.Clear(user, "note", number: 1, Cancel);

        Assert.Equal(new Draft("", 1), await Forms.Write(user, "note", new Draft("Older", 0), Cancel));
    }

    [Fact]
    public async Task The_draft_of_a_form_has_a_limit_and_is_kept_for_thirty_days()
    {
        var user = await database.Visitors.Create(Cancel);
        Assert.Null(await Forms.Write(user, "note", new Draft(new('x', FormDrafts.MaxTextLength + 1), 0), Cancel));
        await Forms.Write(user, "old", new Draft("Old", 0), Cancel);
        database.Clock.Advance(TimeSpan.FromDays(29));
        await Forms.Write(user, "new", new Draft("New", 0), Cancel);
        database.Clock.Advance(TimeSpan.FromDays(2));

        await Forms.DeleteExpired(Cancel);

        Assert.Equal(Draft.None, await Forms.Find(user, "old", Cancel));
        Assert.Equal(new Draft("New", 1), await Forms.Find(user, "new", Cancel));
    }

    private static QuestionBank Bank([CallerFilePath] string thisFile = "") =>
        QuestionBank.Load(Path.GetFullPath("../../../Interview.Questions.Tests/Promises/Content", thisFile));

    private static string ToSubmission(Question question, string typed) =>
        question is OpenQuestion ? OpenQuestion.Submission("", typed) : typed;

    private Task<Result<Draft>> Type(Learner learner, string text, int basedOn) =>
        Answers.Write(learner.User, learner.Session, 0, new Draft(text, basedOn), ToSubmission, cancel: Cancel);

    private async Task<Learner> Start(QuizMode mode, Question? question = null)
    {
        var learner = await Learner.StartPractice(database);
        var quiz = Learner.FourQuestions(database) with
        {
            TimeLimit = Limit,
            Sections = [new QuizSection("A", "Numbers", [database.Bank.Put(question ?? Number.Value)])],
        };
        return learner.With(await database.Sessions.Start(learner.User, quiz, mode, asksConfidence: true, Cancel));
    }
}

public sealed class DraftsOnSqlite(SqliteDatabase database) : DraftTests(database), IClassFixture<SqliteDatabase>;

public sealed class DraftsOnPostgreSql(PostgreSqlDatabase database)
    : DraftTests(database), IClassFixture<PostgreSqlDatabase>;
