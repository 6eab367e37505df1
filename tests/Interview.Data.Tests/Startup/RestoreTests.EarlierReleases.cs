using Interview.Data.Tests.Formats;
using Interview.Data.Tests.Mocks;
using Interview.Data.Tests.Teams;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Tests.Startup;

public abstract partial class RestoreTests
{
    [Fact]
    public async Task A_backup_without_the_deletion_log_gets_the_deletions_and_a_warning()
    {
        var round = await Round.Alone(database);
        var backup = await BackUpAs("Format5");
        await database.Mocks.Delete(round.Candidate, round.Id, Cancel);

        var result = await Restore(backup);

        Assert.Null(await database.Mocks.Find(round.Candidate, round.Id, Cancel));
        Assert.Contains("can't keep the deletion log", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task What_a_release_without_the_deletion_log_deleted_stays_deleted()
    {
        var team = await TestTeam.Create(database);
        await TeamThings.Create(team);
        var user = await TestTeam.Account(database);
        var backup = await BackUpAs("Format5");
        await RevokeEverything(team);
        await database.Data.Delete(user, Cancel);
        var expected = await DescribeAccess();
        await using (var db = database.Context())
        {
            await Downgrade.To(db, "Format5");
        }

        var result = await Restore(backup);

        Assert.Empty(result.Warnings);
        Assert.Equal(expected, await DescribeAccess());
        Assert.False(await database.Visitors.Exists(user, Cancel));
    }

    [Fact]
    public async Task The_deletion_log_names_nothing_that_a_deleted_user_worked_on()
    {
        var account = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Cancel);
        await database.Kept.SaveNote(visitor, Item, "", Cancel);
        await database.SignIns.Begin(account, visitor, replaced: null, "Firefox", Cancel);
        await database.Kept.SaveNote(account, Item, "", Cancel);

        await database.Data.Delete(account, Cancel);

        await using var db = database.Context();
        Assert.True(await db.Deletions.SingleAsync(Cancel) is { Item: null } entry && entry.Subject == account);
    }
}
