using System.Reflection;
using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Assessing;

public abstract class InvitationStoreTests(Database database)
{
    private readonly List<(string Key, string Email)> _links = [];
    private readonly Guid[] _browsers = new Guid[2];
    private TestTeam _team = null!;
    private AssessmentTerms _terms = null!;
    private Guid _assessment;
    private string _publicKey = "";

    private enum Command
    {
        Enroll, Start, Continue, Submit, Renew, Withdraw, Update, Extend, Reopen, Postpone, Wait, DeleteData,
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static InvitationChangeOptions Confirmed => new(CanEmail: false, MayShortenDeadlines: true);

    [Fact]
    public void Only_the_store_updates_candidates()
    {
        // Each ExecuteUpdate compiles to a method that takes the builder.
        var writers =
            from type in typeof(CandidateRow).Assembly.GetTypes()
            from method in type.GetTypeInfo().DeclaredMethods
            where method.GetParameters().Any(it => it.ParameterType == typeof(UpdateSettersBuilder<CandidateRow>))
            select type.DeclaringType ?? type;

        Assert.Equal([typeof(InvitationStore)], writers.Distinct());
    }

    [Fact]
    public async Task The_state_the_audit_entry_and_the_event_are_committed_together()
    {
        await CreateAssessment();
        await database.Webhooks.Add(_team.Owner, _team.Id, "https://hooks.example.org/", Cancel);
        var id = (await _team.Invites(_assessment)).Candidate;

        await Assert.ThrowsAsync<IOException>(() => database.Transactions.Run<bool>(async db =>
        {
            var member = new TeamContext(db, _team.Owner, _team.Id, TeamRole.Owner, database.Clock.Now);
            await InvitationStore.Apply(member, id, invitation => invitation.Withdraw());
            throw new IOException("The node fails before the commit.");
        }, Cancel));
        Assert.Equal((InvitationStatus.Invited, 0, 0), await Read());

        await Task.WhenAll(Enumerable.Range(0, 5)
            .Select(_ => database.Candidates.Withdraw(_team.Owner, _team.Id, id, Cancel)));
        Assert.Equal((InvitationStatus.Withdrawn, 1, 1), await Read());

        async Task<(InvitationStatus, int, int)> Read()
        {
            await using var db = database.Context();
            return (
                Assert.Single(await Load()).Status,
                await db.AuditEntries.CountAsync(row => row.Subject == id, Cancel),
                (await database.Webhooks.ListDeliveries(_team.Owner, _team.Id, Cancel))!.Count);
        }
    }

    [Fact]
    public async Task Of_a_start_and_a_withdrawal_at_the_same_time_exactly_one_succeeds()
    {
        await CreateAssessment();
        for (var round = 0; round < 10; round++)
        {
            var link = await _team.Invites(_assessment);

            var start = database.Seats.Start(link.Key, _browsers[0], Cancel);
            var withdrawal = await database.Candidates.Withdraw(_team.Owner, _team.Id, link.Candidate, Cancel);

            var expected = await start is Guid ? new TeamRefusal.AlreadyStarted() : null;
            Assert.Equal(expected, withdrawal.Refusal);
        }
    }

    public static TheoryData<int> Seeds => [.. Sweep.Sample([1, 2, 3])];

    [Theory, MemberData(nameof(Seeds))]
    [Trait("Category", "Sampled")]
    public async Task Random_commands_keep_the_invariants(int seed)
    {
        var random = new Random(seed);
        await CreateAssessment();
        await Enroll(_browsers[0], "0@example.org");
        var before = await Load();
        var seen = new HashSet<InvitationStatus>();
        for (var step = 0; step < 200; step++)
        {
            var command = random.GetItems(Enum.GetValues<Command>(), 1)[0];
            await Run(command, before[^random.Next(1, Math.Min(2, before.Count) + 1)].Row, random);

            var after = await Load();
            Assert.All(before.Zip(after), pair => CheckChange(command, pair.First, pair.Second));
            Assert.All(after, CheckState);
            Assert.All(
                after.Where(it => it.Row.BrowserId is not null).GroupBy(it => it.Row.BrowserId),
                browser => Assert.Single(browser.DistinctBy(it => it.Row.Email)));
            seen.UnionWith(after.Select(it => it.Status));
            before = after;
        }

        Assert.Subset(seen, new HashSet<InvitationStatus> { InvitationStatus.Finished, InvitationStatus.Withdrawn });
    }

    private static void CheckChange(Command command, InvitationRecord before, InvitationRecord after)
    {
        Assert.True(after.Row.Email == before.Row.Email || (command, after.Row.Email) is (Command.DeleteData, null));
        Assert.Equal(before.Row.SessionId ?? after.Row.SessionId, after.Row.SessionId);
        if (before.Status == InvitationStatus.Withdrawn && after.Status != before.Status)
        {
            Assert.Equal(Command.Renew, command);
        }

        if (before.Session is not null && before.Session.Deadline != after.Session!.Deadline)
        {
            Assert.True((command, before.Row.ReopenedMinutes) is (Command.Extend, _) or (Command.Continue, > 0));
        }
    }

    private void CheckState(InvitationRecord stored)
    {
        var row = stored.Row;
        Assert.Equal(stored.Status, new Invitation(row, stored.Session, _terms, database.Clock.Now).Status);
        Assert.Equal(row.LearnerId, stored.Session?.UserId);
        Assert.True(row.SessionId is not null || stored.Deadline > _terms.OpensAt);
        if (row is { KeyHash: not null, Email: not null })
        {
            Assert.Equal(FindLink(row).Email, row.Email);
        }
    }

    private (string Key, string Email) FindLink(CandidateRow row) =>
        _links.FirstOrDefault(link => LinkKey.Hash(link.Key) == row.KeyHash, (Key: "unknown", Email: ""));

    private Task Run(Command command, CandidateRow row, Random random)
    {
        var (owner, team, now) = (_team.Owner, _team.Id, database.Clock.Now);
        var browser = random.Next(_browsers.Length);
        database.Clock.Advance(TimeSpan.FromMinutes(command == Command.Wait ? random.Next(4000) : 1));
        return command switch
        {
            Command.Enroll => Enroll(_browsers[browser], $"{random.Next(6)}@example.org"),
            Command.Start => database.Seats.Start(FindLink(row).Key, _browsers[browser], Cancel),
            Command.Continue => database.Seats.Continue(FindLink(row).Key, _browsers[browser], Cancel),
            Command.Submit => database.Sessions.Finish(row.LearnerId ?? default, row.SessionId ?? default, Cancel),
            Command.Renew => Remember(database.Candidates.Renew(owner, team, row.Id, Cancel), row.Email!),
            Command.Withdraw => database.Candidates.Withdraw(owner, team, row.Id, Cancel),
            Command.Update =>
                database.Candidates.UpdateInvitation(owner, team, row.Id, 5, now.AddHours(1), Confirmed, Cancel),
            Command.Extend => database.Candidates.Extend(owner, team, row.Id, 5, Cancel),
            Command.Reopen => database.Candidates.Reopen(owner, team, row.Id, 5, Cancel),
            Command.Postpone => Postpone(now.AddMinutes(random.Next(4) == 0 ? 120 : 1), browser == 0 ? 1 : null),
            Command.DeleteData when random.Next(3) == 0 => DeleteData(browser),
            _ => database.TimedEvents.PublishDue(Cancel),
        };
    }

    private Task Enroll(Guid browser, string email) =>
        Remember(database.Links.Enroll(_publicKey, browser, "Some Name", email, Cancel), email);

    private async Task Remember(Task<Result<string>> result, string email)
    {
        if (await result is string key)
        {
            _links.Add((key, email));
        }
    }

    private async Task Postpone(DateTimeOffset opening, int? daysToStart)
    {
        _terms = _terms with { OpensAt = opening, ClosesAt = opening.AddDays(7), DaysToStart = daysToStart };
        var result = await database.Assessments.UpdateTerms(
            _team.Owner, _team.Id, _assessment, _terms, Confirmed, Cancel);
        result.Succeeded();
    }

    private async Task DeleteData(int browser)
    {
        await database.Data.Delete(_browsers[browser], Cancel);
        _browsers[browser] = await database.Visitors.Create(Cancel);
    }

    private async Task<List<InvitationRecord>> Load()
    {
        await using var db = database.Context();
        var rows = db.Candidates.Where(row => row.AssessmentId == _assessment);
        return await InvitationRecord.Query(db, rows, database.Clock.Now).OrderBy(it => it.Row.Number)
            .ToListAsync(Cancel);
    }

    private async Task CreateAssessment()
    {
        _team = await TestTeam.Create(database);
        _terms = TestTeam.Terms(database) with { DaysToStart = 1 };
        var question = database.Bank.Put(SelfGraded.Ask($"{_team.Id:n}/a"));
        _assessment = await _team.Assesses(await _team.Publishes(new FixedPart(question.Id)), _terms);
        _publicKey = (await database.Assessments.CreatePublicLink(
            _team.Owner, _team.Id, _assessment, 100, Cancel)).Succeeded();
        _browsers[0] = await database.Visitors.Create(Cancel);
        _browsers[1] = await database.Visitors.Create(Cancel);
    }
}

public sealed class InvitationStoreOnSqlite(SqliteDatabase database)
    : InvitationStoreTests(database), IClassFixture<SqliteDatabase>;

public sealed class InvitationStoreOnPostgreSql(PostgreSqlDatabase database)
    : InvitationStoreTests(database), IClassFixture<PostgreSqlDatabase>;
