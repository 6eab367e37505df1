using Interview.Data.Accounts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Members;
using Interview.Data.Preferences;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Shortcuts;
using Interview.Practice.Planning;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Accounts;

public abstract class UserTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    private UserActions Actions => database.Services.GetRequiredService<UserActions>();

    private UserDirectory Users => database.Services.GetRequiredService<UserDirectory>();

    [Fact]
    public async Task Accounts_are_found_by_a_part_of_the_address_and_the_last_seen_comes_first()
    {
        var domain = $"@{Guid.NewGuid():n}.example";
        var (never, early, late) = (await Add($"n{domain}"), await Add($"e{domain}"), await Add($"l{domain}"));
        var signIn = await database.SignIn(late);
        await TestTeam.SignsIn(database, early, email: null);
        database.Clock.Advance(TimeSpan.FromHours(2));
        await database.SignIns.IsValid(late, signIn, Cancel);
        await database.SignIns.End(late, signIn, Cancel);
        var search = new UserSearch { Words = domain.ToUpperInvariant() };

        var found = await Users.Search(search, 0, 10, Cancel);

        Assert.Equal([late, early, never], found.Select(user => user.Account.Id));
        Assert.Equal(database.Clock.Now, found[0].SeenAt);
        Assert.Equal(["Company"], found[1].Providers);
        Assert.Equal([never, early, late], await Find(search with { IsIdleFirst = true }));
        Assert.Empty(await Find(new UserSearch { Words = "%_\0" }));
        Assert.Equal(new AccountRefusal.EmailTaken(), await Actions.Add($"N{domain}", by: null, Cancel));
    }

    [Fact]
    public async Task Operators_and_blocked_accounts_can_be_listed_alone()
    {
        var domain = $"@{Guid.NewGuid():n}.example";
        var (named, made, blocked) = (await Add($"n{domain}"), await Add($"m{domain}"), await Add($"b{domain}"));
        await Actions.Perform(UserAction.MakeOperator, made, named, Cancel);
        await Actions.Perform(UserAction.Block, blocked, named, Cancel);

        var operators = await Find(new() { Words = domain, Operators = [$"n{domain}"] });

        Assert.Equal(new[] { named, made }.Order(), operators.Order());
        Assert.Equal([blocked], await Find(new() { Words = domain, IsBlocked = true }));
    }

    [Fact]
    public async Task A_block_ends_sign_ins_emails_and_the_calendar_and_an_earlier_read_does_not_undo_it()
    {
        var user = await Add($"{Guid.NewGuid():n}@example.org");
        var before = await database.SignIn(user);
        await database.Settings.Save(user, new LearnerSettings { EmailsReviews = true }, Cancel);
        await database.Plans.Follow(
            user, "plan", new StudyDates(new DateOnly(2026, 3, 1), Weekdays.All), null, "UTC", Cancel);

        var stale = await database.Change(user, async (accounts, account) =>
        {
            await Actions.Perform(UserAction.Block, user, by: null, Cancel);
            return await accounts.UpdateAsync(account);
        });

        Assert.False(stale.Succeeded);
        Assert.False(await database.SignIns.IsValid(user, await database.SignIn(user), Cancel));
        Assert.DoesNotContain(await database.Reminders.ListRecipients(Cancel), reminder => reminder.User == user);
        Assert.Null(await database.Calendars.FindOwner((await database.Calendars.FindKey(user, Cancel))!, Cancel));
        await Actions.Perform(UserAction.Unblock, user, by: null, Cancel);
        Assert.False(await database.SignIns.IsValid(user, before, Cancel));
        Assert.True(await database.SignIns.IsValid(user, await database.SignIn(user), Cancel));
    }

    [Fact]
    public async Task Keys_and_invitations_of_a_blocked_owner_stop_until_another_owner_keeps_the_keys()
    {
        var (team, key) = await TeamWithKey();
        var invitation = await database.TeamStore.Invite(team.Owner, team.Id, TeamRole.Owner, Cancel);

        await Actions.Perform(UserAction.Block, team.Owner, by: null, Cancel);

        Assert.Null(await database.TeamStore.FindOffer(invitation!, Cancel));
        Assert.Null(await database.Keys.Find(key, Cancel));
        (await database.Services.GetRequiredService<OrphanedGrants>()
            .Keep(team.Curator, team.Id, team.Owner, Cancel)).Succeeded();
        Assert.NotNull(await database.Keys.Find(key, Cancel));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task Deleting_an_account_leaves_its_log_and_revives_no_key(bool isBlocked)
    {
        var (team, key) = await TeamWithKey();
        await Actions.Perform(isBlocked ? UserAction.Block : UserAction.SignOut, team.Owner, by: null, Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));

        await Actions.Perform(UserAction.Delete, team.Owner, team.Viewer, Cancel);

        Assert.Null(await Users.Find(team.Owner, Cancel));
        Assert.Equal(isBlocked, await database.Keys.Find(key, Cancel) is null);
        Assert.Equal(
            new UserActionEntry(UserAction.Delete, database.Clock.Now, team.Viewer, $"{team.Viewer:n}@example.org"),
            (await Users.ListAuditEntries(team.Owner, Cancel))[0]);
    }

    [Theory, InlineData(UserAction.Block), InlineData(UserAction.Delete), InlineData(UserAction.RemoveOperator)]
    public async Task Operators_do_not_lock_themselves_out(UserAction action)
    {
        var user = await TestTeam.Account(database);

        Assert.Equal(new AccountRefusal.SelfLockout(), await Actions.Perform(action, user, user, Cancel));
        Assert.Empty(await Users.ListAuditEntries(user, Cancel));
    }

    private async Task<(TestTeam Team, string Key)> TeamWithKey()
    {
        var team = await TestTeam.Create(database);
        await database.TeamStore.ChangeRole(team.Owner, team.Id, team.Curator, TeamRole.Owner, Cancel);
        return (team, (await database.Keys.Create(
            team.Owner, team.Id, "Tracker", ApiScopes.ReadResults, Cancel)).Succeeded());
    }

    private async Task<Guid> Add(string email) => (await Actions.Add(email, by: null, Cancel)).Succeeded();

    private async Task<List<Guid>> Find(UserSearch search) =>
        [.. (await Users.Search(search, 0, 10, Cancel)).Select(user => user.Account.Id)];
}

public sealed class UsersOnSqlite(SqliteDatabase database) : UserTests(database), IClassFixture<SqliteDatabase>;

public sealed class UsersOnPostgreSql(PostgreSqlDatabase database)
    : UserTests(database), IClassFixture<PostgreSqlDatabase>;
