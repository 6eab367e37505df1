using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Emails;

/// <summary>The email outbox. Each email reaches the mail server at least once, is rejected, or expires.</summary>
/// <remarks>
/// The queue keeps what an email is about, and <see cref="Take"/> loads the facts. So an email that waited for the mail
/// server says what's true when it leaves, and one that has nothing left to say is canceled.
/// </remarks>
public sealed class EmailQueue(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    EmailEncryption encryption)
{
    /// <summary>The maximum time for which delivery is retried (RFC 5321, 4.5.4.1).</summary>
    public static readonly TimeSpan MaxLifetime = TimeSpan.FromDays(4);

    /// <summary>How long a sender holds a dequeued email exclusively. After a crash, the email is resent.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromMinutes(5);

    /// <summary>The delay in minutes after each failed attempt. The last one repeats.</summary>
    private static readonly ImmutableArray<int> RetryDelaysMinutes = [1, 5, 15, 30];

    /// <summary>Queues a finished email, whose facts can't change.</summary>
    /// <param name="account">The account whose deletion also deletes the email, or null if there's none yet.</param>
    /// <param name="lifetime">How long the email stays useful, such as the lifetime of its link.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task Add(Email email, Guid? account, TimeSpan lifetime, CancellationToken cancel = default)
    {
        var encrypted = encryption.Protect(email);
        return transactions.Run(db =>
        {
            db.Emails.Add(EmailRow.ForText(encrypted, account, time.GetNow(), lifetime));
            return db.SaveChangesAsync();
        }, cancel);
    }

    /// <summary>Performs a disk write like <see cref="Add"/>, without queuing an email.</summary>
    /// <remarks>It takes as long as a real write, so that response times don't reveal who has an account.</remarks>
    public Task SimulateAdd(CancellationToken cancel = default) => transactions.Run(async db =>
    {
        var row = EmailRow.ForText([], account: null, time.GetNow(), TimeSpan.Zero);
        db.Emails.Add(row);
        await db.SaveChangesAsync();
        return await db.Emails.Where(emailRow => emailRow.Id == row.Id).ExecuteDeleteAsync();
    }, cancel);

    /// <summary>Leases the next email to send, or returns null if none is due.</summary>
    /// <remarks>Invitations come last, because they're sent in bulk and no user is actively waiting for one.</remarks>
    public async Task<DueEmail?> Take(CancellationToken cancel = default)
    {
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);

        // A change to an invitation waits for the invitation itself.
        var due = db.Emails.Where(row => row.DueAt <= now)
            .Where(row => row.Later == null
                || row.Later != FollowUpEmailKind.Change
                || !db.Emails.Any(other => other.CandidateId == row.CandidateId && other.Later == null))
            .OrderBy(row => row.CandidateId != null)
            .ThenBy(row => row.DueAt);
        while (await due.FirstOrDefaultAsync(cancel) is { } next)
        {
            // If two senders race, only one updates the row.
            var taken = await transactions.Run(
                context => context.Emails.Where(row => row.Id == next.Id && row.Tries == next.Tries)
                    .ExecuteUpdateAsync(rows => rows
                        .SetProperty(row => row.DueAt, now + Lease)
                        .SetProperty(row => row.Tries, next.Tries + 1)),
                cancel);
            if (taken == 0)
            {
                continue;
            }

            if (await new EmailContentLoader(db, encryption, now).Load(next) is { } email)
            {
                return email;
            }

            await Cancel(next.Id, cancel);
        }

        return null;
    }

    /// <summary>Records a send attempt's outcome. A delayed email is rescheduled; any other is deleted.</summary>
    public Task RecordOutcome(
        DueEmail email, EmailState state, CancellationToken cancel = default) => transactions.Run(async db =>
    {
        var now = time.GetNow();
        var emailQuery = db.Emails.Where(row => row.Id == email.Id);

        // Someone who never gets a change has no current invitation, and their team has to learn that.
        var isLost = state is not (EmailState.Sent or EmailState.Delayed);
        var aboutInvitation =
            emailQuery.Where(row => row.Later == null || (isLost && row.Later == FollowUpEmailKind.Change));
        await RecordInvitationState(db, aboutInvitation, state, now);
        var aboutTest = emailQuery.Where(row => row.Later == FollowUpEmailKind.Decision && row.InterviewId == null);
        await InvitationStore.SetDecisionEmailState(QueryRecipient(db, aboutTest), state);
        await db.LiveInterviews.Where(interview => emailQuery.Select(row => row.InterviewId).Contains(interview.Id))
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DecisionEmailState, state));
        if (state != EmailState.Delayed)
        {
            await Delete(db, emailQuery, state == EmailState.Sent ? GetStatedFacts(email.Content) : null, now);
            return;
        }

        var tries = await emailQuery.Select(row => row.Tries).SingleOrDefaultAsync();
        var delayIndex = Math.Clamp(tries, 1, RetryDelaysMinutes.Length) - 1;
        var dueAt = now.AddMinutes(RetryDelaysMinutes[delayIndex]);
        await emailQuery.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DueAt, dueAt));
    }, cancel);

    /// <summary>Queues an email to an account, in place of the same one if that's still waiting.</summary>
    internal static async Task Replace(InterviewDb db, EmailRow email)
    {
        await db.Emails.Where(row => row.AccountId == email.AccountId && row.Details == email.Details)
            .ExecuteDeleteAsync();
        db.Emails.Add(email);
    }

    /// <summary>
    /// Queries emails with a failed attempt. An email whose first attempt is still in progress is excluded, because its
    /// lease ends later than the first retry would be due.
    /// </summary>
    internal static IQueryable<EmailRow> QueryDelayed(InterviewDb db, DateTimeOffset now)
    {
        var firstRetryAt = now.AddMinutes(RetryDelaysMinutes[0]);
        return db.Emails.Where(row => row.Tries > 1 || (row.Tries == 1 && row.DueAt <= firstRetryAt));
    }

    /// <summary>Deletes the queued emails of candidates who used the given browser.</summary>
    internal static Task DeleteForBrowser(InterviewDb db, Guid browser) => db.Emails
        .Where(
            row => db.Candidates.Any(
                candidateRow => candidateRow.Id == row.CandidateId && candidateRow.BrowserId == browser))
        .ExecuteDeleteAsync();

    /// <summary>Deletes an email that has nothing left to say, and records that its recipient wasn't told.</summary>
    private Task Cancel(Guid email, CancellationToken cancel) => transactions.Run(async db =>
    {
        var now = time.GetNow();
        var emailQuery = db.Emails.Where(row => row.Id == email);
        if (await emailQuery.SingleOrDefaultAsync() is not { } canceled)
        {
            return;
        }

        if (canceled.Later == FollowUpEmailKind.Decision)
        {
            await DecisionMessageWriter.Cancel(db, canceled, now);
            return;
        }

        await RecordInvitationState(db, emailQuery.Where(row => row.Later == null), EmailState.GivenUp, now);
        var pending = canceled.Details is null ? null : PendingEmail.Deserialize(canceled.Details);
        if (pending is PendingReminder)
        {
            await InvitationStore.AwaitReminder(QueryRecipient(db, emailQuery));
        }

        await Delete(db, emailQuery, (pending as PendingChange)?.Before, now);
    }, cancel);

    private static IQueryable<CandidateRow> QueryRecipient(InterviewDb db, IQueryable<EmailRow> email) =>
        db.Candidates.Where(candidate => email.Select(row => row.CandidateId).Contains(candidate.Id));

    private static InvitationFacts? GetStatedFacts(EmailContent? content) => content switch
    {
        InvitationEmail { To.Terms.EmailText: "" } invitation => invitation.To.Facts,
        ReminderEmail reminder => reminder.To.Facts,
        InvitationChange change => change.To.Facts,
        _ => null,
    };

    private static Task<Result<Invitation>> RecordInvitationState(
        InterviewDb db, IQueryable<EmailRow> email, EmailState state, DateTimeOffset now) =>
        InvitationStore.Apply(db, QueryRecipient(db, email), now, invitation => invitation.RecordEmail(state));

    /// <summary>Deletes an email, and queues a correction if it leaves a candidate with outdated facts.</summary>
    /// <param name="known">What they know about their invitation afterward, if the email was about that.</param>
    private static async Task Delete(
        InterviewDb db, IQueryable<EmailRow> email, InvitationFacts? known, DateTimeOffset now)
    {
        if (known is null)
        {
            await email.ExecuteDeleteAsync();
            return;
        }

        await InvitationStore.Lock(QueryRecipient(db, email));
        var candidate = await email.Select(row => row.CandidateId).SingleOrDefaultAsync();
        await email.ExecuteDeleteAsync();
        if (candidate is not null)
        {
            await InvitationChanges.CorrectIfOutdated(db, candidate.Value, known, now);
        }
    }
}
