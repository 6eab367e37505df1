using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Data.Tests.Shortcuts;
using Interview.Data.Upgrades;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Messages;

/// <content>What happens when the facts change while an email waits, or while it's being sent.</content>
public abstract partial class CandidateMessageTests
{
    [Fact]
    public async Task An_invitation_that_was_being_sent_during_a_change_is_corrected()
    {
        var team = await TestTeam.Create(database);
        var answer = await database.Repeatable.InviteFirst(team.Curator, team.Id, First(team), Inviting("ann"), Cancel);
        var invitation = (await database.Emails.Take(Cancel))!;

        var deadline = await CloseIn(team, answer.Succeeded().Assessment, days: 3);
        await database.Emails.RecordOutcome(invitation, EmailState.Sent, Cancel);

        database.Clock.Advance(EmailQueue.Lease);
        Assert.Equal(deadline, Assert.Single(await database.Delivers<InvitationChange>()).To.Facts.Deadline);
    }

    [Fact]
    public async Task A_change_that_is_taken_back_while_it_is_being_sent_is_corrected()
    {
        var (team, assessment, _) = await Invited("ann");
        var emailed = await CloseIn(team, assessment, days: 3);
        var change = (await database.Emails.Take(Cancel))!;

        var original = await CloseIn(team, assessment, days: 7);
        await database.Emails.RecordOutcome(change, EmailState.Sent, Cancel);

        database.Clock.Advance(EmailQueue.Lease);
        var correction = Assert.Single(await database.Delivers<InvitationChange>());
        Assert.Equal((emailed, original), (correction.Before.Deadline, correction.To.Facts.Deadline));
    }

    [Fact]
    public async Task After_any_changes_and_failures_the_last_email_has_the_current_deadline()
    {
        var random = new Random(146);
        for (var round = 0; round < 10; round++)
        {
            var team = await TestTeam.Create(database);
            var first = First(team);
            var answer = await database.Repeatable.InviteFirst(team.Curator, team.Id, first, Inviting("ann"), Cancel);
            var (start, current) = (database.Clock.Now, first.Terms.ClosesAt);
            DateTimeOffset? told = null;
            for (var step = 0; step < 6; step++)
            {
                var due = await database.Emails.Take(Cancel);
                current = await Close(team, answer.Succeeded().Assessment, start.AddDays(random.Next(5, 8)));
                await Finish(due, random.Next(2) == 0 ? EmailState.Sent : EmailState.Delayed);
            }

            await Finish(await database.Emails.Take(Cancel), EmailState.Sent);

            Assert.Equal(current, told);
            Assert.Empty(await database.Delivers());

            async Task Finish(DueEmail? due, EmailState state)
            {
                if (due is not null)
                {
                    await database.Emails.RecordOutcome(due, state, Cancel);
                    var to = (due.Content as InvitationEmail)?.To ?? ((InvitationChange)due.Content!).To;
                    told = state == EmailState.Sent ? to.Facts.Deadline : told;
                }

                database.Clock.Advance(TimeSpan.FromMinutes(30));
            }
        }
    }

    [Fact]
    public async Task Those_who_started_or_were_declined_hear_nothing_of_a_new_deadline()
    {
        var (team, assessment, links) = await Invited("ann", "ben", "cleo", "dan");
        await Attempt.Start(database, links[1].Key);
        await Decide(team, links[2], Decision.Decline);

        await CloseIn(team, assessment, days: 9);
        await Attempt.Start(database, links[3].Key);

        Assert.Equal("ann@example.org", Assert.Single(await database.Delivers()).Address);
    }

    [Fact]
    public async Task An_expired_invitation_hears_of_a_change_only_if_it_can_be_started_again()
    {
        var (team, assessment, _) = await Invited("ann");
        var terms = First(team).Terms;
        database.Clock.Advance(TimeSpan.FromDays(8));

        await database.Assessments.UpdateTerms(team.Curator, team.Id, assessment, terms with { Minutes = 90 }, Cancel);
        Assert.Empty(await database.Delivers());
        await CloseIn(team, assessment, days: 1);

        Assert.Single(await database.Delivers<InvitationChange>());
    }

    [Fact]
    public async Task Over_the_quota_a_change_is_saved_and_left_for_the_member_to_tell()
    {
        var (team, assessment, _) = await Invited("ann");
        Assert.True(await team.Emails(InvitationEmails.PerDay - 1));
        var terms = First(team).Terms with { ClosesAt = database.Clock.Now.AddDays(9) };

        var saved = await database.Assessments.UpdateTerms(team.Curator, team.Id, assessment, terms, Confirmed, Cancel);

        Assert.False(Assert.Single(saved.Succeeded()).IsEmailed);
        Assert.Empty(await database.Delivers());
    }

    [Fact]
    public async Task A_queued_reminder_waits_for_the_extended_deadline()
    {
        var (team, assessment, _) = await Invited("ann");
        database.Clock.Advance(TimeSpan.FromDays(6));
        await database.Services.GetRequiredService<CandidateReminders>().EnqueueDue(Cancel);

        var deadline = await CloseIn(team, assessment, days: 10);

        Assert.Empty(await Reminders(team));
        database.Clock.Advance(deadline - database.Clock.Now - TimeSpan.FromDays(1));
        Assert.Single(await Reminders(team));
    }

    [Fact]
    public async Task A_deadline_that_was_shortened_and_extended_again_still_gets_its_reminder()
    {
        var (team, assessment, _) = await Invited("ann");
        await CloseIn(team, assessment, days: 1);
        await CloseIn(team, assessment, days: 20);
        await database.Delivers();

        database.Clock.Advance(TimeSpan.FromDays(19));

        Assert.Single(await Reminders(team));
    }

    [Fact]
    public async Task A_deadline_that_a_reminder_gave_is_corrected_when_the_earlier_one_is_restored()
    {
        // This lets the invitations of other tests expire, so that the only reminder is Ann's.
        database.Clock.Advance(TimeSpan.FromDays(60));
        var (team, assessment, _) = await Invited("ann");
        var original = First(team).Terms.ClosesAt;
        database.Clock.Advance(TimeSpan.FromDays(5.5));
        await database.Services.GetRequiredService<CandidateReminders>().EnqueueDue(Cancel);
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        await CloseIn(team, assessment, days: 1);
        var reminder = (await database.Emails.Take(Cancel))!;
        await database.Emails.RecordOutcome(reminder, EmailState.Sent, Cancel);

        await Close(team, assessment, original);

        Assert.IsType<ReminderEmail>(reminder.Content);
        Assert.Equal(original, Assert.Single(await database.Delivers<InvitationChange>()).To.Facts.Deadline);
    }

    [Fact]
    public async Task A_change_that_is_refused_makes_the_invitation_undelivered()
    {
        var (team, assessment, _) = await Invited("ann");
        await CloseIn(team, assessment, days: 3);

        await database.Delivers(EmailState.Refused);

        var invited = await database.Candidates.ListForAssessment(team.Owner, team.Id, assessment, Cancel);
        Assert.Equal(InvitationStatus.Undelivered, Assert.Single(invited!).Status);
    }

    [Fact]
    public async Task A_change_follows_a_waiting_invitation_that_is_in_the_teams_own_words()
    {
        var team = await TestTeam.Create(database);
        var first = First(team) with { Terms = First(team).Terms with { EmailText = "You have a week." } };
        var answer = await database.Repeatable.InviteFirst(team.Curator, team.Id, first, Inviting("ann"), Cancel);
        await database.Delivers(EmailState.Delayed);

        await CloseIn(team, answer.Succeeded().Assessment, days: 3);

        database.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(["Invitation", "Change"], (await database.Delivers()).Select(email => email.Subject));
    }

    [Fact]
    public async Task An_email_about_an_earlier_deadline_that_format_9_queued_has_the_current_one()
    {
        var (team, assessment, links) = await Invited("ann");
        var text = new Email("ann@example.org", "Earlier deadline: your test with Payments", "Start by tomorrow.");
        await using var db = database.Context();
        db.Emails.Add(EmailRow.ForCandidate(links[0].Candidate, FollowUpEmailKind.Reminder, database.Clock.Now) with
        {
            Locked = database.Services.GetRequiredService<EmailEncryption>().Protect(text),
        });
        await db.SaveChangesAsync(Cancel);

        await ActivatorUtilities.CreateInstance<Step14QueuedEmails>(database.Services).Run(db, Cancel);
        var deadline = await CloseIn(team, assessment, days: 20);

        Assert.Equal([new Email("ann@example.org", "Change", $"{deadline:O}")], await database.Delivers());
    }

    [Fact]
    public async Task An_owner_who_was_warned_of_a_deletion_hears_of_its_postponement_and_is_warned_again()
    {
        var (team, assessment, _) = await Invited("ann");
        await team.ConfirmsAddresses();
        var terms = First(team).Terms;
        database.Clock.Advance(terms.KeepUntil - database.Clock.Now - TimeSpan.FromDays(10));
        Assert.Equal([(terms.KeepUntil, false)], await Warn());
        var later = terms.KeepUntil.AddDays(30);

        await database.Assessments.UpdateTerms(
            team.Curator, team.Id, assessment, terms with { KeepUntil = later }, Cancel);

        Assert.Equal([(later, true)], await Warn());
        Assert.Empty(await Warn());
        database.Clock.Advance(TimeSpan.FromDays(30));
        Assert.Equal([(later, false)], await Warn());

        async Task<IEnumerable<(DateTimeOffset, bool)>> Warn()
        {
            await database.Services.GetRequiredService<DeletionWarnings>().EnqueueDue(Cancel);
            return (await database.Delivers<DeletionEmail>()).Where(email => email.Warning.Team == team.Id)
                .Select(email => (email.Warning.At, email.IsPostponed));
        }
    }

    private Task<DateTimeOffset> CloseIn(TestTeam team, Guid assessment, int days) =>
        Close(team, assessment, database.Clock.Now.AddDays(days));

    private async Task<DateTimeOffset> Close(TestTeam team, Guid assessment, DateTimeOffset closesAt)
    {
        var terms = (await database.Assessments.Find(team.Curator, team.Id, assessment, Cancel))!.Terms;
        var saved = await database.Assessments.UpdateTerms(
            team.Curator, team.Id, assessment, terms with { ClosesAt = closesAt }, Confirmed, Cancel);
        saved.Succeeded();
        return closesAt;
    }
}
