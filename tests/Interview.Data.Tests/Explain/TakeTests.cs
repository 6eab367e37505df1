using Interview.Data.Explain;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Mocks.Explain;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Explain;

public abstract class TakeTests(Database database)
{
    private Takes Takes => database.Services.GetRequiredService<Takes>();

    [Fact]
    public async Task Of_two_tabs_that_start_a_take_only_one_is_stored()
    {
        var user = await database.Visitors.Create(Learner.Cancel);

        var saved = await Task.WhenAll(Start(user), Start(user));

        Assert.Single(saved, id => id is not null);
        Assert.Single(await Takes.ListForUser(user, Learner.Cancel));
    }

    [Fact]
    public async Task A_second_tab_cannot_replace_the_first_decision()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        var take = await Load(user, await Start(user));
        await Takes.TrySave(user, take, take.Commit(0), SampleTake.Day);

        Assert.Null(await Takes.TrySave(user, take, take.Commit(1), SampleTake.Day));

        Assert.Equal("Too few.", (await Load(user, take.Id)).First.Shown!.Reply!.Plain);
    }

    [Fact]
    public async Task A_take_has_the_day_and_the_verdict_of_its_first_decision()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        var take = await Load(user, await Start(user));
        await Takes.TrySave(user, take, take.Commit(0), SampleTake.Day.AddDays(1));
        take = await Load(user, take.Id);

        await Takes.TrySave(user, take, take.Commit(1), SampleTake.Day.AddDays(2));

        var past = Assert.Single(await Takes.ListForUser(user, Learner.Cancel));
        Assert.Equal((SampleTake.Day.AddDays(1), false), (past.Day, past.Held));
    }

    [Theory, InlineData(0, false), InlineData(2, false), InlineData(3, true)]
    public async Task A_visitor_s_take_counts_after_signing_in_only_if_the_account_s_would_have(int days, bool counts)
    {
        var account = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        var failed = await Load(account, await Start(account));
        await Takes.TrySave(account, failed, failed.Commit(0), SampleTake.Day);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        var held = await Load(visitor, await Start(visitor));
        await Takes.TrySave(visitor, held, held.Commit(1), SampleTake.Day.AddDays(days));

        await database.SignIn(account, visitor);

        Assert.Equal([true, counts], (await Takes.ListForUser(account, Learner.Cancel)).Select(take => take.Counts));
    }

    private Task<Guid?> Start(Guid user) =>
        Takes.TrySave(user, SampleTake.New, SampleTake.New.Answer("Two."), SampleTake.Day);

    private async Task<Take> Load(Guid user, Guid? id) => (await Takes.Find(user, id!.Value, Learner.Cancel))!;
}

public sealed class TakesOnSqlite(SqliteDatabase database) : TakeTests(database), IClassFixture<SqliteDatabase>;

public sealed class TakesOnPostgreSql(PostgreSqlDatabase database)
    : TakeTests(database), IClassFixture<PostgreSqlDatabase>;
