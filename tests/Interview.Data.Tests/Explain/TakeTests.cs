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
        var id = await Start(user, option: 0);

        Assert.Null(await Start(user, option: 1));

        Assert.Equal("Too few.", (await Load(user, id)).Decision!.Reply!.Plain);
    }

    [Fact]
    public async Task A_second_tab_cannot_replace_the_answer_to_the_pushback()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        var take = await Load(user, await Start(user));
        await Takes.TrySave(user, take, take.Answer("First."), SampleTake.Day);

        Assert.Null(await Takes.TrySave(user, take, take.Answer("Second."), SampleTake.Day));

        Assert.Equal("First.", (await Load(user, take.Id)).Words);
    }

    [Fact]
    public async Task A_take_has_the_day_and_the_verdict_of_its_decision()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        var take = await Load(user, await Start(user));

        await Takes.TrySave(user, take, take.Answer("Two."), SampleTake.Day.AddDays(2));

        var past = Assert.Single(await Takes.ListForUser(user, Learner.Cancel));
        Assert.Equal((SampleTake.Day, true, null), (past.Day, past.Held, past.Said));
    }

    [Fact]
    public async Task Signing_in_keeps_both_decisions_on_a_situation_and_counts_the_first()
    {
        var account = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await Start(account, option: 0);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await Start(visitor, option: 1);

        await database.SignIn(account, visitor);

        var takes = await Takes.ListForUser(account, Learner.Cancel);
        Assert.Equal([false, true], takes.Select(take => take.Held));
        Assert.Equal([true, false], takes.Select(take => take.Counts));
    }

    private Task<Guid?> Start(Guid user, int option = 1) =>
        Takes.TrySave(user, SampleTake.New, SampleTake.New.Commit(option), SampleTake.Day);

    private async Task<Take> Load(Guid user, Guid? id) => (await Takes.Find(user, id!.Value, Learner.Cancel))!;
}

public sealed class TakesOnSqlite(SqliteDatabase database) : TakeTests(database), IClassFixture<SqliteDatabase>;

public sealed class TakesOnPostgreSql(PostgreSqlDatabase database)
    : TakeTests(database), IClassFixture<PostgreSqlDatabase>;
