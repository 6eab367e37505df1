using Interview.Data.Hiring.Assessing;
using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Hiring.Assessing;

public abstract class InvitationEmailTests(Database database)
{
    private const int PerDay = InvitationEmails.PerDay;

    [Fact]
    public async Task The_limit_of_a_day_holds_on_another_server_and_ends_after_24_hours()
    {
        var (team, other) = (await TestTeam.Create(database), await TestTeam.Create(database));
        await using var second = await database.Start();

        Assert.False(await team.Emails(PerDay + 1));
        Assert.True(await team.Emails(PerDay - 1));
        Assert.False(await team.Emails(2, second));
        Assert.True(await team.Emails(1, second));
        Assert.False(await team.Emails(1));
        Assert.True(await other.Emails(PerDay));

        database.Clock.Advance(TimeSpan.FromDays(1));
        Assert.True(await team.Emails(PerDay));
    }

    [Fact]
    public async Task The_teams_of_one_owner_share_the_limit_also_at_the_same_moment()
    {
        var team = await TestTeam.Create(database);
        TestTeam[] teams = [team, await team.Again(), await team.Again()];

        var claimed = await Task.WhenAll(teams.Select(team => team.Emails(PerDay / 2)));

        Assert.Equal(2, claimed.Count(isClaimed => isClaimed));
    }

    [Fact]
    public async Task Of_many_who_send_at_the_same_moment_only_as_many_can_as_there_are_emails_left()
    {
        var team = await TestTeam.Create(database);

        var claimed = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => team.Emails(PerDay / 4)));

        Assert.Equal(4, claimed.Count(isClaimed => isClaimed));
    }
}

public sealed class InvitationEmailsOnSqlite(SqliteDatabase database)
    : InvitationEmailTests(database), IClassFixture<SqliteDatabase>;

public sealed class InvitationEmailsOnPostgreSql(PostgreSqlDatabase database)
    : InvitationEmailTests(database), IClassFixture<PostgreSqlDatabase>;
