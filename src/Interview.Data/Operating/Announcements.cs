using Interview.Data.Deletions;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Operating;

/// <summary>Stores the site's single announcement. Nodes read it through <see cref="SiteStates"/>.</summary>
public sealed class Announcements(ITransactionRunner transactions, TimeProvider time)
{
    /// <summary>The maximum length of an announcement, in characters.</summary>
    public const int MaxTextLength = 300;

    /// <summary>The maximum number of days until an announcement ends.</summary>
    internal const int MaxDays = 90;

    /// <summary>Replaces the announcement.</summary>
    /// <returns>A validation error, or null if the announcement was saved.</returns>
    public async Task<string?> Set(Announcement announcement, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        var text = string.Concat(announcement.Text.Select(letter => char.IsControl(letter) ? ' ' : letter)).Trim();
        if (text.Length is 0 or > MaxTextLength)
        {
            return $"Enter a message of up to {MaxTextLength} characters.";
        }

        if (announcement.EndsAt <= now || announcement.EndsAt > now.AddDays(MaxDays))
        {
            return $"Choose an end time within the next {MaxDays} days.";
        }

        await transactions.Run(async db =>
        {
            await DeleteAll(db, now);
            db.Announcements.Add(new AnnouncementRow
            {
                Id = Guid.CreateVersion7(now),
                Text = text,
                EndsAt = announcement.EndsAt.ToUniversalTime(),
            });
            return await db.SaveChangesAsync();
        }, cancel);
        return null;
    }

    /// <summary>Removes the current announcement.</summary>
    public Task Remove(CancellationToken cancel = default) =>
        transactions.Run(db => DeleteAll(db, time.GetNow()), cancel);

    private static async Task DeleteAll(InterviewDb db, DateTimeOffset now)
    {
        var ids = await db.Announcements.Select(row => row.Id).ToListAsync();
        await db.Announcements.ExecuteDeleteAsync();
        await DeletionLog.AddRange(db, DeletionKind.Announcement, ids, now);
    }
}
