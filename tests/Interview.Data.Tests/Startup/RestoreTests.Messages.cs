using System.Text.Json;
using Interview.Data.Crash;
using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Partners;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Startup;

public abstract partial class RestoreTests
{
    private const string Endpoint = "https://hooks.example.org/";

    private DecisionMessages Messages => database.Services.GetRequiredService<DecisionMessages>();

    [Fact]
    public async Task A_rejection_that_was_canceled_since_the_backup_is_neither_emailed_nor_shown()
    {
        var (team, _, links) = await InviteByEmail("ann");
        await Send();
        await DecideAndTell(team, links[0], Decision.Decline);
        var backup = await BackUp();
        await DecideAndTell(team, links[0], Decision.Advance);
        Assert.Equal(["Advance ann@example.org"], await Send());

        await RestoreNow(backup);

        Assert.Empty(await Send());
        var status = await ReadStatus(team, links[0]);
        Assert.Equal((Decision.Advance, EmailState.Sent), (status.Sent!.Decision, status.Sent.Email));
        Assert.NotEqual("Decline", (await Links.Open(links[0].Key, null, Cancel))!.Decision?.Message);
    }

    [Fact]
    public async Task A_decision_that_was_told_since_the_backup_stays_told()
    {
        var (team, _, links) = await InviteByEmail("ann", "ben");
        await Send();
        await DecideAndTell(team, links[0], Decision.Decline);
        await Decide(team, links[1], Decision.Decline);
        var backup = await BackUp();
        await Tell(team, links[1], Decision.Decline);
        await Send();

        await RestoreNow(backup);

        Assert.Empty(await Send());
        Assert.True((await ReadStatus(team, links[0])).IsTold);
        Assert.True((await ReadStatus(team, links[1])).IsTold);
    }

    [Fact]
    public async Task Repeating_a_decision_that_the_restore_lost_does_not_email_it_again()
    {
        var (team, _, links) = await InviteByEmail("ann");
        await Send();
        var backup = await BackUp();
        await DecideAndTell(team, links[0], Decision.Decline);
        Assert.Equal(["Decline ann@example.org"], await Send());

        await RestoreNow(backup);

        await Decide(team, links[0], Decision.Decline);
        Assert.True(await ReadStatus(team, links[0]) is { IsTold: true, CanTell: false });
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_copied_rejection_that_was_taken_back_is_not_shown_after_a_restore(bool isInBackup)
    {
        var (team, _, links) = await InviteByEmail("ann");
        var letter = new DecisionMailing(Decision.Decline, "Sorry", [links[0].Candidate]) { IsCopied = true };
        await Decide(team, links[0], Decision.Decline);
        var before = await BackUp();
        await Messages.Send(team.Curator, team.Id, letter, Cancel);
        var after = await BackUp();
        await Decide(team, links[0], Decision.Advance);

        await RestoreNow(isInBackup ? after : before);

        Assert.Null((await Links.Open(links[0].Key, null, Cancel))!.Decision);
        Assert.True((await ReadStatus(team, links[0])).IsWaiting);
    }

    [Fact]
    public async Task A_new_link_whose_email_the_restore_drops_shows_as_undelivered()
    {
        var (team, assessment, links) = await InviteByEmail("ann");
        await Send();
        var backup = await BackUp();
        await EmailNewLink(team, links[0]);

        await RestoreNow(backup);

        Assert.Empty(await Send());
        var candidates = await database.Candidates.ListForAssessment(team.Owner, team.Id, assessment, Cancel);
        Assert.Equal(InvitationStatus.Undelivered, Assert.Single(candidates!).Status);
    }

    [Fact]
    public async Task An_address_that_was_corrected_since_the_backup_stays_corrected()
    {
        var (team, _, links) = await InviteByEmail("ann", "ben");
        await Send();
        var backup = await BackUp();
        await database.Services.GetRequiredService<CandidateProfiles>()
            .CorrectEmail(team.Curator, team.Id, links[1].Candidate, "benjamin@example.org", Cancel);
        await EmailNewLink(team, links[0]);
        await EmailNewLink(team, links[1]);
        await Send();

        await RestoreNow(backup);

        database.Clock.Advance(TimeSpan.FromDays(6));
        Assert.Equal(
            ["Reminder ann@example.org", "Reminder benjamin@example.org"],
            (await Send()).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Of_the_backups_emails_only_those_that_are_still_queued_are_sent()
    {
        var (team, assessment, _) = await InviteByEmail("ann", "ben");
        var backup = await BackUp();
        var first = (await database.Emails.Take(Cancel))!;
        await database.Emails.RecordOutcome(first, EmailState.Sent, Cancel);

        var result = await RestoreNow(backup);

        Assert.NotEqual(first.Content!.Summarize().Address, Assert.Single(await database.Delivers()).Address);
        var candidates = await database.Candidates.ListForAssessment(team.Owner, team.Id, assessment, Cancel);
        Assert.Equal([EmailState.Sent, EmailState.Sent], candidates!.Select(candidate => candidate.EmailState));
        Assert.Empty(result.Warnings);
    }

    [Fact]
    public async Task Reminders_digests_and_warnings_that_went_out_since_the_backup_do_not_go_out_again()
    {
        var (team, _, links) = await InviteByEmail("ann", "ben");
        await team.ConfirmsAddresses();
        await database.Settings.Save(team.Viewer, new LearnerSettings { EmailsReviews = true }, Cancel);
        await database.Delivers();
        await (await Attempt.Start(database, links[1].Key)).Submits();
        var backup = await BackUp();
        database.Clock.Advance(TimeSpan.FromDays(6));
        var kinds = (await Send()).Select(email => email.Split(' ')[0]).Distinct().Order(StringComparer.Ordinal);
        Assert.Equal(["Deletion", "Digest", "Reminder", "Reviews"], kinds);

        await RestoreNow(backup);

        Assert.Empty(await Send());
    }

    [Fact]
    public async Task A_reminder_that_has_not_gone_out_is_still_sent()
    {
        await InviteByEmail("ann");
        await Send();
        var backup = await BackUp();
        database.Clock.Advance(TimeSpan.FromDays(6));

        await RestoreNow(backup);

        Assert.Equal(["Reminder ann@example.org"], await Send());
    }

    [Fact]
    public async Task A_learner_who_unsubscribed_since_the_backup_gets_no_reminder()
    {
        var team = await TestTeam.Create(database);
        await team.ConfirmsAddresses();
        await database.Settings.Save(team.Viewer, new LearnerSettings { EmailsReviews = true }, Cancel);
        var backup = await BackUp();
        await database.Reminders.TurnOff(team.Viewer, Cancel);

        await RestoreNow(backup);

        Assert.Empty(await Send());
    }

    [Fact]
    public async Task Partners_are_not_told_twice_about_a_match()
    {
        string backup;
        await using (var club = await Club.Open(database))
        {
            await club.Pair();
            backup = await BackUp();
            Assert.NotEmpty(await club.Tick());
            club.AdvanceTo(Club.Evening - 3);
            Assert.NotEmpty(await club.Tick());
        }

        await RestoreNow(backup);

        await using var node = await Club.Node(database, PartnerScope.Everyone);
        var upkeep = node.GetRequiredService<MatchUpkeep>();
        await upkeep.Advance(Cancel);
        await upkeep.EnqueueNotifications(Cancel);
        Assert.Empty(await database.Delivers());
    }

    [Fact]
    public async Task Events_that_were_delivered_since_the_backup_are_not_delivered_again()
    {
        var backup = await BackUpBeforeEvents();
        Assert.Equal(
            ["assessment.closed", "candidate.finished", "invitation.updated", "result.final", "tracker"],
            (await DeliverEvents()).Distinct().Order(StringComparer.Ordinal));

        var result = await RestoreNow(backup);

        Assert.Empty(await DeliverEvents());
        Assert.Empty(result.Warnings);

        await RestoreNow(backup);

        Assert.Empty(await DeliverEvents());
    }

    [Fact]
    public async Task A_tracker_is_not_told_again_of_a_group_that_it_got_since_the_backup()
    {
        var backup = await BackUpBeforeEvents();
        await SetPassingScore(1);
        Assert.Contains("tracker", await DeliverEvents());

        await RestoreNow(backup);

        await SetPassingScore(1);
        Assert.Empty(await DeliverEvents());
    }

    [Fact]
    public async Task A_damaged_event_in_the_old_database_does_not_prevent_a_restore()
    {
        var backup = await BackUpBeforeEvents();
        await DeliverEvents();
        await database.Transactions.Run(
            db => db.Deliveries.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Body, "{")), Cancel);

        var result = await RestoreNow(backup);

        Assert.Empty(await DeliverEvents());
        Assert.Contains("Webhook and tracker events: ", $"{result}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Events_that_were_still_waiting_are_delivered_once_after_a_restore()
    {
        var backup = await BackUpBeforeEvents();
        await database.TimedEvents.PublishDue(Cancel);
        var waiting = await database.Deliveries.Take(100, Cancel);
        database.Clock.Advance(TimeSpan.FromHours(1));

        await RestoreNow(backup);

        await database.TimedEvents.PublishDue(Cancel);
        Assert.Contains(waiting, delivery => delivery.IsForTracker);
        Assert.Equal(
            waiting.Select(delivery => delivery.Id).Order(),
            (await database.Deliveries.Take(100, Cancel)).Select(delivery => delivery.Id).Order());
    }

    [Fact]
    public async Task A_withdrawal_is_published_once_whether_the_team_or_the_restore_made_it()
    {
        var (team, _, links) = await InviteByEmail("ann", "ben");
        await database.Webhooks.Add(team.Owner, team.Id, Endpoint, Cancel);
        var backup = await BackUp();
        await database.Candidates.Withdraw(team.Owner, team.Id, links[0].Candidate, Cancel);
        await Attempt.Start(database, links[1].Key);
        await DeliverEvents();

        await RestoreNow(backup);

        var due = Assert.Single(await database.Deliveries.Take(100, Cancel));
        var data = WebhookEvents.ParseData(due.Body);
        Assert.Equal((links[1].Candidate, InvitationStatus.Withdrawn), (data.CandidateId, data.Status));
        await database.Deliveries.RecordOutcome(due.Id, new DeliveryOutcome(HasArrived: true, "Answered 200"), Cancel);

        await RestoreNow(backup);

        Assert.Empty(await DeliverEvents());
    }

    [Fact]
    public async Task Without_the_old_database_no_queued_email_is_sent_and_its_candidate_shows_as_not_told()
    {
        var (team, assessment, links) = await InviteByEmail("ann");
        await database.Delivers();
        await DecideAndTell(team, links[0], Decision.Decline);
        await database.Repeatable.Invite(team.Curator, team.Id, assessment, RequestEmails("ben"), Cancel);
        var backup = await BackUp();
        await LoseDatabase();

        var result = await RestoreNow(backup);

        Assert.Empty(await Send());
        Assert.True((await ReadStatus(team, links[0])).IsWaiting);
        Assert.Null((await Links.Open(links[0].Key, null, Cancel))!.Decision);
        var candidates = await database.Candidates.ListForAssessment(team.Owner, team.Id, assessment, Cancel);
        Assert.Equal(InvitationStatus.Undelivered, candidates![1].Status);
        Assert.Contains("Emails: 2. Webhook and tracker events: 0.", $"{result}", StringComparison.Ordinal);

        await Tell(team, links[0], Decision.Decline);
        Assert.Equal(["Decline ann@example.org"], await Send());
    }

    [Fact]
    public async Task Without_the_old_database_no_reminder_that_was_due_is_sent()
    {
        var (team, _, _) = await InviteByEmail("ann");
        await team.ConfirmsAddresses();
        await database.Settings.Save(team.Viewer, new LearnerSettings { EmailsReviews = true }, Cancel);
        await database.Delivers();
        var backup = await BackUp();
        database.Clock.Advance(TimeSpan.FromDays(6));
        await LoseDatabase();

        await RestoreNow(backup);

        Assert.Empty(await Send());
    }

    [Fact]
    public async Task Without_the_old_database_events_wait_until_the_team_sends_them_again()
    {
        var backup = await BackUpBeforeEvents();
        await LoseDatabase();

        var result = await RestoreNow(backup);

        Assert.Empty(await DeliverEvents());
        Assert.Contains("Webhook and tracker events: ", $"{result}", StringComparison.Ordinal);
        await using var db = database.Context();
        var owner = db.Members.Single(member => member.Role == TeamRole.Owner);
        var deliveries = await database.Webhooks.ListDeliveries(owner.UserId, owner.TeamId, Cancel);
        var held = deliveries!.Single(delivery => delivery is { Address: "Greenhouse", Event: "result.final" });
        await database.Webhooks.SendAgain(owner.UserId, owner.TeamId, held.Id, Cancel);
        Assert.Equal(["tracker"], await DeliverEvents());
    }

    private static InvitationRequest RequestEmails(params string[] names) =>
        new([.. names.Select(name => new NewCandidate(name, $"{name}@example.org"))])
        {
            WantsEmails = true,
            CanEmail = true,
        };

    /// <summary>The test closes in 7 days, and its candidates are deleted in 19.</summary>
    private async Task<(TestTeam Team, Guid Assessment, IReadOnlyList<CandidateLink> Links)> InviteByEmail(
        params string[] names)
    {
        var team = await TestTeam.Create(database);
        var first = new FirstAssessment(
            TestTeam.Draft(new FixedPart(database.Bank.Put(SelfGraded.Ask("first/a")).Id)),
            TestTeam.Terms(database) with { Reminds = true, KeepUntil = database.Clock.Now.AddDays(19) });
        var answer = await database.Repeatable.InviteFirst(team.Curator, team.Id, first, RequestEmails(names), Cancel);
        return (team, answer.Succeeded().Assessment, answer.Succeeded().Links!);
    }

    /// <summary>
    /// Backs up while Ann has submitted, Ben is answering, and Cleo hasn't started. Then the test closes.
    /// </summary>
    private async Task<string> BackUpBeforeEvents()
    {
        var (team, _, links) = await InviteByEmail("ann", "ben", "cleo");
        await database.Delivers();
        await database.Webhooks.Add(team.Owner, team.Id, Endpoint, Cancel);
        await database.Services.GetRequiredService<TrackerConnections>()
            .Connect(team.Owner, team.Id, Tracker.Greenhouse, Endpoint, "secret", Cancel);
        var application = new Application(Tracker.Greenhouse, "7", "ben@example.org", Endpoint);
        await database.Transactions.Run(
            db => InvitationStore.SetTracker(db.Candidates.Where(row => row.Id == links[1].Candidate), application),
            Cancel);
        await (await Attempt.Start(database, links[0].Key)).Submits();
        await Attempt.Start(database, links[1].Key);
        var backup = await BackUp();
        database.Clock.Advance(TimeSpan.FromDays(8));
        return backup;
    }

    private async Task EmailNewLink(TestTeam team, CandidateLink link)
    {
        var renewed = await database.Services.GetRequiredService<InvitationCopies>().Renew(
            team.Curator, team.Id, link.Candidate, Cancel);
        Assert.Equal(EmailState.Waiting, renewed.Succeeded().Email);
    }

    private async Task SetPassingScore(double points)
    {
        await using var db = database.Context();
        var owner = await db.Members.SingleAsync(member => member.Role == TeamRole.Owner, Cancel);
        var assessment = await db.Assessments.SingleAsync(Cancel);
        var outcome = await database.Services.GetRequiredService<TypedPassingScores>()
            .Save(owner.UserId, owner.TeamId, assessment.Id, points, Cancel);
        outcome.Succeeded();
    }

    private async Task Decide(TestTeam team, CandidateLink link, Decision decision)
    {
        var outcome = await database.Services.GetRequiredService<CandidateDecisions>()
            .Decide(team.Curator, team.Id, link.Candidate, decision, "For the team only", Cancel);
        outcome.Succeeded();
    }

    private async Task Tell(TestTeam team, CandidateLink link, Decision decision)
    {
        var letter = new DecisionMailing(decision, $"{decision}", [link.Candidate])
        {
            CanEmail = true,
        };
        Assert.Equal(1, (await Messages.Send(team.Curator, team.Id, letter, Cancel)).Succeeded());
    }

    private async Task DecideAndTell(TestTeam team, CandidateLink link, Decision decision)
    {
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await Decide(team, link, decision);
        await Tell(team, link, decision);
    }

    private async Task<DecisionStatus> ReadStatus(TestTeam team, CandidateLink link) =>
        (await Messages.ListRecipients(team.Curator, team.Id, [link.Candidate], Cancel))![0].Status;

    /// <summary>Runs the background work that emails people, and returns each email's subject and address.</summary>
    private async Task<List<string>> Send()
    {
        var services = database.Services;
        await services.GetRequiredService<CandidateReminders>().EnqueueDue(Cancel);
        await services.GetRequiredService<NotificationDigests>().EnqueueDue(_ => Task.FromResult(true), Cancel);
        await services.GetRequiredService<DeletionWarnings>().EnqueueDue(Cancel);
        foreach (var reminder in await database.Reminders.ListRecipients(Cancel))
        {
            await database.Reminders.TryEnqueue(reminder.User, TimeSpan.FromHours(1), Cancel);
        }

        return (await database.Delivers()).ConvertAll(email => $"{email.Subject} {email.Address}");
    }

    /// <summary>Publishes and delivers the events that are due, and returns their types, or "tracker".</summary>
    private async Task<List<string>> DeliverEvents()
    {
        await database.TimedEvents.PublishDue(Cancel);
        var types = new List<string>();
        foreach (var due in await database.Deliveries.Take(100, Cancel))
        {
            using var body = JsonDocument.Parse(due.Body);
            types.Add(due.IsForTracker ? "tracker" : body.RootElement.GetProperty("type").GetString()!);
            var arrived = new DeliveryOutcome(HasArrived: true, "Answered 200");
            await database.Deliveries.RecordOutcome(due.Id, arrived, Cancel);
        }

        return types;
    }

    /// <summary>Restores at the time of the test's clock.</summary>
    private async Task<RestoreResult> RestoreNow(string backup)
    {
        var result = await DatabaseBackup.Restore(await Stop(), backup, database.Clock, _ => { }, Cancel);
        await database.InitializeAsync();
        return result;
    }
}
