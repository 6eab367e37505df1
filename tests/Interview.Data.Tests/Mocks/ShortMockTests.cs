using System.Collections.Immutable;
using Interview.Data.Mocks;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Explain;
using Interview.Data.Tests.Hiring;
using Interview.Data.Upgrades;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Mocks;

public abstract class ShortMockTests(Database database)
{
    private const string Topic = "a/b";

    private ShortMocks Interviews => database.Services.GetRequiredService<ShortMocks>();

    [Fact]
    public async Task After_signing_in_an_unfinished_interview_comes_last()
    {
        var account = await TestTeam.Account(database);
        var visitor = await database.Visitors.Create(Learner.Cancel);
        await database.AddShortMock(account, "Unfinished", isFinished: false);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await database.AddShortMock(visitor, "Finished");

        await database.SignIn(account, visitor);

        Assert.Equal([(0, "Finished"), (1, "Unfinished")], await ListNumbered(account));
    }

    [Fact]
    public async Task An_upgrade_adds_an_interview_that_was_stored_as_a_draft_once()
    {
        var user = await database.Visitors.Create(Learner.Cancel);
        await database.AddShortMock(user, "In the table");
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        const string Json = $$"""{"Topic":"{{Topic}}","Number":0,"Answers":[{"Step":"Opening","Text":"A draft"}]}""";
        await database.Drafts.Write(user, $"interview:{Topic}:0", new(Json, 0), Learner.Cancel);
        await database.Drafts.Write(user, "interview:form", new("""{"note":["A form"]}""", 0), Learner.Cancel);

        await database.RunUpgradeStep<Step02ShortMockDrafts>();
        await database.RunUpgradeStep<Step02ShortMockDrafts>();

        Assert.Equal([(0, "In the table"), (1, "A draft")], await ListNumbered(user));
        Assert.NotEmpty((await database.Drafts.Find(user, "interview:form", Learner.Cancel)).Text);
    }

    private Task<ImmutableArray<ShortMock>> List(Guid user) => Interviews.ListForUser(user, Learner.Cancel);

    private async Task<IEnumerable<(int, string)>> ListNumbered(Guid user) =>
        (await List(user)).Select(interview => (interview.Number, interview.Answers[0].Text));
}

public sealed class ShortMocksOnSqlite(SqliteDatabase database)
    : ShortMockTests(database), IClassFixture<SqliteDatabase>;

public sealed class ShortMocksOnPostgreSql(PostgreSqlDatabase database)
    : ShortMockTests(database), IClassFixture<PostgreSqlDatabase>;
