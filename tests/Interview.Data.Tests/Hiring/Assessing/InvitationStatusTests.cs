using Interview.Data.Accounts;
using Interview.Data.Crash;
using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

using static Interview.Data.Hiring.Assessing.InvitationStatus;

namespace Interview.Data.Tests.Hiring.Assessing;

/// <summary>The assessment is open for seven days, and each candidate has four days to start.</summary>
public abstract class InvitationStatusTests(Database database)
{
    private TestTeam _team = null!;
    private Guid _assessment;

    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task A_candidate_who_withdrew_cannot_continue_in_any_browser()
    {
        await CreateAssessment();
        var link = await Invite();
        var attempt = await Attempt.Start(database, link.Key);
        var phone = await database.Visitors.Create(Cancel);
        var seats = database.Services.GetRequiredService<AssessmentSeats>();

        await database.Services.GetRequiredService<LearnerData>().Delete(attempt.Browser, Cancel);

        Assert.Equal(AttemptState.Withdrawn, (await database.Links.Open(link.Key, phone, Cancel))!.State);
        Assert.IsType<TeamRefusal.DataDeleted>((await seats.Continue(link.Key, phone, Cancel)).Refusal);
        Assert.Equal(new Refusal.NotFound(), await attempt.Answers(0, "1"));
    }

    [Fact]
    public async Task Each_status_is_published_once_even_by_two_nodes()
    {
        await CreateAssessment();
        var link = await Invite();
        await Expect(link, Invited);
        await database.Delivers(EmailState.Refused);
        await Expect(link, Undelivered);
        database.Clock.Advance(TimeSpan.FromDays(4));
        await Expect(link, Expired);
        var key = await database.Candidates.Renew(_team.Owner, _team.Id, link.Candidate, Cancel);
        await Expect(link, Invited);
        var attempt = await Attempt.Start(database, key.Succeeded());
        await Expect(link, Started);
        await attempt.Submits();
        await Expect(link, Finished);
        await database.Services.GetRequiredService<LearnerData>().Delete(attempt.Browser, Cancel);
        await Expect(link, Withdrawn);

        Assert.Equal([Undelivered, Expired, Invited, Started, Withdrawn], await ListPublished(link));
        await using var db = database.Context();
        var notices = await db.Notices.Where(row => row.UserId == _team.Owner).ToListAsync(Cancel);
        Assert.Equal(
            [NoticeKinds.Undelivered, NoticeKinds.Expired, NoticeKinds.Withdrew],
            notices.Select(row => row.Kind).Where(kind => NoticeKinds.InvitationProblems.HasFlag(kind)).Order());
        Assert.True(await db.AuditEntries.AnyAsync(
            row => row.Subject == link.Candidate && row.Action == TeamAction.WithdrewApplication, Cancel));
    }

    [Fact]
    public async Task An_expired_link_works_again_with_a_later_deadline_but_never_after_the_assessment_closes()
    {
        await CreateAssessment();
        var start = database.Clock.Now;
        var early = await Invite();
        database.Clock.Advance(TimeSpan.FromDays(4));
        var late = await Invite();
        var browser = await database.Visitors.Create(Cancel);

        Assert.IsType<TeamRefusal.NotOpen>((await database.Seats.Start(early.Key, browser, Cancel)).Refusal);
        Assert.Equal(start.AddDays(7), (await Expect(late, Invited)).Deadline);
        Assert.IsType<TeamRefusal.InvalidDeadline>((await Extend(3)).Refusal);
        Assert.IsType<TeamRefusal.InvalidDeadline>((await Extend(8)).Refusal);
        (await Extend(5)).Succeeded();
        (await database.Seats.Start(early.Key, browser, Cancel)).Succeeded();

        Task<Result<List<SavedInvitationChange>>> Extend(int days) => database.Candidates.UpdateInvitation(
            _team.Owner, _team.Id, early.Candidate, extraMinutes: null, start.AddDays(days), Cancel);
    }

    [Fact]
    public async Task The_reminder_comes_two_days_before_each_candidates_own_deadline()
    {
        await CreateAssessment();
        var early = await Invite();
        database.Clock.Advance(TimeSpan.FromDays(2));
        var late = await Invite();
        await database.Delivers();

        await database.Services.GetRequiredService<CandidateReminders>().EnqueueDue(Cancel);

        var reminded = (await database.Delivers()).ConvertAll(email => email.Text);
        Assert.Contains(early.Key, reminded);
        Assert.DoesNotContain(late.Key, reminded);
    }

    [Fact]
    public async Task An_upgrade_does_not_announce_invitations_that_expired_before_it()
    {
        await CreateAssessment();
        var link = await Invite();
        database.Clock.Advance(TimeSpan.FromDays(8));
        await using var db = database.Context();
        await db.Candidates.Where(row => row.Id == link.Candidate)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.PublishedStatus, (InvitationStatus?)null), Cancel);

        await Expect(link, Expired);

        Assert.Empty(await ListPublished(link));
    }

    [Fact]
    public async Task Polling_skips_invitations_that_time_can_no_longer_change()
    {
        await CreateAssessment();
        var (finished, expired) = (await Invite(), await Invite());
        await (await Attempt.Start(database, finished.Key)).Submits();
        await using var db = database.Context();

        await Expect(finished, Finished);
        Assert.Equal([expired.Candidate], await ListPolled());
        database.Clock.Advance(TimeSpan.FromDays(8));
        await Expect(expired, Expired);
        Assert.Empty(await ListPolled());

        Task<List<Guid>> ListPolled() => InvitationStatusPublisher.QueryActive(db, database.Clock.Now)
            .Where(row => row.AssessmentId == _assessment).Select(row => row.Id).ToListAsync(Cancel);
    }

    private async Task CreateAssessment()
    {
        _team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{_team.Id:n}/a"));
        var set = await _team.Publishes(new FixedPart(question.Id));
        _assessment = await _team.Assesses(set, TestTeam.Terms(database) with { DaysToStart = 4, Reminds = true });
        await database.Webhooks.Add(_team.Owner, _team.Id, "https://hooks.example.org/", Cancel);
    }

    private async Task<CandidateLink> Invite()
    {
        var request = new InvitationRequest([new NewCandidate("Some Name", "name@example.org")])
        {
            WantsEmails = true,
            InvitesAgain = true,
            CanEmail = true,
        };
        return (await database.Repeatable.Invite(
            _team.Owner, _team.Id, _assessment, request, Cancel)).Succeeded().Links![0];
    }

    private async Task<Candidate> Expect(CandidateLink link, InvitationStatus status)
    {
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        await Task.WhenAll(database.TimedEvents.PublishDue(Cancel), database.TimedEvents.PublishDue(Cancel));
        var candidate = (await database.Candidates.Find(_team.Owner, _team.Id, _assessment, link.Candidate, Cancel))!;
        Assert.Equal(status, candidate.Status);
        database.Clock.Advance(TimeSpan.FromSeconds(1)); // events are ordered by their time
        return candidate;
    }

    private async Task<IEnumerable<InvitationStatus?>> ListPublished(CandidateLink link)
    {
        await using var db = database.Context();
        var rows = await db.Deliveries.Where(row => row.Event == "invitation.updated").OrderBy(row => row.Id)
            .ToListAsync(Cancel);
        return rows.Select(row => WebhookEvents.ParseData(row.Body))
            .Where(data => data.CandidateId == link.Candidate)
            .Select(data => data.Status);
    }
}

public sealed class InvitationStatusOnSqlite(SqliteDatabase database)
    : InvitationStatusTests(database), IClassFixture<SqliteDatabase>;

public sealed class InvitationStatusOnPostgreSql(PostgreSqlDatabase database)
    : InvitationStatusTests(database), IClassFixture<PostgreSqlDatabase>;
