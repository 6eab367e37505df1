using Interview.Data.Accounts;
using Interview.Data.Hiring;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Hiring;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Startup;

public abstract partial class RestoreTests
{
    [Fact]
    public async Task A_deletion_covers_a_chain_of_merged_accounts_and_visitors()
    {
        var visitor = await database.Visitors.Create(Cancel);
        var first = await TestTeam.Account(database);
        var second = await TestTeam.Account(database);
        var backup = await BackUp();
        var newest = await TestTeam.Account(database);
        await database.SignIns.Begin(first, visitor, replaced: null, "Firefox", Cancel);
        await Merge(first, into: second);
        await Merge(second, into: newest);
        await database.Data.Delete(newest, Cancel);

        RestoreResult[] results = [await Restore(backup), await Restore(backup)];

        Assert.All(results, result => Assert.Equal(0, result.Data.Learners));
        Assert.All(results, result => Assert.Empty(result.Warnings));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Blocks_and_lost_roles_cover_merged_accounts()
    {
        var team = await TestTeam.Create(database);
        var blocked = await TestTeam.Account(database);
        var demoted = await TestTeam.Account(database);
        await team.ConfirmsAddresses();
        await Actions.Perform(UserAction.MakeOperator, team.Curator, by: null, Cancel);
        var backup = await BackUp();
        await Merge(team.Reviewer, into: team.Viewer);
        await Merge(team.Viewer, into: blocked);
        await Merge(team.Curator, into: demoted);
        await Actions.Perform(UserAction.Block, blocked, by: null, Cancel);
        await Actions.Perform(UserAction.RemoveOperator, demoted, by: null, Cancel);
        await database.TeamStore.Remove(team.Owner, team.Id, blocked, Cancel);
        await database.TeamStore.ChangeRole(team.Owner, team.Id, demoted, TeamRole.Viewer, Cancel);

        var result = await Restore(backup);
        await Restore(backup);

        Assert.NotNull((await Users.Find(team.Reviewer, Cancel))!.Account.BlockedAt);
        Assert.Null(await database.TeamStore.Find(team.Reviewer, team.Id, Cancel));
        Assert.True(await Users.Find(team.Curator, Cancel) is { Account: { BlockedAt: null, IsOperator: false } });
        Assert.True(await database.TeamStore.Find(team.Curator, team.Id, Cancel)
            is { Role: TeamRole.Viewer, SeesAll: false });
        Assert.Contains($"merge of user {team.Curator} into {demoted}", result.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_merge_that_an_earlier_release_logged_gets_a_warning()
    {
        var kept = await TestTeam.Account(database);
        var other = await TestTeam.Account(database);
        var backup = await BackUp();
        await Merge(other, into: kept);
        await using (var db = database.Context())
        {
            await db.UserActions.Where(row => row.By == other).ExecuteDeleteAsync(Cancel);
        }

        var result = await Restore(backup);

        Assert.Contains($"merge into user {kept}", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    private async Task Merge(Guid account, Guid into) =>
        Assert.Equal(new Done(), await database.Services.GetRequiredService<AccountMerges>().Merge(
            (into, await database.SignIn(into)), (account, await database.SignIn(account)), Cancel));
}
