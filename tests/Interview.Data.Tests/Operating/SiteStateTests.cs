using Interview.Data.Emails;
using Interview.Data.Operating;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Operating;

public abstract class SiteStateTests(Database database)
{
    protected SiteStates States => database.Services.GetRequiredService<SiteStates>();

    protected HandClock Clock => database.Clock;

    private Announcements Announcements => database.Services.GetRequiredService<Announcements>();

    [Fact]
    public async Task A_node_is_listed_until_it_leaves_or_another_takes_its_name()
    {
        var (first, second, again) = (Guid.NewGuid(), Guid.NewGuid(), Guid.NewGuid());
        await States.Report(first, "node-1", "old", Learner.Cancel);
        await States.Report(first, "node-1", "new", Learner.Cancel);
        await States.Report(second, "node-2", "", Learner.Cancel);
        Assert.Equal([(first, "new"), (second, "")], (await Read()).Nodes.Select(node => (node.Id, node.Figures)));

        await using var db = database.Context();
        var earlier = (await db.Nodes.FirstAsync(Learner.Cancel)).SeenAt.AddMinutes(-5);
        await db.Nodes.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.SeenAt, earlier), Learner.Cancel);
        await States.Report(again, "node-1", "", Learner.Cancel);
        var nodes = (await Read()).Nodes;
        Assert.Equal([again, second], nodes.Select(node => node.Id));
        Assert.True(nodes[1].Age >= TimeSpan.FromMinutes(5));

        await States.Leave(second, Learner.Cancel);
        Assert.Equal(again, Assert.Single((await Read()).Nodes).Id);
    }

    [Fact]
    public async Task There_is_one_announcement_until_it_is_removed()
    {
        var end = new DateTimeOffset(Clock.Now.Date.AddDays(2), TimeSpan.FromHours(2));

        Assert.Null(await Announcements.Set(new("First", end), Learner.Cancel));
        Assert.Null(await Announcements.Set(new(" Down\0at six\n", end), Learner.Cancel));
        Assert.NotNull(await Announcements.Set(new(" ", end), Learner.Cancel));
        Assert.NotNull(await Announcements.Set(new(new string('x', 301), end), Learner.Cancel));
        Assert.NotNull(await Announcements.Set(new("Over", Clock.Now.AddSeconds(-1)), Learner.Cancel));
        Assert.NotNull(await Announcements.Set(new("Forever", end.AddDays(90)), Learner.Cancel));

        Assert.Equal(new Announcement("Down at six", end), (await Read()).Announcement);
        await Announcements.Remove(Learner.Cancel);
        Assert.Null((await Read()).Announcement);
    }

    [Fact]
    public async Task An_email_counts_as_delayed_once_a_try_has_failed()
    {
        await database.Emails.Add(new Email("a@example.org", "Hi", "Hi"), null, TimeSpan.FromDays(1), Learner.Cancel);
        var due = await database.Emails.Take(Learner.Cancel);
        Assert.Equal(0, (await Read()).DelayedEmails);

        await database.Emails.RecordOutcome(due!, EmailState.Delayed, Learner.Cancel);

        Assert.Equal(1, (await Read()).DelayedEmails);
    }

    [Fact]
    public async Task Only_the_sign_ins_of_operators_are_remembered()
    {
        var made = await SignedIn("MADE", isOperator: true);
        var named = await SignedIn("NAMED");
        await SignedIn("OTHER");
        await SignedIn("UNCONFIRMED", isConfirmed: false);
        await SignedIn("BLOCKED", isOperator: true, blockedAt: Clock.Now);

        var found = await States.ListOperatorSignIns(["NAMED", "UNCONFIRMED", "BLOCKED"], Learner.Cancel);

        Assert.Equal(new[] { made, named }.Order(), found.Order());
    }

    protected Task<SiteState> Read() => States.Read(Learner.Cancel);

    private async Task<Guid> SignedIn(
        string email, bool isOperator = false, bool isConfirmed = true, DateTimeOffset? blockedAt = null)
    {
        var account = await TestTeam.Account(database);
        var signIn = await database.SignIn(account);
        await using var db = database.Context();
        await db.Accounts.Where(row => row.Id == account).ExecuteUpdateAsync(
            rows => rows.SetProperty(row => row.NormalizedEmail, email).SetProperty(row => row.BlockedAt, blockedAt)
                .SetProperty(row => row.IsOperator, isOperator).SetProperty(row => row.EmailConfirmed, isConfirmed),
            Learner.Cancel);
        return signIn;
    }
}

public sealed class SiteStateOnSqlite(SqliteDatabase database)
    : SiteStateTests(database), IClassFixture<SqliteDatabase>;

public sealed class SiteStateOnPostgreSql(PostgreSqlDatabase database)
    : SiteStateTests(database), IClassFixture<PostgreSqlDatabase>
{
    [Theory]
    [InlineData(2)]
    [InlineData(-2)]
    public async Task A_clock_is_compared_with_that_of_the_server(int hours)
    {
        Clock.Advance(DateTimeOffset.UtcNow.AddHours(hours) - Clock.Now);

        Assert.Equal(hours, Math.Round((await Read()).ClockAhead.TotalHours));
    }
}
