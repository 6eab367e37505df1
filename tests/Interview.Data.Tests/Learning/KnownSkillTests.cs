using Interview.Data.Crash;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Sessions;

namespace Interview.Data.Tests.Learning;

public abstract class KnownSkillTests(Database database)
{
    [Fact]
    public async Task Every_answer_counts_at_once()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        Assert.Empty(await database.Skills.GetForUser(user, Learner.Cancel));
        Assert.Empty(await database.Skills.GetForUser(null, Learner.Cancel));

        await database.Cards.Answer(user, SelfGraded.Ask("skill/one"), "0", null, Learner.Cancel);
        Assert.False((await database.Skills.GetForUser(user, Learner.Cancel))["skill/one"].WasRemembered);

        database.Clock.Advance(TimeSpan.FromSeconds(1));
        await database.Cards.Answer(user, SelfGraded.Ask("skill/one"), "1", null, Learner.Cancel);
        Assert.True((await database.Skills.GetForUser(user, Learner.Cancel))["skill/one"].WasRemembered);
    }
}

public sealed class KnownSkillsOnSqlite(SqliteDatabase database)
    : KnownSkillTests(database), IClassFixture<SqliteDatabase>;

public sealed class KnownSkillsOnPostgreSql(PostgreSqlDatabase database)
    : KnownSkillTests(database), IClassFixture<PostgreSqlDatabase>;
