using Interview.Data.Crash;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Practice.Choosing;
using Interview.Questions;

namespace Interview.Data.QuickTests.Sessions;

public abstract class PracticeSessionTests(Database database)
{
    private async Task<Result<RevealedItem>> Reveal(Learner learner, int index, Guid? user = null)
    {
        var item = (await learner.GetSession()).Items[index];
        return await database.Practice.Reveal(user ?? learner.User, learner.Session, item, Learner.Cancel);
    }

    private static readonly Subject Subject = new("tests", "Tests");

    [Fact]
    public async Task The_next_question_comes_when_the_last_one_is_settled()
    {
        var learner = await Practising("first", length: 2);

        Assert.Equal(new SessionRefusal.NotAnswered(), await Ask(learner, "too early"));
        await learner.Answers(0, "1");
        Assert.Equal(new Done(), await Ask(learner, "second"));
        await learner.Answers(1, "1");
        Assert.Equal(new SessionRefusal.NoQuestionsLeft(), await Ask(learner, "one too many"));

        var session = await learner.GetSession();
        Assert.Equal(["first", "second"], session.Items.Select(item => item.Question.Id));
        Assert.Equal(("Because.", 1), (session.Items[0].Reason, session.Position));
    }

    [Fact]
    public async Task Two_devices_that_go_on_at_once_get_one_question()
    {
        var learner = await Practising("one", length: 3);
        await learner.Answers(0, "1");
        var seen = await learner.GetSession();

        var asked = await Task.WhenAll(Enumerable.Range(0, 4).Select(number => database.Practice.Ask(
            learner.User, seen, Chosen($"at-once/{number}"), Learner.Cancel)));

        Assert.Single(asked, result => result is Done);
        Assert.Equal(3, asked.Count(result => result is SessionRefusal.AlreadyAsked));
        Assert.Equal(2, (await learner.GetSession()).Items.Length);
    }

    [Fact]
    public async Task A_further_try_and_the_second_hint_cost_a_third_each()
    {
        var learner = await Practising("tries", length: 1);

        Assert.Equal((0, false), Mark(await learner.Answers(0, "0")));
        Assert.Equal(
            new Done(),
            await database.Practice.RecordHint(learner.User, learner.Session, 0, Learner.Cancel));
        Assert.Equal(
            new Done(),
            await database.Practice.RecordHint(learner.User, learner.Session, 0, Learner.Cancel));
        Assert.Equal(
            new SessionRefusal.NoHintsLeft(),
            await database.Practice.RecordHint(learner.User, learner.Session, 0, Learner.Cancel));
        var (score, isSettled) = Mark(await learner.Answers(0, "1", attempt: 2));

        Assert.Equal(1.0 / 3, score, 12);
        Assert.True(isSettled);
        Assert.IsType<AnswerRefusal.AnsweredElsewhere>((await learner.Answers(0, "1", attempt: 3)).Refusal);
    }

    [Fact]
    public async Task The_same_wrong_answer_again_uses_up_no_try()
    {
        var learner = await Practising("again", length: 1);
        var first = await learner.Answers(0, "0");

        var again = await learner.Answers(0, "0", attempt: 2);

        Assert.Equal("You have just checked this answer: change it first.", again.Refusal?.Message);
        Assert.Equal(first.Succeeded().Answer, (await learner.GetSession()).Items[0].Answer);
        Assert.Equal(2.0 / 3, Mark(await learner.Answers(0, "1", attempt: 2)).Score, 12);
    }

    [Fact]
    public async Task After_three_tries_or_a_look_at_the_answer_there_is_no_other_try()
    {
        var learner = await Practising("three", length: 2);
        await learner.Answers(0, "0");
        await learner.Answers(0, "0.1", attempt: 2);
        Assert.True((await learner.Answers(0, "0.2", attempt: 3)).Succeeded().IsSettled);

        await Ask(learner, "shown");
        Assert.NotNull((await Reveal(learner, 1)).Succeeded().Copy);
        Assert.IsType<AnswerRefusal.AnsweredElsewhere>((await learner.Answers(1, "1")).Refusal);
        Assert.True((await learner.GetSession()).Items[1].IsSettled);
    }

    [Fact]
    public async Task Who_has_the_answer_shown_before_any_try_did_not_know_it()
    {
        var learner = await Practising("unknown", length: 2);
        await Reveal(learner, 0);
        await Ask(learner, "tried");
        await learner.Answers(1, "0.5");
        await Reveal(learner, 1);

        var answers = await database.Log.ListForUser(learner.User, Learner.Cancel);

        Assert.Equal(
            [("unknown", 0), ("tried", 0.5)], answers.Select(answer => (answer.Question, answer.FirstScore)));
        Assert.Equal([false, true], (await learner.GetSession()).Items.Select(item => item.Answer is not null));
    }

    [Theory, InlineData("nothing"), InlineData("answer"), InlineData("hint")]
    public async Task Revealing_updates_a_copy_of_the_item_unless_another_tab_changed_it(string change)
    {
        var learner = await Practising($"copy-{change}", length: 1);
        await learner.Answers(0, "0");
        var copy = (await learner.GetSession()).Items[0];
        await (change switch
        {
            "answer" => learner.Answers(0, "0.1", attempt: 2),
            "hint" => database.Practice.RecordHint(learner.User, learner.Session, 0, Learner.Cancel),
            _ => Task.CompletedTask,
        });

        var revealed = await database.Practice.Reveal(learner.User, learner.Session, copy, Learner.Cancel);

        Assert.Equal(change == "nothing" ? copy with { IsSettled = true } : null, revealed.Succeeded().Copy);
        Assert.True((await learner.GetSession()).Items[0].IsSettled);
    }

    [Fact]
    public async Task A_foreign_session_takes_no_question_no_hint_and_shows_no_answer()
    {
        var learner = await Practising("mine", length: 2);
        var stranger = await database.Visitors.Create(Learner.Cancel);

        Assert.Equal(
            new Refusal.NotFound(), await database.Practice.RecordHint(stranger, learner.Session, 0, Learner.Cancel));
        Assert.Equal(new Refusal.NotFound(), await Reveal(learner, 0, stranger));
        Assert.False((await learner.GetSession()).Items[0].IsSettled);
        await learner.Answers(0, "1");
        Assert.Equal(new Refusal.NotFound(), await database.Practice.Ask(
            stranger, await learner.GetSession(), Chosen("theirs"), Learner.Cancel));
    }

    [Fact]
    public async Task A_question_that_another_device_is_at_is_named()
    {
        var learner = await Practising("open", length: 2);
        var other = learner.With(await Start(learner.User, "other", Wish.Best, 2));

        Assert.Equal(["open"], await database.Practice.ListOpenElsewhere(learner.User, other.Session, Learner.Cancel));
        await learner.Answers(0, "1");
        Assert.Empty(await database.Practice.ListOpenElsewhere(learner.User, other.Session, Learner.Cancel));
    }

    [Fact]
    public async Task Cramming_is_noted_with_each_answer()
    {
        var visitor = await Learner.StartPractice(database);
        var learner = visitor.With(await Start(visitor.User, "crammed", Wish.Cram, 1));
        await learner.Answers(0, "1");

        Assert.False(Assert.Single(await database.Log.ListForUser(learner.User, Learner.Cancel)).MovesSchedule);
    }

    private static (double Score, bool IsSettled) Mark(Result<RecordedAnswer> result) =>
        (result.Succeeded().Answer.Score, result.Succeeded().IsSettled);

    private async Task<Learner> Practising(string first, int length)
    {
        var learner = await Learner.StartPractice(database);
        return learner.With(await Start(learner.User, first, Wish.Best, length));
    }

    private Task<Guid> Start(Guid user, string first, Wish wish, int length) => database.Practice.Start(
        user, new PracticeOptions(wish, length, [], []), asksConfidence: false, Chosen(first), Learner.Cancel);

    private async Task<Result<Done>> Ask(Learner learner, string id) =>
        await database.Practice.Ask(learner.User, await learner.GetSession(), Chosen(id), Learner.Cancel);

    private ChosenQuestion Chosen(string id) => new(database.Bank.Put(SelfGraded.Ask(id)), Subject, "Because.");
}

public sealed class PracticeSessionsOnSqlite(SqliteDatabase database)
    : PracticeSessionTests(database), IClassFixture<SqliteDatabase>;

public sealed class PracticeSessionsOnPostgreSql(PostgreSqlDatabase database)
    : PracticeSessionTests(database), IClassFixture<PostgreSqlDatabase>;
