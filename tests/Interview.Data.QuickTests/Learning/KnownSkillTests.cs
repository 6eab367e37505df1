using Interview.Data.Crash;
using Interview.Data.Tests.Databases;
using Interview.Practice.Learning;

namespace Interview.Data.QuickTests.Learning;

public abstract class KnownSkillTests(Database database)
{
    [Fact]
    public async Task Every_answer_counts_at_once()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        Assert.Empty(await GetSkills(user));
        Assert.Empty(await database.Skills.GetForUser(null, Learner.Cancel));

        await database.Cards.Answer(user, SelfGraded.Ask("skill/one"), "0", null, Learner.Cancel);
        Assert.False((await GetSkills(user))["skill/one"].WasRemembered);

        database.Clock.Advance(TimeSpan.FromSeconds(1));
        await database.Cards.Answer(user, SelfGraded.Ask("skill/one"), "1", null, Learner.Cancel);
        Assert.True((await GetSkills(user))["skill/one"].WasRemembered);
    }

    [Fact]
    public async Task An_answer_counts_even_if_another_was_just_cleared()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "1");
        Assert.Empty(await GetSkills(learner.User));

        await database.Sessions.ClearAnswer(learner.User, learner.Session, 0, Learner.Cancel);
        await database.Cards.Answer(learner.User, SelfGraded.Ask("skill/one"), "0", null, Learner.Cancel);

        Assert.Equal(["skill/one"], (await GetSkills(learner.User)).Keys);
    }

    [Fact]
    public async Task An_exams_answers_count_as_soon_as_its_time_is_up()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "1");
        Assert.Empty(await GetSkills(learner.User));

        var exam = await learner.GetSession();
        database.Clock.Advance(exam.Deadline!.Value - database.Clock.Now);

        Assert.Single(await GetSkills(learner.User));
    }

    private async Task<IReadOnlyDictionary<string, SkillRecord>> GetSkills(Guid user) =>
        await database.Skills.GetForUser(await database.States.Get(user), Learner.Cancel);
}

public sealed class KnownSkillsOnSqlite(SqliteDatabase database)
    : KnownSkillTests(database), IClassFixture<SqliteDatabase>;

public sealed class KnownSkillsOnPostgreSql(PostgreSqlDatabase database)
    : KnownSkillTests(database), IClassFixture<PostgreSqlDatabase>;
