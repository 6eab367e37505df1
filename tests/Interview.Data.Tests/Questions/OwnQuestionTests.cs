using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Practice.Choosing;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Questions;

public abstract class OwnQuestionTests(Database database)
{
    private OwnQuestions Own => database.Own;

    [Fact]
    public async Task Own_questions_keep_their_order_and_nobody_else_finds_them()
    {
        var (owner, other) = (await Visitor(), await Visitor());
        var questions = Texts("What is a lease?", "What is a quorum?", "What is a term?");

        Assert.Equal(new Done(), await Own.Add(owner, questions, Learner.Cancel));

        Assert.Equal(questions, await Own.ListForUser(owner, Learner.Cancel));
        Assert.Equal(questions[1], await Own.Find(owner, questions[1].Id, Learner.Cancel));
        Assert.Empty(await Own.ListForUser(other, Learner.Cancel));
        Assert.Empty(await Own.ListForUser(null, Learner.Cancel));
        Assert.Null(await Own.Find(other, questions[1].Id, Learner.Cancel));
        Assert.Null(await Own.Find(owner, "own/1", Learner.Cancel));
    }

    [Fact]
    public async Task Only_the_owner_changes_and_deletes_a_question()
    {
        var (owner, other) = (await Visitor(), await Visitor());
        var question = Assert.Single(Texts("What is a lease?"));
        await Own.Add(owner, [question], Learner.Cancel);
        var changed = Own.Parse(question.Id, $"{question.Id}: What is a lock?").Question!;

        Assert.Equal(new OwnQuestionRefusal.Unavailable(), await Own.Update(other, changed, Learner.Cancel));
        Assert.Equal(0, await Own.Delete(other, [question.Id], Learner.Cancel));
        Assert.Equal([question], await Own.ListForUser(owner, Learner.Cancel));

        Assert.Equal(new Done(), await Own.Update(owner, changed, Learner.Cancel));
        Assert.Equal([changed], await Own.ListForUser(owner, Learner.Cancel));
        Assert.Equal(1, await Own.Delete(owner, [question.Id], Learner.Cancel));
        Assert.Empty(await Own.ListForUser(owner, Learner.Cancel));
    }

    [Fact]
    public async Task Where_there_would_be_too_many_none_is_kept()
    {
        var owner = await Visitor();
        await Own.Add(
            owner, Texts([.. Enumerable.Range(1, OwnQuestions.MaxQuestions).Select(n => $"{n}?")]), Learner.Cancel);

        Assert.Equal(
            new OwnQuestionRefusal.TooManyQuestions(OwnQuestions.MaxQuestions),
            await Own.Add(owner, Texts("One more?"), Learner.Cancel));

        Assert.Equal(OwnQuestions.MaxQuestions, (await Own.ListForUser(owner, Learner.Cancel)).Length);
    }

    [Fact]
    public async Task A_visitors_questions_follow_into_the_account()
    {
        var (owner, visitor) = (await Visitor(), await Visitor());
        await database.Register(owner);
        var (early, late) = (Texts("At home?"), Texts("On the train?"));
        await Own.Add(owner, early, Learner.Cancel);
        await Own.Add(visitor, late, Learner.Cancel);

        await database.SignIn(owner, visitor);

        Assert.Equal(early.Concat(late).Select(question => question.Id).Order(StringComparer.Ordinal),
            (await Own.ListForUser(owner, Learner.Cancel)).Select(question => question.Id)
                .Order(StringComparer.Ordinal));
        Assert.Empty(await Own.ListForUser(visitor, Learner.Cancel));
    }

    [Fact]
    public async Task Whoever_deletes_their_data_leaves_no_text_of_a_question_that_they_were_asked()
    {
        var owner = await Visitor();
        var question = Assert.Single(Texts("Where do I work?"));
        await Own.Add(owner, [question], Learner.Cancel);
        await database.Practice.Start(
            owner,
            new PracticeOptions(Wish.Best, 1, [], []),
            asksConfidence: false,
            new ChosenQuestion(question, new Subject("own", "Your questions"), "Because."),
            Learner.Cancel);
        await database.Cards.Answer(owner, question, "1", confidence: null, Learner.Cancel);

        await database.Data.Delete(owner, Learner.Cancel);

        await using var db = database.Context();
        Assert.Equal("", (await db.Contents.SingleAsync(row => row.QuestionId == question.Id, Learner.Cancel)).Source);
        Assert.False(await db.OwnQuestions.AnyAsync(row => row.OwnerId == owner, Learner.Cancel));
    }

    [Fact]
    public async Task Only_their_owner_finds_pictures_and_they_go_with_the_last_question_that_shows_them()
    {
        var (owner, other) = (await Visitor(), await Visitor());
        var question = Assert.Single(Texts("![A ring](/pictures/own/ring.png)"));
        Assert.Equal(
            new Done(),
            await Own.Add(owner, [question], Files(("ring.png", 3), ("unseen.png", 1)), Learner.Cancel));

        Assert.Equal(new byte[3], await database.OwnPictures.Find(owner, "ring.png", Learner.Cancel));
        Assert.Null(await database.OwnPictures.Find(owner, "unseen.png", Learner.Cancel));
        Assert.Null(await database.OwnPictures.Find(other, "ring.png", Learner.Cancel));

        await Own.Delete(owner, [question.Id], Learner.Cancel);
        await Own.Add(owner, [question], Learner.Cancel); // brought back
        Assert.Equal(["ring.png"], (await database.OwnPictures.ListForUser(owner, Learner.Cancel)).Keys);
        await Own.Delete(owner, [question.Id], Learner.Cancel);
        await Own.Add(owner, Texts("What is a lease?"), Learner.Cancel);
        Assert.Empty(await database.OwnPictures.ListForUser(owner, Learner.Cancel));
    }

    [Fact]
    public async Task Pictures_have_a_limit_together_and_follow_into_the_account()
    {
        var (owner, visitor) = (await Visitor(), await Visitor());
        await database.Register(owner);
        var questions = Texts("/pictures/own/a.png", "/pictures/own/b.png");
        const int Most = OwnPictures.MaxMegabytes << 20;

        Assert.Equal(
            new Done(),
            await Own.Add(visitor, questions[..1], Files(("a.png", Most)), Learner.Cancel));
        Assert.Equal(
            new OwnQuestionRefusal.ImagesTooLarge(OwnPictures.MaxMegabytes),
            await Own.Add(visitor, questions[1..], Files(("b.png", 1)), Learner.Cancel));
        Assert.Equal(questions[..1], await Own.ListForUser(visitor, Learner.Cancel));
        await database.SignIn(owner, visitor);

        Assert.Equal(["a.png"], (await database.OwnPictures.ListForUser(owner, Learner.Cancel)).Keys);
        Assert.Empty(await database.OwnPictures.ListForUser(visitor, Learner.Cancel));
    }

    private static Dictionary<string, ReadOnlyMemory<byte>> Files(params (string Name, int Length)[] files) =>
        files.ToDictionary(
            file => file.Name, file => (ReadOnlyMemory<byte>)new byte[file.Length], StringComparer.Ordinal);

    private Task<Guid> Visitor() => database.Visitors.Create(Learner.Cancel);

    private List<Question> Texts(params string[] texts) =>
        [.. texts.Zip(Own.NewIds(), (text, id) => Own.Parse(id, $"{id}: {text}").Question!)];
}

public sealed class OwnQuestionsOnSqlite(SqliteDatabase database)
    : OwnQuestionTests(database), IClassFixture<SqliteDatabase>;

public sealed class OwnQuestionsOnPostgreSql(PostgreSqlDatabase database)
    : OwnQuestionTests(database), IClassFixture<PostgreSqlDatabase>;
