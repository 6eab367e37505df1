using System.Text.Json;
using Interview.Data.Accounts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Data.Operating;
using Interview.Data.Startup;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Mocks;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Interview.Data.Tests.Startup;

/// <summary>A restore ends all sessions, and keeps what was blocked, deleted, or revoked after the backup.</summary>
public abstract partial class RestoreTests(Database database) : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("interview-");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private UserActions Actions => database.Services.GetRequiredService<UserActions>();

    private UserDirectory Users => database.Services.GetRequiredService<UserDirectory>();

    public ValueTask InitializeAsync() => database.InitializeAsync();

    public async ValueTask DisposeAsync()
    {
        await database.DisposeAsync();
        _folder.Delete(recursive: true);
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task A_revision_that_a_restore_undid_is_not_used_again()
    {
        var user = await database.Visitors.Create(Cancel);
        var backup = await BackUp();
        await database.Kept.Bookmark(user, "guide/a", isBookmarked: true, Cancel);
        var undone = (await database.States.Get(user)).Revision;

        await Restore(backup);
        Assert.NotEqual(undone, (await database.States.Get(user)).Revision);

        await database.Kept.Bookmark(user, "guide/b", isBookmarked: true, Cancel);
        Assert.NotEqual(undone, (await database.States.Get(user)).Revision);
    }

    [Fact]
    public async Task Only_its_owner_can_read_a_backup()
    {
        if (OperatingSystem.IsWindows())
        {
            Assert.Skip("Windows has no file modes.");
            return;
        }

        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(await BackUp()));
    }

    [Fact]
    public async Task All_sessions_end_and_operators_see_the_restore()
    {
        var user = await TestTeam.Account(database);
        var signIn = await database.SignIn(user);

        await Restore(await BackUp());

        Assert.False(await database.SignIns.IsValid(user, signIn, Cancel));
        Assert.NotNull((await database.Services.GetRequiredService<SiteStates>().Read(Cancel)).LastRestore);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Blocks_and_deletions_stay_with_their_receipts_even_after_a_second_restore()
    {
        var blocked = await TestTeam.Account(database);
        var deleted = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Cancel);
        var backup = await BackUp();
        await Actions.Perform(UserAction.Block, blocked, by: null, Cancel);
        await Actions.Perform(UserAction.Delete, deleted, by: null, Cancel);
        await database.Data.Delete(visitor, Cancel);

        await Restore(backup);
        var result = await Restore(backup);

        Assert.NotNull((await Users.Find(blocked, Cancel))!.Account.BlockedAt);
        Assert.Equal(1, result.Data.Learners);
        Assert.Equal(UserAction.Delete, Assert.Single(await Users.ListAuditEntries(deleted, Cancel)).Action);
        Assert.Empty(result.Warnings);
    }

    [Fact]
    public async Task Everything_that_a_team_revoked_stays_revoked()
    {
        var team = await TestTeam.Create(database);
        await TeamThings.Create(team);
        var backup = await BackUp();
        await RevokeEverything(team);
        var expected = await DescribeAccess();

        var result = await Restore(backup);

        Assert.Empty(result.Warnings);
        Assert.Equal(expected, await DescribeAccess());
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Replaced_sign_in_methods_and_withdrawn_links_do_not_work_again()
    {
        var round = await Round.Alone(database);
        var user = round.Candidate;
        await round.Clock(MockEventKind.Started, MockEventKind.Ended);
        await database.Register(user);
        var link = (await database.MockShareLinks.Share(user, round.Id, Cancel)).Succeeded();
        var passkey = new UserPasskeyInfo([7], [1], database.Clock.Now, 0, [], true, true, true, [2], [3]);
        await database.Change(user, (users, account) => users.AddOrUpdatePasskeyAsync(account, passkey));
        await database.Change(user, (users, account) => users.AddLoginAsync(account, new("GitHub", "1", null)));
        var backup = await BackUp();
        await database.MockShareLinks.Revoke(user, round.Id, Cancel);
        await database.Change(user, (users, account) => users.RemovePasskeyAsync(account, [7]));
        await database.Change(user, (users, account) => users.RemoveLoginAsync(account, "GitHub", "1"));
        await database.Change(user, (users, account) => users.RemovePasswordAsync(account));
        await database.Change(user, (users, account) => users.SetEmailAsync(account, "new@example.org"));

        var result = await Restore(backup);

        Assert.Empty(result.Warnings);
        Assert.True(await Users.Find(user, Cancel)
            is { Passkeys: 0, Providers: [], Account: { PasswordHash: null, Email: "new@example.org" } });
        Assert.Null(await database.MockShareLinks.FindShared(Assert.IsType<string>(link), Cancel));
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task Rows_that_the_old_database_merely_lacks_come_back()
    {
        var empty = await BackUp();
        await TeamThings.Create(await TestTeam.Create(database));
        var expected = await DescribeAccess();
        var full = await BackUp();
        await Restore(empty);

        await Restore(full);

        Assert.Equal(expected, await DescribeAccess());
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task A_team_is_kept_with_a_warning_if_its_new_owner_is_not_in_the_backup()
    {
        var founder = await TestTeam.Account(database);
        var team = (await database.TeamStore.Create(founder, "Payments", Cancel)).Succeeded();
        var backup = await BackUp();
        var invitation = await database.TeamStore.Invite(founder, team, TeamRole.Owner, Cancel);
        await database.TeamStore.Join(await TestTeam.Account(database), invitation!, Cancel);
        await database.Data.Delete(founder, Cancel);

        var result = await Restore(backup);

        Assert.NotNull(await database.TeamStore.Find(founder, team, Cancel));
        Assert.Contains(
            $"Couldn't reapply the deletion of user {founder}", result.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_deletion_is_reapplied_to_a_backup_of_the_last_release()
    {
        var user = await TestTeam.Account(database);
        var backup = await BackUpAs("Format9");
        await database.Data.Delete(user, Cancel);

        var result = await Restore(backup);

        Assert.Empty(result.Warnings);
        Assert.Equal(0, result.Data.Learners);
    }

    [Fact]
    public async Task A_damaged_database_is_restored_with_a_warning()
    {
        await TestTeam.Account(database);
        var backup = await BackUp();
        await using (var db = database.Context())
        {
            await db.Database.ExecuteSqlRawAsync("DROP TABLE user_acts", Cancel);
        }

        var result = await Restore(backup);

        Assert.Equal(1, result.Data.Learners);
        Assert.Collection(
            result.Warnings,
            warning => Assert.Contains("blocked users", warning, StringComparison.Ordinal),
            warning => Assert.Contains("deleted users", warning, StringComparison.Ordinal));
    }

    /// <summary>Closes the pooled connections that a stopped app would no longer have.</summary>
    protected abstract Task CloseConnections(DatabaseOptions options);

    protected abstract Task DeleteDatabase(DatabaseOptions options);

    private async Task RevokeEverything(TestTeam team)
    {
        await using var db = database.Context();
        var owner = team.Owner;
        var teams = database.TeamStore;
        var candidates = await db.Candidates.OrderBy(row => row.Number).ToListAsync(Cancel);
        Result<Done>[] outcomes =
        [
            await database.Keys.Withdraw(owner, team.Id, (await db.ApiKeys.SingleAsync(Cancel)).Id, Cancel),
            await database.Webhooks.Remove(owner, team.Id, (await db.Webhooks.SingleAsync(Cancel)).Id, Cancel),
            await database.JoinRules.Remove(owner, team.Id, (await db.JoinRules.SingleAsync(Cancel)).Id, Cancel),
            await database.Services.GetRequiredService<ReportLinks>()
                .Withdraw(owner, team.Id, (await db.ReportLinks.SingleAsync(Cancel)).Id, Cancel),
            await database.CandidateData.Delete(owner, team.Id, candidates[0].Id, Cancel),
            await database.Candidates.Withdraw(owner, team.Id, candidates[1].Id, Cancel),
            await teams.Withdraw(owner, team.Id, (await db.MemberInvitations.SingleAsync(Cancel)).Id, Cancel),
            await teams.ChangeRole(owner, team.Id, team.Reviewer, TeamRole.Viewer, Cancel),
            await teams.ChangeRole(owner, team.Id, team.Curator, TeamRole.Owner, Cancel),
            await teams.Remove(team.Curator, team.Id, owner, Cancel),
        ];
        Assert.All(outcomes, outcome => outcome.Succeeded());
    }

    private async Task<string> DescribeAccess()
    {
        await using var db = database.Context();
        return JsonSerializer.Serialize(new
        {
            Keys = await db.ApiKeys.ToListAsync(Cancel),
            Webhooks = await db.Webhooks.CountAsync(Cancel),
            JoinRules = await db.JoinRules.CountAsync(Cancel),
            ReportLinks = await db.ReportLinks.CountAsync(Cancel),
            Invitations = await db.MemberInvitations.CountAsync(Cancel),
            Members = await db.Members.OrderBy(row => row.UserId).ToListAsync(Cancel),
            Candidates = await db.Candidates.OrderBy(row => row.Id).Select(row => row.KeyHash).ToListAsync(Cancel),
        });
    }

    /// <summary>Takes a backup as an earlier release would have, and then upgrades the database again.</summary>
    private async Task<string> BackUpAs(string migration)
    {
        await using var db = database.Context();
        await Downgrade.To(db, migration);
        var backup = await BackUp();
        await db.Database.MigrateAsync(Cancel);
        return backup;
    }

    private async Task<string> BackUp() => await DatabaseBackup.Write(
        await database.Options(), Path.Combine(_folder.FullName, Path.GetRandomFileName()), Cancel);

    /// <summary>Stops the app, restores the backup, and starts the app again.</summary>
    private async Task<RestoreResult> Restore(string backup)
    {
        var result = await DatabaseBackup.Restore(await Stop(), backup, Cancel);
        await database.InitializeAsync();
        return result;
    }

    private async Task<DatabaseOptions> Stop()
    {
        var options = await database.Options();
        await database.Services.DisposeAsync();
        await CloseConnections(options);
        return options;
    }
}

public sealed class RestoreOnSqlite() : RestoreTests(new SqliteDatabase())
{
    protected override Task CloseConnections(DatabaseOptions options)
    {
        SqlitePool.Clear(options.DescribeLocation());
        return Task.CompletedTask;
    }

    protected override Task DeleteDatabase(DatabaseOptions options)
    {
        File.Delete(options.DescribeLocation());
        return Task.CompletedTask;
    }
}

public sealed class RestoreOnPostgreSql(OwnServer server) : RestoreTests(new PostgreSqlDatabase(server))
{
    protected override async Task CloseConnections(DatabaseOptions options)
    {
        await using var pooled = new NpgsqlConnection(PostgreSqlServer.Of(options.ConnectionString).ConnectionString);
        NpgsqlConnection.ClearPool(pooled);
        var settings = new NpgsqlConnectionStringBuilder(options.ConnectionString);
        await using var source = NpgsqlDataSource.Create($"{options.ConnectionString};Database=postgres");
        await using var command =
            source.CreateCommand("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = $1");
        command.Parameters.AddWithValue(settings.Database!);
        await command.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
    }

    protected override async Task DeleteDatabase(DatabaseOptions options)
    {
        await using var source = NpgsqlDataSource.Create(options.ConnectionString);
        await using var command = source.CreateCommand("DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        await command.ExecuteNonQueryAsync(TestContext.Current.CancellationToken);
    }
}
