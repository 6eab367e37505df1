using Interview.Data.Accounts;
using Interview.Data.Teams;
using Interview.Data.Teams.Members;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Teams.Members;

/// <summary>Which teams get the reserved questions. Each test has a new database.</summary>
public abstract class FirstTeamTests(Database database) : IAsyncLifetime
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => database.InitializeAsync();

    public async ValueTask DisposeAsync()
    {
        await database.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Only_the_first_creators_teams_get_them_even_if_someone_else_owns_the_first_team()
    {
        var first = await TestTeam.Create(database);
        await database.TeamStore.ChangeRole(first.Owner, first.Id, first.Curator, TeamRole.Owner, Cancel);
        await database.TeamStore.Remove(first.Curator, first.Id, first.Owner, Cancel);

        Assert.True((await database.TeamStore.Find(first.Curator, first.Id, Cancel))!.HasReservedQuestions);
        Assert.False(await NewTeamGetsThem(first.Curator));
        Assert.True(await NewTeamGetsThem(first.Owner));
    }

    [Fact]
    public async Task No_one_becomes_first_when_the_only_team_is_deleted()
    {
        var first = await TestTeam.Account(database);
        Assert.True(await NewTeamGetsThem(first));

        await database.Services.GetRequiredService<LearnerData>().Delete(first, Cancel);

        await using var db = database.Context();
        Assert.False(await db.Organizations.AnyAsync(Cancel));
        Assert.False(await NewTeamGetsThem(await TestTeam.Account(database)));
    }

    [Fact]
    public async Task The_first_creator_stays_first_after_merging_accounts()
    {
        var first = await TestTeam.Account(database);
        var kept = await TestTeam.Account(database);
        Assert.True(await NewTeamGetsThem(first));

        await database.Services.GetRequiredService<AccountMerges>()
            .Merge((kept, await database.SignIn(kept)), (first, await database.SignIn(first)), Cancel);

        Assert.True(await NewTeamGetsThem(kept));
    }

    [Fact]
    public async Task Only_one_of_several_concurrent_teams_is_first()
    {
        Guid[] users =
            [await TestTeam.Account(database), await TestTeam.Account(database), await TestTeam.Account(database)];

        var results = await Task.WhenAll(users.Select(NewTeamGetsThem));

        Assert.Single(results, getsThem => getsThem);
    }

    [Fact]
    public async Task The_operator_can_allow_one_team_or_all()
    {
        Assert.True(await NewTeamGetsThem(await TestTeam.Account(database)));
        var later = await TestTeam.Create(database);
        await using var db = database.Context();
        var team = await db.Organizations.SingleAsync(row => row.Id == later.Id, Cancel);

        Assert.False(new ReservedQuestionPolicy(AllowsAll: false, [Guid.NewGuid()]).Allows(team));
        Assert.True(new ReservedQuestionPolicy(AllowsAll: false, [later.Id]).Allows(team));
        Assert.True(new ReservedQuestionPolicy(AllowsAll: true, []).Allows(team));
    }

    private async Task<bool> NewTeamGetsThem(Guid user)
    {
        var team = (await database.TeamStore.Create(user, "Payments", Cancel)).Value;
        return (await database.TeamStore.Find(user, team, Cancel))!.HasReservedQuestions;
    }
}

public sealed class FirstTeamOnSqlite() : FirstTeamTests(new SqliteDatabase());

public sealed class FirstTeamOnPostgreSql(OwnServer server) : FirstTeamTests(new PostgreSqlDatabase(server));
