using Interview.Data.Tests.Databases;

namespace Interview.Data.Tests.Accounts;

public abstract class SignInTests(Database database)
{
    [Fact]
    public async Task A_sign_in_holds_until_it_is_ended()
    {
        var owner = await Owner();
        var here = await database.SignIn(owner);
        var there = await database.SignIn(owner, browser: "Chrome on Android");

        await database.SignIns.End(owner, there, Learner.Cancel);

        Assert.True(await Holds(owner, here));
        Assert.False(await Holds(owner, there));
        Assert.Equal(
            "Firefox on Linux", Assert.Single(await database.SignIns.ListForAccount(owner, Learner.Cancel)).Browser);
    }

    [Fact]
    public async Task A_new_password_ends_every_sign_in()
    {
        var owner = await Owner();
        var before = await database.SignIn(owner);

        await database.Change(owner, async (accounts, account) =>
        {
            await accounts.RemovePasswordAsync(account);
            return await accounts.AddPasswordAsync(account, "another Password 2");
        });

        Assert.False(await Holds(owner, before));
        Assert.Empty(await database.SignIns.ListForAccount(owner, Learner.Cancel));
        Assert.True(await Holds(owner, await database.SignIn(owner)));
    }

    [Fact]
    public async Task Nobody_ends_the_sign_in_of_another()
    {
        var owner = await Owner();
        var signIn = await database.SignIn(owner);

        await database.SignIns.End(await Owner(), signIn, Learner.Cancel);

        Assert.True(await Holds(owner, signIn));
        Assert.False(await Holds(await Owner(), signIn));
    }

    [Fact]
    public async Task A_visitors_cookie_opens_no_account_that_the_visitor_became()
    {
        var visitor = await database.Visitors.Create(Learner.Cancel);
        Assert.True(await Holds(visitor, null));

        await database.Register(visitor);

        Assert.False(await Holds(visitor, null));
    }

    [Fact]
    public async Task When_a_browser_was_last_seen_is_known_to_the_hour()
    {
        var owner = await Owner();
        var signIn = await database.SignIn(owner);
        var began = database.Clock.Now;

        database.Clock.Advance(TimeSpan.FromMinutes(59));
        await Holds(owner, signIn);
        var soon = Assert.Single(await database.SignIns.ListForAccount(owner, Learner.Cancel));
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await Holds(owner, signIn);
        var later = Assert.Single(await database.SignIns.ListForAccount(owner, Learner.Cancel));

        Assert.Equal([began, began.AddHours(1)], [soon.SeenAt, later.SeenAt]);
    }

    [Fact]
    public async Task A_sign_in_ends_after_90_days_however_often_it_is_used()
    {
        var owner = await Owner();
        var signIn = await database.SignIn(owner, browser: "Chrome on Android");

        database.Clock.Advance(TimeSpan.FromDays(89));
        Assert.True(await Holds(owner, signIn));
        database.Clock.Advance(TimeSpan.FromDays(1));

        Assert.False(await Holds(owner, signIn));
        Assert.Empty(await database.SignIns.ListForAccount(owner, Learner.Cancel));
        Assert.True(await Holds(owner, await database.SignIn(owner)));
    }

    private Task<bool> Holds(Guid user, Guid? signIn) => database.SignIns.IsValid(user, signIn, Learner.Cancel);

    private async Task<Guid> Owner()
    {
        var learner = await database.Visitors.Create(Learner.Cancel);
        Assert.True((await database.Register(learner)).Succeeded);
        return learner;
    }
}

public sealed class SignInsOnSqlite(SqliteDatabase database) : SignInTests(database), IClassFixture<SqliteDatabase>;

public sealed class SignInsOnPostgreSql(PostgreSqlDatabase database)
    : SignInTests(database), IClassFixture<PostgreSqlDatabase>;
