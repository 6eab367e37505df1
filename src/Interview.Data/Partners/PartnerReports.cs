using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Stores users' reports about partners. Only operators can read them.</summary>
public sealed class PartnerReports(MatchStore store)
{
    /// <summary>The maximum length of a report's text.</summary>
    public const int MaxTextLength = 300;

    /// <summary>
    /// Reports a partner, ends the match, and blocks rematches. The partner sees only that the user left.
    /// </summary>
    public Task<Result<Done>> Send(
        Guid user, Guid match, ReportReason reason, string text, CancellationToken cancel = default) =>
        store.Update(user, match, async (context, seat) =>
        {
            if (FindRefusal(seat, reason, text) is { } refusal)
            {
                return refusal;
            }

            seat.Report = reason;
            seat.ReportText = text;
            seat.IsReportUnread = true;
            seat.IsNeverAgain = true;

            // Pending feedback is never shown. Deleting it would reveal the report in the partner's data export.
            seat.FeedbackDueAt = null;
            await MatchRooms.Leave(context, seat, canMiss: false);
            seat.OwesInterview = false;
            return new Done();
        }, cancel);

    /// <summary>Lists the reports that no operator has read, oldest first.</summary>
    public async Task<IReadOnlyList<PartnerReport>> ListUnread(CancellationToken cancel = default) => await store.Read(
        context => (
            from seat in context.Db.MatchSeats
            where seat.IsReportUnread
            let about = seat.Match.Seats
                .Where(other => other.UserId != seat.UserId).Select(other => (Guid?)other.UserId).FirstOrDefault()
            orderby seat.Match.StartsAt
            select new PartnerReport(
                seat.MatchId,
                seat.UserId,
                about,
                context.Db.Partners.Where(row => row.UserId == about).Select(row => row.Name).FirstOrDefault(),
                seat.Match.StartsAt,
                seat.Report!.Value,
                seat.ReportText!))
            .ToListAsync(cancel),
        cancel);

    /// <summary>Marks a report as read, which lifts any pause in matching that it caused.</summary>
    public Task MarkRead(Guid match, Guid reporter, CancellationToken cancel = default) =>
        store.UpdateSeat(reporter, match, seat =>
        {
            seat.IsReportUnread = false;
            return new Done();
        }, cancel);

    private static MatchRefusal? FindRefusal(MatchSeatRow seat, ReportReason reason, string text)
    {
        if (seat.Report is not null)
        {
            return new MatchRefusal.AlreadyReported();
        }

        if (seat.Other is null)
        {
            return new MatchRefusal.PartnerDeleted();
        }

        if (!seat.Match.WasAgreed)
        {
            return new MatchRefusal.NotBooked();
        }

        if (!Enum.IsDefined(reason))
        {
            return new MatchRefusal.InvalidChoice();
        }

        return text.Length > MaxTextLength ? new MatchRefusal.ReportTooLong(MaxTextLength) : null;
    }
}

/// <summary>A report about a partner.</summary>
/// <param name="Match">The match in which it happened.</param>
/// <param name="By">The reporter's account.</param>
/// <param name="About">The reported account, or null if it was deleted.</param>
/// <param name="Name">The reported user's display name, or null if the account was deleted.</param>
/// <param name="At">When the match started.</param>
/// <param name="Text">The reporter's own words; may be empty.</param>
public sealed record PartnerReport(
    Guid Match, Guid By, Guid? About, string? Name, DateTimeOffset At, ReportReason Reason, string Text);
