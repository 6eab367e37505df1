using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Emails;

/// <summary>The email outbox. Each email reaches the mail server at least once, is rejected, or expires.</summary>
public sealed class EmailQueue(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    IDataProtectionProvider protection)
{
    /// <summary>The maximum time for which delivery is retried (RFC 5321, 4.5.4.1).</summary>
    public static readonly TimeSpan MaxLifetime = TimeSpan.FromDays(4);

    /// <summary>How long a sender holds a dequeued email exclusively. After a crash, the email is resent.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromMinutes(5);

    /// <summary>The delay in minutes after each failed attempt. The last one repeats.</summary>
    private static readonly ImmutableArray<int> RetryDelaysMinutes = [1, 5, 15, 30];

    private readonly IDataProtector _protector = protection.CreateProtector("emails");

    /// <summary>Queues an email for sending.</summary>
    /// <param name="account">The account whose deletion also deletes the email, or null if there's none yet.</param>
    /// <param name="lifetime">How long the email stays useful, such as the lifetime of its link.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task Add(Email email, Guid? account, TimeSpan lifetime, CancellationToken cancel = default)
    {
        var encrypted = Protect(email);
        return transactions.Run(db =>
        {
            db.Emails.Add(CreateRow(encrypted, time.GetNow(), lifetime, account));
            return db.SaveChangesAsync();
        }, cancel);
    }

    /// <summary>Performs a disk write like <see cref="Add"/>, without queuing an email.</summary>
    /// <remarks>It takes as long as a real write, so that response times don't reveal who has an account.</remarks>
    public Task SimulateAdd(CancellationToken cancel = default) => transactions.Run(async db =>
    {
        var row = CreateRow([], time.GetNow(), TimeSpan.Zero);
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
        var due = db.Emails.Where(row => row.DueAt <= now).OrderBy(row => row.CandidateId != null)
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
            if (taken == 1)
            {
                var email = next.ExpiresAt > now ? Unprotect<Email>(next.Locked) : null;
                return new DueEmail(next.Id, email);
            }
        }

        return null;
    }

    /// <summary>Records a send attempt's outcome. A delayed email is rescheduled; any other is deleted.</summary>
    public Task RecordOutcome(
        Guid email, EmailState state, CancellationToken cancel = default) => transactions.Run(async db =>
    {
        var emailQuery = db.Emails.Where(row => row.Id == email);
        var invited = QueryRecipient(db, emailQuery.Where(row => row.Later == null));
        await InvitationStore.Apply(db, invited, time.GetNow(), invitation => invitation.RecordEmail(state));
        var aboutTest = emailQuery.Where(row => row.Later == FollowUpEmailKind.Decision && row.InterviewId == null);
        await InvitationStore.SetDecisionEmailState(QueryRecipient(db, aboutTest), state);
        await db.LiveInterviews.Where(interview => emailQuery.Select(row => row.InterviewId).Contains(interview.Id))
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DecisionEmailState, state));
        if (state != EmailState.Delayed)
        {
            return await emailQuery.ExecuteDeleteAsync();
        }

        var tries = await emailQuery.Select(row => row.Tries).SingleOrDefaultAsync();
        var delayIndex = Math.Clamp(tries, 1, RetryDelaysMinutes.Length) - 1;
        var dueAt = time.GetNow().AddMinutes(RetryDelaysMinutes[delayIndex]);
        return await emailQuery.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DueAt, dueAt));
    }, cancel);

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

    internal static EmailRow CreateRow(
        byte[] encrypted,
        DateTimeOffset now,
        TimeSpan lifetime,
        Guid? account = null,
        Guid? candidate = null,
        FollowUpEmailKind? later = null) =>
        new()
        {
            Id = Guid.CreateVersion7(now),
            AccountId = account,
            CandidateId = candidate,
            Later = later,
            Locked = encrypted,
            DueAt = now,
            ExpiresAt = now + lifetime,
        };

    /// <summary>Encrypts an email. Don't call it in a transaction: it may have to write a new key first.</summary>
    internal byte[] Protect(Email email) => _protector.Protect(JsonSerializer.SerializeToUtf8Bytes(email));

    /// <summary>Encrypts a link's secret for later emails. Don't call it in a transaction.</summary>
    internal byte[] ProtectKey(string key) => _protector.Protect(JsonSerializer.SerializeToUtf8Bytes(key));

    /// <summary>Decrypts a link's secret. Returns null if there is none or the encryption key is gone.</summary>
    internal string? UnprotectKey(byte[]? encrypted) => encrypted is null ? null : Unprotect<string>(encrypted);

    private static IQueryable<CandidateRow> QueryRecipient(InterviewDb db, IQueryable<EmailRow> email) =>
        db.Candidates.Where(candidate => email.Select(row => row.CandidateId).Contains(candidate.Id));

    private T? Unprotect<T>(byte[] encrypted)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(_protector.Unprotect(encrypted));
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
