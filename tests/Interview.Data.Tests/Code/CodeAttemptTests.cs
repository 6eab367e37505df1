using Interview.Data.Accounts;
using Interview.Data.Code;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Judge;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Tests;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Code;

public abstract class CodeAttemptTests(Database database)
{
    private static readonly CodeQuestion Exercise = ExerciseFiles.Read("counter.md", CodeSamples.Exercise)!;

    private CodeAttempts Attempts => database.Services.GetRequiredService<CodeAttempts>();

    [Fact]
    public async Task Attempts_are_listed_with_the_verdict_that_they_got()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        await Record(user, "a", Verdict.Stuck);
        await Record(user, "b", Verdict.Holds);

        var attempts = await Attempts.ListRecent(user, CodeSamples.Id, Learner.Cancel);

        Assert.Equal(
            [("b\n", Verdict.Holds), ("a\n", Verdict.Stuck)],
            attempts.Select(attempt => (attempt.Code, attempt.Verdict)));
        Assert.Equal(
            new ExerciseStatus(2, IsSolved: true, database.Clock.Now),
            (await Attempts.GetStatuses(user, Learner.Cancel))[CodeSamples.Id]);
    }

    [Theory]
    [InlineData("b", Verdict.Refused, typeof(CodeAttemptRefusal.NotJudged))]
    [InlineData("b", Verdict.Unknown, typeof(CodeAttemptRefusal.NotJudged))]
    [InlineData("a\r\n", Verdict.Broken, typeof(CodeAttemptRefusal.Unchanged))]
    public async Task Refused_unknown_or_repeated_code_is_no_answer(string code, Verdict verdict, Type reason)
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        await Record(user, "a", Verdict.Broken);

        Assert.IsType(reason, (await Record(user, code, verdict)).Refusal);
        Assert.Single(await Attempts.ListRecent(user, CodeSamples.Id, Learner.Cancel));
    }

    [Fact]
    public async Task A_sitting_is_one_answer_that_is_worth_its_best_attempt_and_makes_no_review()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        await Record(user, "a", Verdict.Broken);
        await Record(user, "b", Verdict.Holds);
        await Record(user, "c", Verdict.TooStrict);
        database.Clock.Advance(TimeSpan.FromDays(1));
        await Record(user, "d", Verdict.Stuck);

        var answers = await database.Log.ListForUser(user, Learner.Cancel);

        Assert.Equal(
            [(1, 1, false), (0, 0, false)],
            answers.Select(answer => ((int)answer.FirstScore, (int)answer.Score, answer.MovesSchedule)));
    }

    [Fact]
    public async Task The_download_of_ones_data_has_the_code_and_its_verdict()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        await Record(user, "a", Verdict.TooStrict);

        var rows = await database.Data.Export(user)["answers"].ToListAsync(Learner.Cancel);

        var answer = Assert.IsType<ExportedAnswer>(Assert.Single(rows));
        Assert.Equal(("a\n", "too-strict"), (answer.Response, answer.Verdict));
    }

    [Fact]
    public async Task A_practice_card_takes_no_code()
    {
        var user = await database.Visitors.Create(Learner.Cancel);

        var result = await database.Cards.Answer(user, Exercise, CodeSamples.Holds, confidence: null, Learner.Cancel);

        Assert.IsType<AnswerRefusal.Unreadable>(result.Refusal);
    }

    private Task<Result<Done>> Record(Guid user, string code, Verdict verdict) =>
        Attempts.Record(user, Exercise, code, verdict, Learner.Cancel);
}

public sealed class CodeAttemptsOnSqlite(SqliteDatabase database)
    : CodeAttemptTests(database), IClassFixture<SqliteDatabase>;

public sealed class CodeAttemptsOnPostgreSql(PostgreSqlDatabase database)
    : CodeAttemptTests(database), IClassFixture<PostgreSqlDatabase>;
