using Interview.Data.Accounts;
using Interview.Data.Crash;
using Interview.Data.Hiring.Sets;
using Interview.Data.Learning;
using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Practice.Learning;
using Interview.Practice.Memory;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Learner = Interview.Data.Tests.Databases.Learner;

namespace Interview.Data.QuickTests.Learning;

/// <summary>Writers don't notify this projection, so it must detect changes as it would on another node.</summary>
public abstract class AnswerProjectionTests(Database database)
{
    private int _applied;

    private static CancellationToken Cancel => Learner.Cancel;

    public static TheoryData<int> Seeds => [.. Sweep.Sample([1, 2, 3])];

    [Theory, MemberData(nameof(Seeds))]
    [Trait("Category", "Sampled")]
    public async Task It_equals_a_full_replay_after_every_change(int seed)
    {
        using var projection = CreateProjection();
        var random = new Random(seed);
        var learner = await Learner.StartPractice(database);
        for (var step = 0; step < 80; step++)
        {
            var revision = (await database.States.Get(learner.User)).Revision;
            var before = await Read(projection, learner.User);
            learner = await Change(learner, random);

            var replay = await database.Log.ListForUser(learner.User, Cancel);
            Assert.Equal(replay, await Read(projection, learner.User));
            Assert.True(replay.SequenceEqual(before) || revision != (await database.States.Get(learner.User)).Revision);
            await AssertRecordMatches(learner.User, replay);
            database.Clock.Advance(TimeSpan.FromMinutes(random.Next(3) == 0 ? random.Next(-600, 5000) : 1));
        }

        await database.Data.Delete(learner.User, Cancel);
        Assert.Empty(await Read(projection, learner.User));
    }

    [Fact]
    public async Task Each_old_answer_is_applied_once()
    {
        using var projection = CreateProjection();
        var learner = await Learner.StartPractice(database);
        for (var index = 0; index < 4; index++)
        {
            await learner.Answers(index, "1");
            database.Clock.Advance(TimeSpan.FromDays(3));
            await Read(projection, learner.User);
        }

        Assert.Equal(4, _applied);
    }

    private async Task<Learner> Change(Learner learner, Random random)
    {
        var question = SelfGraded.Ask($"projected/q{random.Next(4)}");
        var response = random.Next(3) == 0 ? "1" : "0";
        switch (random.Next(12))
        {
            case 0:
                var late = new OfflineAttempt(Guid.NewGuid(), null, TimeSpan.FromMinutes(random.Next(15_000)));
                await database.Cards.AnswerOffline(learner.User, question, new CardAnswer(response), late, Cancel);
                break;
            case 1 or 2:
                return await MergeVisitor(learner, random.Next(2) == 0 ? QuizMode.Exam : QuizMode.Practice);
            case 3:
                await learner.Finishes();
                break;
            case 4:
                await DeleteSession(learner);
                break;
            case 5:
                var settings = LearnerSettings.Default with { DesiredRetention = random.Next(85, 95) / 100.0 };
                await database.Settings.Save(learner.User, settings, Cancel);
                break;
            case 6:
                var zone = random.Next(2) == 0 ? "Pacific/Apia" : "America/New_York";
                await database.Settings.RecordTimeZone(learner.User, zone, database.Clock.Now, Cancel);
                break;
            case 7:
                await database.Cards.Answer(learner.User, question, response, null, Cancel);
                break;
            default:
                await learner.Answers(random.Next(2), response, attempt: random.Next(1, 3));
                break;
        }

        return learner;
    }

    /// <summary>Merges a visitor who has an old answer and an open session, and continues in that session.</summary>
    private async Task<Learner> MergeVisitor(Learner learner, QuizMode mode)
    {
        var visitor = await Learner.Start(database, mode, asksConfidence: false);
        await visitor.Answers(0, "0");
        var late = new OfflineAttempt(Guid.NewGuid(), null, TimeSpan.FromDays(9));
        await database.Cards.AnswerOffline(visitor.User, SelfGraded.Ask("projected/q0"), new("1"), late, Cancel);
        await using var db = database.Context();
        await LearnerMerge.MoveRows(db, visitor.User, learner.User, database.Clock.GetUtcNow());
        return learner.With(visitor.Session);
    }

    /// <summary>Turns the session into a trial of a team's set, and deletes it as leaving the team does.</summary>
    private async Task DeleteSession(Learner learner)
    {
        var slug = $"{TrialRuns.Slug}-{Guid.Empty:n}-set";
        await using var db = database.Context();
        await db.Sessions.Where(row => row.Id == learner.Session)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Quiz, slug), Cancel);
        await TrialRuns.Delete(db, Guid.Empty, learner.User);
    }

    private async Task AssertRecordMatches(Guid user, IReadOnlyList<PastAnswer> replay)
    {
        var (settings, days) = await database.Settings.Load(user, Cancel);
        var schedule = new SpacedRepetition(FsrsParameters.Default, settings.DesiredRetention);
        var expected = new Dictionary<string, SkillRecord>(StringComparer.Ordinal);
        foreach (var answer in replay)
        {
            var dated = answer with { DayBegan = days.GetDayStart(answer.At, TimeZoneInfo.Utc) };
            expected[answer.Question] = SkillRecord.After(expected.GetValueOrDefault(answer.Question), dated, schedule);
        }

        var actual = await database.Services.GetRequiredService<Learners>().Read(user, Cancel);
        Assert.Equal(expected, actual.Answers.Skills);
        Assert.Equal(replay.Count, actual.Answers.Count);
    }

    private AnswerProjection<PastAnswer[]> CreateProjection() =>
        new(database.Log, database.Clock, answers => answers.Length);

    private async Task<PastAnswer[]> Read(AnswerProjection<PastAnswer[]> projection, Guid user)
    {
        var (earlier, recent) = await projection.Read(user, inputs: "", empty: [], Apply, Cancel);
        return [.. earlier, .. recent.Answers];
    }

    private PastAnswer[] Apply(PastAnswer[] state, AnswerBatch batch)
    {
        var answers = batch.Answers;
        _applied += answers.Count;
        return [.. state, .. answers];
    }
}

public sealed class AnswerProjectionOnSqlite(SqliteDatabase database)
    : AnswerProjectionTests(database), IClassFixture<SqliteDatabase>;

public sealed class AnswerProjectionOnPostgreSql(PostgreSqlDatabase database)
    : AnswerProjectionTests(database), IClassFixture<PostgreSqlDatabase>;
