using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Upgrades;
using Interview.Practice.Choosing;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Startup;

public abstract class MisreadAnswerTests(Database database)
{
    /// <summary>An earlier version saved 2 for "2,000" here.</summary>
    internal const string Number = "kind: numeric\nanswer: 2000\ntolerance: 0.5";

    private const string Prediction =
        "kind: predict\nscenario: version-check?writers=20&arrival=lockstep&retries=5&resend=re-read\nask: attempts";

    private static CancellationToken Cancel => Learner.Cancel;

    [Theory]
    [InlineData(Number, "How many?", "2", "2000", 1)]
    [InlineData(Number, "How many?", "3", "3", 0)]
    [InlineData("kind: numeric\nanswer: 25%", "Which share?", "0.25%", "25 %", 1)]
    [InlineData(Prediction, "How many?", "105 attempts", "105 attempts", 1)]
    [InlineData("kind: cloze", "It takes {{2000}} writes and a {{leader}}.", "2,000|king", "2,000|king", 0.5)]
    public async Task A_right_number_that_was_marked_wrong_counts_after_the_upgrade(
        string keys, string body, string stored, string response, double score)
    {
        var (question, user) = (Ask(keys, body), await database.Visitors.Create(Cancel));
        await database.Cards.Answer(user, question, stored, confidence: null, Cancel);
        await using var db = database.Context();
        var answers = db.Attempts.Where(attempt => attempt.UserId == user);
        var saved = await answers.SingleAsync(Cancel);
        await answers.ExecuteDeleteAsync(Cancel);
        await AttemptLog.Add(db, saved with { Score = 0 });

        await Upgrade(database, question);

        Assert.Equal(saved with { Response = response, Score = score }, await answers.SingleAsync(Cancel));
        Assert.Equal(score, (await database.Log.ListForUser(user, Cancel))[0].FirstScore);
    }

    [Fact]
    public async Task Tries_that_followed_a_misread_one_cost_nothing()
    {
        var (question, user) = (Ask(Number, "How many?"), await database.Visitors.Create(Cancel));
        var session = await database.Practice.Start(
            user,
            new PracticeOptions(Wish.Best, 1, [], []),
            asksConfidence: false,
            new ChosenQuestion(question, new Subject("tests", "Tests"), "Because."),
            Cancel);
        await database.Sessions.Answer(new Submission(user, session, 0, 1, "2", Confidence: null), Cancel);
        await database.Sessions.Answer(new Submission(user, session, 0, 2, "1500", Confidence: null), Cancel);

        await Upgrade(database, question);

        var past = Assert.Single(await database.Log.ListForUser(user, Cancel));
        var shown = (await database.Sessions.Find(user, session, Cancel))!.Items[0].Answer!;
        Assert.Equal((1, 1, "2000", 1), (past.FirstScore, past.Score, shown.Response, shown.Score));
    }

    [Fact]
    public async Task It_happens_once_so_a_later_2_is_a_2()
    {
        var (question, user) = (Ask(Number, "How many?"), await database.Visitors.Create(Cancel));
        await database.Cards.Answer(user, question, "2", confidence: null, Cancel);
        await Upgrade(database, question);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await database.Cards.Answer(user, question, "2", confidence: null, Cancel);

        await database.Services.PrepareInterviewDatabase(Cancel);

        Assert.Equal([1, 0], (await database.Log.ListForUser(user, Cancel)).Select(answer => answer.Score));
    }

    /// <summary>Marks a question's answers as saved by an earlier version, and then runs the upgrade.</summary>
    internal static async Task Upgrade(Database database, Question question)
    {
        await Age(database, question);
        await database.Services.PrepareInterviewDatabase(Cancel);
    }

    private static async Task Age(Database database, Question question)
    {
        await using var db = database.Context();
        await db.Contents.Where(content => content.Hash == question.ContentHash)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ReaderVersion, 0), Cancel);
        await database.ForgetUpgradeStep<Step01NumericAnswers>();
    }

    private protected async Task<Guid> AnswersInAnEarlierVersion()
    {
        var (question, user) = (Ask(Number, "How many?"), await database.Visitors.Create(Cancel));
        await database.Cards.Answer(user, question, "2", confidence: null, Cancel);
        await Age(database, question);
        return user;
    }

    private Question Ask(string keys, string body)
    {
        var id = database.Own.NewIds().First();
        var text = $"---\nid: {id}\ntitle: Pages\n{keys}\ntopic: consensus/raft\nlevel: 3\n---\n\n{body}\n";
        return database.Own.Parse(id, text).Question!;
    }
}

public sealed class MisreadAnswersOnSqlite(SqliteWithoutBank fixture)
    : MisreadAnswerTests(fixture.Database), IClassFixture<SqliteWithoutBank>
{
    [Fact]
    public async Task An_upgrade_that_stops_halfway_loses_nothing_and_the_next_start_does_it()
    {
        var (database, user) = (fixture.Database, await AnswersInAnEarlierVersion());
        await using var db = database.Context();
        await db.Database.ExecuteSqlRawAsync(
            "CREATE TRIGGER refusal BEFORE INSERT ON attempts BEGIN SELECT RAISE(ABORT, 'stopped'); END",
            Learner.Cancel);

        await Assert.ThrowsAsync<DatabaseUnavailableException>(
            () => database.Services.PrepareInterviewDatabase(Learner.Cancel));
        var halfway = await database.Log.ListForUser(user, Learner.Cancel);
        await db.Database.ExecuteSqlRawAsync("DROP TRIGGER refusal", Learner.Cancel);
        await database.Services.PrepareInterviewDatabase(Learner.Cancel);

        Assert.Equal(0, Assert.Single(halfway).Score);
        Assert.Equal(1, Assert.Single(await database.Log.ListForUser(user, Learner.Cancel)).Score);
    }
}

public sealed class MisreadAnswersOnPostgreSql(PostgreSqlWithoutBank fixture)
    : MisreadAnswerTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>
{
    [Fact]
    public async Task Two_nodes_that_start_together_leave_one_answer()
    {
        var (database, user) = (fixture.Database, await AnswersInAnEarlierVersion());
        await using var other = await database.Start();

        await Task.WhenAll(
            database.Services.PrepareInterviewDatabase(Learner.Cancel), other.PrepareInterviewDatabase(Learner.Cancel));

        Assert.Equal(1, Assert.Single(await database.Log.ListForUser(user, Learner.Cancel)).Score);
    }
}
