using Interview.Data.Hiring;
using Interview.Data.Model;
using Interview.Data.Operating;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Operating;

public abstract class OperatingDataTests(Database database)
{
    [Fact]
    public async Task An_operator_sees_what_there_is_and_what_happened_lately()
    {
        await Learner.StartPractice(database);
        database.Clock.Advance(TimeSpan.FromDays(2));
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "1");
        await learner.Finishes();
        await Learner.StartExam(database); // is over when the clock has moved on
        database.Clock.Advance(TimeSpan.FromHours(2));
        var practising = await Learner.StartPractice(database);
        await practising.Answers(0, "1");
        await practising.Answers(1, "0");
        await FailToDeliver();

        var figures = await database.Services.GetRequiredService<OperatingData>().Read(Learner.Cancel);

        Assert.Equal((4, Enum.GetValues<TeamRole>().Length), (figures.Visitors, figures.Accounts));
        Assert.Equal((2, 3), (figures.AnswersOfHour, figures.AnswersOfDay));
        Assert.Equal(1, figures.RunningSessions);
        Assert.Equal((1, 1), (figures.LateDeliveries, figures.LostDeliveries));
        Assert.InRange(figures.Bytes, 100_000, 100_000_000);
        await using var db = database.Context();
        var migrations = db.Database.GetMigrations().ToList();
        Assert.Equal((migrations.Count, migrations[^1]), (figures.Migrations, figures.LastMigration));
        var states = database.Services.GetRequiredService<SiteStates>();
        Assert.Equal(0, (await states.Read(Learner.Cancel)).LateWebhooks);
        database.Clock.Advance(TimeSpan.FromMinutes(5));
        Assert.Equal(1, (await states.Read(Learner.Cancel)).LateWebhooks);
    }

    /// <summary>Creates one delivery that's being retried and one that was abandoned.</summary>
    private async Task FailToDeliver()
    {
        var team = await TestTeam.Create(database);
        await database.Webhooks.Add(team.Owner, team.Id, "https://hooks.example.org/", Learner.Cancel);
        var now = database.Clock.Now;
        await using var db = database.Context();
        var webhook = await db.Webhooks.Select(row => row.Id).SingleAsync(Learner.Cancel);
        db.Deliveries.AddRange(new[] { now.AddMinutes(5), (DateTimeOffset?)null }.Select(dueAt => new DeliveryRow
        {
            Id = Guid.CreateVersion7(now),
            WebhookId = webhook,
            Event = "candidate.finished",
            Body = "{}",
            CreatedAt = now,
            DueAt = dueAt,
            Tries = 1,
        }));
        await db.SaveChangesAsync(Learner.Cancel);
    }
}

public sealed class OperatingDataOnSqlite(SqliteDatabase database)
    : OperatingDataTests(database), IClassFixture<SqliteDatabase>;

public sealed class OperatingDataOnPostgreSql(PostgreSqlDatabase database)
    : OperatingDataTests(database), IClassFixture<PostgreSqlDatabase>;
