using System.Collections.Immutable;
using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Teams.Messages;

/// <summary>Turns all that a member is still to be told into one email.</summary>
public sealed class NewsDigests
{
    private readonly ITransactionRunner _transactions;
    private readonly IDbContextFactory<InterviewDb> _contexts;
    private readonly TimeProvider _time;
    private readonly EmailQueue _emails;
    private readonly ILogger<NewsDigests> _log;

    internal NewsDigests(
        ITransactionRunner transactions,
        IDbContextFactory<InterviewDb> contexts,
        TimeProvider time,
        EmailQueue emails,
        ILogger<NewsDigests> log)
    {
        _transactions = transactions;
        _contexts = contexts;
        _time = time;
        _emails = emails;
        _log = log;
    }

    /// <summary>Queues an email for each member whose news is due. With several servers, one sends each.</summary>
    /// <param name="write">Writes it; null where nothing is left to tell, or no email can be sent.</param>
    public async Task SendDue(Func<Digest, Task<Email?>> write, CancellationToken cancel = default)
    {
        var now = _time.GetNow();
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var due = await db.Notices.Where(row => row.DueAt <= now)
            .Select(row => new { row.OrganizationId, row.UserId }).ToListAsync(cancel);
        foreach (var (organization, user) in due.Select(item => (item.OrganizationId, item.UserId)).Distinct())
        {
            await WorkItem.Run(_log, user, () => SendDigest(organization, user), cancel);
        }

        async Task SendDigest(Guid organization, Guid user)
        {
            var notices = await QueryNotices(db, organization, user).OrderBy(row => row.Id).ToListAsync(cancel);
            var toldAt = await db.Members.Where(row => row.OrganizationId == organization && row.UserId == user)
                .Select(row => row.ToldAt).SingleOrDefaultAsync(cancel);

            // Asked again, because a notice may have been written at the same moment as the last email.
            if (notices.Exists(notice => TeamNotifications.ComputeDueTime(notice.Kind, toldAt, now) <= now))
            {
                var email = await LoadDigest(db, notices, cancel) is { } digest ? await write(digest) : null;
                await EnqueueDigest(notices, email is null ? null : _emails.Protect(email), cancel);
            }
        }
    }

    private static IQueryable<NoticeRow> QueryNotices(InterviewDb db, Guid organization, Guid user) =>
        db.Notices.Where(row => row.OrganizationId == organization && row.UserId == user);

    private static IQueryable<MemberRow> QueryRecipient(InterviewDb db, NoticeRow notice) =>
        db.Members.Where(row => row.OrganizationId == notice.OrganizationId && row.UserId == notice.UserId);

    /// <summary>
    /// Loads the notifications that the member still wants. Returns null without a confirmed email address.
    /// </summary>
    private static async Task<Digest?> LoadDigest(InterviewDb db, List<NoticeRow> notices, CancellationToken cancel)
    {
        var user = notices[0].UserId;
        var member = await QueryRecipient(db, notices[0]).SingleOrDefaultAsync(cancel);
        var address = await db.Accounts.Where(row => row.Id == user && row.EmailConfirmed && row.BlockedAt == null)
            .Select(row => row.Email).SingleOrDefaultAsync(cancel);
        return member is null || address is null ? null : new Digest(user, member.OrganizationId, address,
        [
            .. notices.Where(notice => NewsChoices.GetSubscriptions(member).HasFlag(notice.Kind))
                .CountBy(notice => (notice.Kind, notice.Subject))
                .Select(same => new Notice(same.Key.Kind, same.Key.Subject, same.Value)),
        ]);
    }

    private Task<bool> EnqueueDigest(List<NoticeRow> notices, byte[]? email, CancellationToken cancel) =>
        _transactions.Run(async db =>
        {
            var (first, ids, now) = (notices[0], notices.ConvertAll(notice => notice.Id), _time.GetNow());
            var included = QueryNotices(db, first.OrganizationId, first.UserId).Where(row => ids.Contains(row.Id));

            // The member's row is locked until the transaction ends, so of two servers, the second finds nothing.
            await QueryRecipient(db, first)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ToldAt, row => row.ToldAt));
            if (await included.CountAsync() != ids.Count || await included.ExecuteDeleteAsync() == 0 || email is null)
            {
                return false;
            }

            await QueryRecipient(db, first).ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ToldAt, now));
            db.Emails.Add(EmailQueue.CreateRow(email, now, EmailQueue.LifetimeMost, account: first.UserId));
            await db.SaveChangesAsync();
            return true;
        }, cancel);
}

/// <summary>What has happened in a team since a member's last email.</summary>
/// <param name="User">The member.</param>
/// <param name="Organization">The team.</param>
/// <param name="Address">The member's confirmed address.</param>
/// <param name="Notices">What has happened, the oldest first.</param>
public sealed record Digest(Guid User, Guid Organization, string Address, ImmutableArray<Notice> Notices);

/// <summary>Something that has happened in a team.</summary>
/// <param name="Kind">What.</param>
/// <param name="Subject">The assessment, the question set, or the question.</param>
/// <param name="Count">How often.</param>
public sealed record Notice(News Kind, Guid Subject, int Count);
