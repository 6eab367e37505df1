using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Data.Preferences;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Reminders;

/// <summary>Finds learners who want review reminders, and limits the emails to one a day.</summary>
public sealed class ReviewReminders(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>The interval between emails. It's just under a day, so that the hour doesn't drift.</summary>
    private static readonly TimeSpan EmailInterval = TimeSpan.FromHours(23);

    /// <summary>Lists the learners who want reminders, have a confirmed email, and got none in the last day.</summary>
    public async Task<IReadOnlyList<Reminder>> ListRecipients(CancellationToken cancel = default)
    {
        var cutoff = time.GetNow() - EmailInterval;
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryRecipients(db, db.Settings.Where(row => row.RemindedAt <= cutoff)).ToListAsync(cancel);
    }

    /// <summary>
    /// Queues a reminder and records it in one transaction. Returns false if the learner is no longer due for one, for
    /// example because another node was faster.
    /// </summary>
    public Task<bool> TryEnqueue(Guid user, TimeSpan lifetime, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        var cutoff = now - EmailInterval;
        return transactions.RunForLearner(user, async db =>
        {
            var claimed = await db.Settings
                .Where(row => row.UserId == user && row.Settings.EmailsReviews && row.RemindedAt <= cutoff)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.RemindedAt, now));
            if (claimed == 0)
            {
                return false;
            }

            db.Emails.Add(EmailRow.ForAccount(user, new PendingReviews(), now, lifetime));
            await db.SaveChangesAsync();
            return true;
        }, cancel);
    }

    /// <summary>Unsubscribes a learner from review reminders.</summary>
    public Task TurnOff(Guid user, CancellationToken cancel = default) => transactions.RunForLearner(
        user,
        db => db.Settings
            .Where(row => row.UserId == user)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Settings.EmailsReviews, false)),
        cancel);

    /// <summary>Returns a queued reminder's recipient, or null if they no longer want or can't get it.</summary>
    internal static Task<Reminder?> FindRecipient(InterviewDb db, Guid user) =>
        QueryRecipients(db, db.Settings.Where(row => row.UserId == user)).SingleOrDefaultAsync();

    private static IQueryable<Reminder> QueryRecipients(InterviewDb db, IQueryable<SettingsRow> learners) =>
        from row in learners
        where row.Settings.EmailsReviews
        join account in db.Accounts on row.UserId equals account.Id
        where account.EmailConfirmed && account.Email != null && account.BlockedAt == null
        select new Reminder(row.UserId, account.Email!, GetZone(row.Settings.TimeZone, row.Zones));

    private static string? GetZone(string? chosenZone, string? history) =>
        chosenZone ?? LearnerDays.Parse(history).LatestZone;
}

/// <summary>A learner who wants an email when reviews are due.</summary>
/// <param name="Email">Their confirmed address.</param>
/// <param name="TimeZone">
/// The learner's chosen time zone, or else their last device's; null if neither is known.
/// </param>
public sealed record Reminder(Guid User, string Email, string? TimeZone) : EmailContent;
