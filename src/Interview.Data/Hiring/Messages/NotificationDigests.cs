using System.Collections.Immutable;
using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Hiring.Messages;

/// <summary>Batches a member's pending notifications into one email.</summary>
public sealed class NotificationDigests(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    EmailQueue emails,
    ILogger<NotificationDigests> log)
{
    /// <summary>Queues a digest for each member with due notifications, exactly once across all servers.</summary>
    /// <param name="write">
    /// Builds the email, or returns null if there's nothing left to report or email isn't available.
    /// </param>
    public async Task SendDue(Func<Digest, Task<Email?>> write, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var due = await db.Notices.Where(row => row.DueAt <= now)
            .Select(row => new { row.TeamId, row.UserId }).ToListAsync(cancel);
        foreach (var (teamId, user) in due.Select(item => (item.TeamId, item.UserId)).Distinct())
        {
            await WorkItem.Run(log, user, () => SendDigest(teamId, user), cancel);
        }

        async Task SendDigest(Guid teamId, Guid user)
        {
            var notices = await QueryNotices(db, teamId, user).OrderBy(row => row.Id).ToListAsync(cancel);
            var lastSentAt = await db.Members.Where(row => row.TeamId == teamId && row.UserId == user)
                .Select(row => row.NotifiedAt).SingleOrDefaultAsync(cancel);

            // Recheck the due time, because a notice may have been added concurrently with the last email.
            if (notices.Exists(notice => TeamNotifications.ComputeDueTime(notice.Kind, lastSentAt, now) <= now))
            {
                var digest = await LoadDigest(db, notices, cancel);
                var email = digest is null ? null : await write(digest);
                var encrypted = email is null ? null : emails.Protect(email);
                await TryEnqueueDigest(notices, encrypted, cancel);
            }
        }
    }

    private static IQueryable<NoticeRow> QueryNotices(InterviewDb db, Guid teamId, Guid user) =>
        db.Notices.Where(row => row.TeamId == teamId && row.UserId == user);

    private static IQueryable<MemberRow> QueryRecipient(InterviewDb db, NoticeRow notice) =>
        db.Members.Where(row => row.TeamId == notice.TeamId && row.UserId == notice.UserId);

    /// <summary>
    /// Loads the notifications that the member still wants. Returns null without a confirmed email address.
    /// </summary>
    private static async Task<Digest?> LoadDigest(InterviewDb db, List<NoticeRow> notices, CancellationToken cancel)
    {
        var user = notices[0].UserId;
        var member = await QueryRecipient(db, notices[0]).SingleOrDefaultAsync(cancel);
        var address = await db.Accounts.Where(row => row.Id == user && row.EmailConfirmed && row.BlockedAt == null)
            .Select(row => row.Email).SingleOrDefaultAsync(cancel);
        if (member is null || address is null)
        {
            return null;
        }

        var subscriptions = NotificationPreferences.GetSubscriptions(member);
        var wanted = notices
            .Where(notice => subscriptions.HasFlag(notice.Kind))
            .CountBy(notice => (notice.Kind, notice.Subject))
            .Select(count => new Notice(count.Key.Kind, count.Key.Subject, count.Value));
        return new Digest(user, member.TeamId, address, [.. wanted]);
    }

    private Task<bool> TryEnqueueDigest(List<NoticeRow> notices, byte[]? email, CancellationToken cancel) =>
        transactions.Run(async db =>
        {
            var first = notices[0];
            var ids = notices.ConvertAll(notice => notice.Id);
            var now = time.GetNow();
            var included = QueryNotices(db, first.TeamId, first.UserId).Where(row => ids.Contains(row.Id));

            // Lock the member's row, so that if two servers race, the second finds nothing to send.
            await QueryRecipient(db, first)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.NotifiedAt, row => row.NotifiedAt));
            if (await included.CountAsync() != ids.Count)
            {
                return false;
            }

            var deleted = await included.ExecuteDeleteAsync();
            if (deleted == 0 || email is null)
            {
                return false;
            }

            await QueryRecipient(db, first).ExecuteUpdateAsync(rows => rows.SetProperty(row => row.NotifiedAt, now));
            db.Emails.Add(EmailQueue.CreateRow(email, now, EmailQueue.MaxLifetime, account: first.UserId));
            await db.SaveChangesAsync();
            return true;
        }, cancel);
}

/// <summary>A team's events since a member's last notification email.</summary>
/// <param name="User">The member.</param>
/// <param name="TeamId">The team.</param>
/// <param name="Address">The member's confirmed address.</param>
/// <param name="Notices">The events, oldest first.</param>
public sealed record Digest(Guid User, Guid TeamId, string Address, ImmutableArray<Notice> Notices);

/// <summary>One kind of team event in an email digest, with its subject and count.</summary>
/// <param name="Subject">The assessment, the question set, or the question.</param>
/// <param name="Count">The number of occurrences.</param>
public sealed record Notice(NoticeKinds Kind, Guid Subject, int Count);
