using Interview.Data.Accounts;
using Interview.Data.Tests.Databases;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Accounts;

public abstract class UsedCodeTests(Database database)
{
    private UsedCodes Codes => database.Services.GetRequiredService<UsedCodes>();

    [Fact]
    public async Task A_code_works_once_on_all_servers_together()
    {
        var (owner, other) = (await Account(), await Account());
        await using var second = await database.Start();

        Assert.Equal(new Done(), await Codes.Use(owner, "123456", Learner.Cancel));
        Assert.Equal(
            new AccountRefusal.CodeAlreadyUsed(),
            await second.GetRequiredService<UsedCodes>().Use(owner, "123456", Learner.Cancel));
        Assert.Equal(new Done(), await Codes.Use(owner, "654321", Learner.Cancel));
        Assert.Equal(new Done(), await Codes.Use(other, "123456", Learner.Cancel));
    }

    [Fact]
    public async Task Of_ten_sign_ins_at_the_same_moment_one_has_the_code()
    {
        var owner = await Account();

        var first = await Task.WhenAll(
            Enumerable.Range(0, 10).Select(_ => Codes.Use(owner, "123456", Learner.Cancel)));

        Assert.Single(first, result => result is Done);
    }

    [Fact]
    public async Task The_same_number_is_the_same_code_and_other_texts_are_none()
    {
        var owner = await Account();

        Assert.Equal(new Done(), await Codes.Use(owner, "012345", Learner.Cancel));
        Assert.Equal(new AccountRefusal.CodeAlreadyUsed(), await Codes.Use(owner, "12345", Learner.Cancel));
        Assert.Equal(new AccountRefusal.InvalidCode(), await Codes.Use(owner, "+12346", Learner.Cancel));
        Assert.Equal(new AccountRefusal.InvalidCode(), await Codes.Use(owner, "", Learner.Cancel));
    }

    [Fact]
    public async Task Once_it_is_no_longer_valid_an_app_may_show_the_same_code_again()
    {
        var owner = await Account();
        Assert.Equal(new Done(), await Codes.Use(owner, "123456", Learner.Cancel));

        database.Clock.Advance(TimeSpan.FromMinutes(4));
        Assert.Equal(new AccountRefusal.CodeAlreadyUsed(), await Codes.Use(owner, "123456", Learner.Cancel));
        database.Clock.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(new Done(), await Codes.Use(owner, "123456", Learner.Cancel));
    }

    private async Task<Guid> Account()
    {
        var learner = await database.Visitors.Create(Learner.Cancel);
        Assert.True((await database.Register(learner)).Succeeded);
        return learner;
    }
}

public sealed class UsedCodesOnSqlite(SqliteDatabase database)
    : UsedCodeTests(database), IClassFixture<SqliteDatabase>;

public sealed class UsedCodesOnPostgreSql(PostgreSqlDatabase database)
    : UsedCodeTests(database), IClassFixture<PostgreSqlDatabase>;
