using Interview.Data.Teams.Assessing;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Sessions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Teams.Assessing;

public abstract class InvitationEmailTests(Database database)
{
    private const int PerDay = InvitationEmails.PerDay;

    [Fact]
    public async Task The_limit_of_a_day_holds_on_another_server_and_ends_after_24_hours()
    {
        var (team, other) = (await Team.Create(database), await Team.Create(database));
        await using var second = await database.Start();

        Assert.False(await Claim(team, PerDay + 1));
        Assert.True(await Claim(team, PerDay - 1));
        Assert.False(await Claim(team, 2, second));
        Assert.True(await Claim(team, 1, second));
        Assert.False(await Claim(team, 1));
        Assert.True(await Claim(other, PerDay));

        database.Clock.Advance(TimeSpan.FromDays(1));
        Assert.True(await Claim(team, PerDay));
    }

    [Fact]
    public async Task The_teams_of_one_owner_share_the_limit_also_at_the_same_moment()
    {
        var team = await Team.Create(database);
        Team[] teams = [team, await team.Again(), await team.Again()];

        var claimed = await Task.WhenAll(teams.Select(one => Claim(one, PerDay / 2)));

        Assert.Equal(2, claimed.Count(isClaimed => isClaimed));
    }

    [Fact]
    public async Task Of_many_who_send_at_the_same_moment_only_as_many_can_as_there_are_emails_left()
    {
        var team = await Team.Create(database);

        var claimed = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Claim(team, PerDay / 4)));

        Assert.Equal(4, claimed.Count(isClaimed => isClaimed));
    }

    private Task<bool> Claim(Team team, int count, ServiceProvider? server = null) =>
        (server ?? database.Services).GetRequiredService<InvitationEmails>()
            .Claim(team.Curator, team.Id, count, Learner.Cancel);
}

public sealed class InvitationEmailsOnSqlite(SqliteDatabase database)
    : InvitationEmailTests(database), IClassFixture<SqliteDatabase>;

public sealed class InvitationEmailsOnPostgreSql(PostgreSqlDatabase database)
    : InvitationEmailTests(database), IClassFixture<PostgreSqlDatabase>;
