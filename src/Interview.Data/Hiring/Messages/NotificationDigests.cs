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
    ILogger<NotificationDigests> log)
{
    /// <summary>Queues a digest for each member with due notifications, exactly once across all servers.</summary>
    /// <param name="hasNews">Says whether there's anything left to report, and email is available.</param>
    public async Task EnqueueDue(Func<Digest, Task<bool>> hasNews, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var due = await db.Notices.Where(row => row.DueAt <= now)
            .Select(row => new { row.TeamId, row.UserId }).ToListAsync(cancel);
        foreach (var (teamId, user) in due.Select(item => (item.TeamId, item.UserId)).Distinct())
        {
            await WorkItem.Run(log, user, () => EnqueueDigest(teamId, user), cancel);
        }

        async Task EnqueueDigest(Guid teamId, Guid user)
        {
            var notices = await QueryNotices(db, teamId, user).OrderBy(row => row.Id).ToListAsync(cancel);
            var lastSentAt = await db.Members.Where(row => row.TeamId == teamId && row.UserId == user)
                .Select(row => row.NotifiedAt).SingleOrDefaultAsync(cancel);

            // Recheck the due time, because a notice may have been added concurrently with the last email.
            if (notices.Exists(notice => TeamNotifications.ComputeDueTime(notice.Kind, lastSentAt, now) <= now))
            {
                var counts = notices.CountBy(notice => (notice.Kind, notice.Subject))
                    .Select(count => new Notice(count.Key.Kind, count.Key.Subject, count.Value));
                var digest = await LoadDigest(db, teamId, user, counts);
                await TryEnqueueDigest(notices, digest is not null && await hasNews(digest) ? digest : null, cancel);
            }
        }
    }

    /// <summary>
    /// Loads the notifications that the member still wants. Returns null without a confirmed email address.
    /// </summary>
    internal static async Task<Digest?> LoadDigest(InterviewDb db, Guid teamId, Guid user, IEnumerable<Notice> notices)
    {
        var member = await QueryRecipient(db, teamId, user).SingleOrDefaultAsync();
        var address = await db.Accounts.Where(row => row.Id == user && row.EmailConfirmed && row.BlockedAt == null)
            .Select(row => row.Email).SingleOrDefaultAsync();
        if (member is null || address is null)
        {
            return null;
        }

        var subscriptions = NotificationPreferences.GetSubscriptions(member);
        return new Digest(user, teamId, address, [.. notices.Where(notice => subscriptions.HasFlag(notice.Kind))]);
    }

    private static IQueryable<NoticeRow> QueryNotices(InterviewDb db, Guid teamId, Guid user) =>
        db.Notices.Where(row => row.TeamId == teamId && row.UserId == user);

    private static IQueryable<MemberRow> QueryRecipient(InterviewDb db, Guid teamId, Guid user) =>
        db.Members.Where(row => row.TeamId == teamId && row.UserId == user);

    private Task<bool> TryEnqueueDigest(List<NoticeRow> notices, Digest? digest, CancellationToken cancel) =>
        transactions.Run(async db =>
        {
            var first = notices[0];
            var ids = notices.ConvertAll(notice => notice.Id);
            var now = time.GetNow();
            var included = QueryNotices(db, first.TeamId, first.UserId).Where(row => ids.Contains(row.Id));
            var member = QueryRecipient(db, first.TeamId, first.UserId);

            // Lock the member's row, so that if two servers race, the second finds nothing to send.
            await member.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.NotifiedAt, row => row.NotifiedAt));
            if (await included.CountAsync() != ids.Count)
            {
                return false;
            }

            var deleted = await included.ExecuteDeleteAsync();
            if (deleted == 0 || digest is null)
            {
                return false;
            }

            await member.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.NotifiedAt, now));
            var pending = new PendingDigest(digest.TeamId, digest.Notices);
            db.Emails.Add(EmailRow.ForAccount(digest.User, pending, now, EmailQueue.MaxLifetime));
            await db.SaveChangesAsync();
            return true;
        }, cancel);
}

/// <summary>A team's events since a member's last notification email.</summary>
/// <param name="User">The member.</param>
/// <param name="TeamId">The team.</param>
/// <param name="Address">The member's confirmed address.</param>
/// <param name="Notices">The events, oldest first.</param>
public sealed record Digest(Guid User, Guid TeamId, string Address, ImmutableArray<Notice> Notices) : EmailContent;

/// <summary>One kind of team event in an email digest, with its subject and count.</summary>
/// <param name="Subject">The assessment, the question set, or the question.</param>
/// <param name="Count">The number of occurrences.</param>
public sealed record Notice(NoticeKinds Kind, Guid Subject, int Count);
