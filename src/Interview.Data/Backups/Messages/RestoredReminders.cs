using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Records;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Messages;

/// <summary>Marks the reminders as sent that a backup has yet to queue, but that went out or were canceled.</summary>
/// <remarks>If the old database lacks the row, a reminder that was due by now counts as sent.</remarks>
internal sealed class RestoredReminders(InterviewDb db, MessageSnapshot old, DateTimeOffset now)
{
    public async Task Settle()
    {
        await SettleCandidates();
        await SettleDeletionWarnings();
        await SettleReviews();
        await SettleMatches();
    }

    private async Task SettleCandidates()
    {
        var reminding = db.Assessments.Where(row => row.Terms.Reminds).Select(row => row.Id);
        var awaiting = db.Candidates.Where(row => row.AwaitsReminder && reminding.Contains(row.AssessmentId));
        var invitations = await InvitationRecord.Query(db, awaiting, now)
            .Select(invitation => new { invitation.Row.Id, invitation.Row.AssessmentId, invitation.Deadline })
            .ToListAsync();
        foreach (var invitation in invitations)
        {
            var isTurnedOff = old.Assessments.GetValueOrDefault(invitation.AssessmentId) is { Reminds: false };
            var isStillToCome = old.Candidates.GetValueOrDefault(invitation.Id)?.AwaitsReminder
                ?? invitation.Deadline - CandidateReminders.LeadTime > now;
            if (isTurnedOff || !isStillToCome)
            {
                await InvitationStore.ClearReminder(db.Candidates.Where(row => row.Id == invitation.Id));
            }
        }
    }

    private async Task SettleDeletionWarnings()
    {
        var until = now.AddDays(DeletionWarnings.Days);
        var due = await db.Assessments.Where(row => row.Terms.KeepUntil > now && row.Terms.KeepUntil <= until)
            .Select(row => new { row.Id, row.Terms.KeepUntil })
            .ToListAsync();
        foreach (var assessment in due)
        {
            // If the date was postponed since the backup, the owners need the warning again.
            var warnedOf = old.Assessments.TryGetValue(assessment.Id, out var latest)
                ? latest.DeletionWarnedOf
                : assessment.KeepUntil;
            await db.Assessments.Where(row => row.Id == assessment.Id)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DeletionWarnedOf, warnedOf));
        }
    }

    private async Task SettleReviews()
    {
        var subscribers = await db.Settings.Where(row => row.Settings.EmailsReviews)
            .Select(row => new MessageSnapshot.Learner(row.UserId, row.Settings.EmailsReviews, row.RemindedAt))
            .ToListAsync();
        foreach (var learner in subscribers)
        {
            var latest = old.Learners.GetValueOrDefault(learner.Id) ?? learner with { RemindedAt = now };
            if (latest.RemindedAt > learner.RemindedAt || !latest.EmailsReviews)
            {
                await db.Settings.Where(row => row.UserId == learner.Id).ExecuteUpdateAsync(rows => rows
                    .SetProperty(row => row.RemindedAt, latest.RemindedAt)
                    .SetProperty(row => row.Settings.EmailsReviews, latest.EmailsReviews));
            }
        }
    }

    private async Task SettleMatches()
    {
        var seats = await db.MatchSeats.Where(row => row.News != null || row.RemindAt != null)
            .Select(row => new MessageSnapshot.Seat(row.MatchId, row.UserId, row.News, row.RemindAt, row.IsReminded))
            .ToListAsync();
        foreach (var seat in seats)
        {
            var latest = old.Seats.GetValueOrDefault((seat.Match, seat.User))
                ?? seat with { News = null, RemindAt = seat.RemindAt > now ? seat.RemindAt : null };

            // If the user has confirmed, or the match was moved or canceled, there's nothing to ask them.
            var remindAt = latest.RemindAt == seat.RemindAt ? seat.RemindAt : null;
            var news = latest.News == seat.News ? seat.News : null;
            var isReminded = seat.IsReminded || latest.IsReminded;
            await db.MatchSeats.Where(row => row.MatchId == seat.Match && row.UserId == seat.User)
                .ExecuteUpdateAsync(rows => rows
                    .SetProperty(row => row.News, news)
                    .SetProperty(row => row.RemindAt, remindAt)
                    .SetProperty(row => row.IsReminded, isReminded));
        }
    }
}
