using Interview.Data.Hiring.Members;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Hiring.Members;

/// <summary>Which teams get the reserved questions. Each test has a new database.</summary>
public sealed class ReservedQuestionPolicyTests : IAsyncLifetime
{
    private readonly SqliteDatabase _database = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => _database.InitializeAsync();

    public ValueTask DisposeAsync() => _database.DisposeAsync();

    [Fact]
    public async Task A_team_that_was_created_with_them_keeps_them_without_a_setting()
    {
        var owner = await TestTeam.Account(_database);

        var team = await _database.TeamStore.CreateWithReservedQuestions(owner, "Payments", Cancel);

        Assert.True((await _database.TeamStore.Find(owner, team.Succeeded(), Cancel))!.HasReservedQuestions);
    }

    [Fact]
    public async Task Even_the_first_team_gets_them_only_if_the_operator_allows_it_or_all()
    {
        var first = await TestTeam.Create(_database);
        await using var db = _database.Context();
        var team = await db.Teams.SingleAsync(Cancel);

        Assert.False(new ReservedQuestionPolicy(AllowsAll: false, [Guid.NewGuid()]).Allows(team));
        Assert.True(new ReservedQuestionPolicy(AllowsAll: false, [first.Id]).Allows(team));
        Assert.True(new ReservedQuestionPolicy(AllowsAll: true, []).Allows(team));
    }
}
