using System.Text.Json;
using Interview.Data.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Mocks;
using Interview.Mocks.Sessions;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Accounts;

public abstract class LearnerDataTests(Database database)
{
    private readonly FilledTables _tables = new(database);

    [Fact]
    public async Task Deleting_takes_everything_of_the_learner_and_nothing_of_others()
    {
        var owner = await _tables.CreateAccount();
        var other = await _tables.CreateAccount();

        await database.Data.Delete(owner.User, Learner.Cancel);

        Assert.All(
            await _tables.Export(owner.User), table => Assert.Equal((table.Key, 0), (table.Key, table.Value.Count)));
        Assert.All(await _tables.Export(other.User), table => Assert.True(table.Value.Count > 0, table.Key));
        await using var db = database.Context();
        Assert.False(await db.Users.AnyAsync(user => user.Id == owner.User, Learner.Cancel));
    }

    [Fact]
    public async Task A_learner_is_told_no_secret()
    {
        var owner = await _tables.CreateAccount();

        var told = JsonSerializer.Serialize(await _tables.Export(owner.User));

        await using var db = database.Context();
        var account = await db.Accounts.SingleAsync(row => row.Id == owner.User, Learner.Cancel);
        var tokens = await db.Set<IdentityUserToken<Guid>>()
            .Where(row => row.UserId == owner.User).Select(row => row.Value!).ToListAsync(Learner.Cancel);
        var calendar = await database.Calendars.FindKey(owner.User, Learner.Cancel);
        Assert.Contains(account.Email!, told, StringComparison.Ordinal);
        Assert.All(
            [account.PasswordHash!, account.SecurityStamp!, calendar!, .. tokens],
            secret => Assert.DoesNotContain(secret, told, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_exam_tells_its_scores_at_its_end()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "1");

        var before = JsonSerializer.Serialize(Assert.Single((await _tables.Export(learner.User))["answers"]));
        await learner.Finishes();
        var after = JsonSerializer.Serialize(Assert.Single((await _tables.Export(learner.User))["answers"]));

        Assert.Contains("\"Score\":null", before, StringComparison.Ordinal);
        Assert.Contains("\"Score\":1", after, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_learner_is_told_that_a_plan_was_stopped()
    {
        var owner = await _tables.CreateAccount();
        await database.Plans.Stop(owner.User, Learner.Cancel);

        var plan = Assert.Single((await _tables.Export(owner.User))["study plan"]);

        Assert.Contains("\"IsStopped\":true", JsonSerializer.Serialize(plan), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_interviewer_exports_their_own_words_and_not_the_candidate_s()
    {
        var round = await Round.WithPartner(database);
        await round.Clock(MockEventKind.Started);
        await round.AddEvent(MockRole.Interviewer, MockEventKind.Said, "Why a queue");
        await round.Write(MockRole.Interviewer, MockDocument.Private, "Hesitant");
        await round.AddEvent(MockRole.Candidate, MockEventKind.Said, "Backpressure");
        await round.Write(MockRole.Candidate, MockDocument.Notes, "Backpressure");

        var export = JsonSerializer.Serialize(await _tables.Export(round.Interviewer));

        Assert.Contains("Why a queue", export, StringComparison.Ordinal);
        Assert.Contains("Hesitant", export, StringComparison.Ordinal);
        Assert.DoesNotContain("Backpressure", export, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Text_saved_after_the_end_of_an_interview_is_exported()
    {
        var round = await Round.Alone(database);
        await round.Clock(MockEventKind.Started);
        await round.Write(MockRole.Candidate, MockDocument.Notes, "In time");
        await round.Clock(MockEventKind.Ended);
        database.Clock.Advance(TimeSpan.FromHours(1));
        await round.Write(MockRole.Candidate, MockDocument.Notes, "Afterthought");

        var export = JsonSerializer.Serialize((await _tables.Export(round.Candidate))["notes of mock interviews"]);

        Assert.Contains("\"LateText\":\"Afterthought\"", export, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operator_finds_a_candidate_s_team_by_the_whole_address()
    {
        var team = await _tables.TalkToTeam(await database.Visitors.Create(Learner.Cancel));
        var users = database.Services.GetRequiredService<UserDirectory>();

        var records = await users.ListCandidates("NAME@example.org", Learner.Cancel);

        var record = Assert.Single(records, record => record.Owners.Single().Id == team.Owner);
        Assert.True(record is { Team: "Payments", Assessment: "Senior engineer", Number: 1 });
        Assert.Empty(await users.ListCandidates("ame@example.org", Learner.Cancel));
    }
}

public sealed class LearnerDataOnSqlite(SqliteDatabase database)
    : LearnerDataTests(database), IClassFixture<SqliteDatabase>;

public sealed class LearnerDataOnPostgreSql(PostgreSqlDatabase database)
    : LearnerDataTests(database), IClassFixture<PostgreSqlDatabase>;
