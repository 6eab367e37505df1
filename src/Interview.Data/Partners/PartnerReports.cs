using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>What people report about partners. Only operators read it.</summary>
public sealed class PartnerReports
{
    /// <summary>The longest text.</summary>
    public const int TextMost = 300;

    private readonly MatchDoor _door;

    internal PartnerReports(MatchDoor door)
    {
        _door = door;
    }

    /// <summary>Ends the match, and keeps the two apart for good. To the partner, it looks like leaving.</summary>
    /// <returns>False unless both had agreed to it, for a second report, or for a text that's too long.</returns>
    public Task<bool> Send(
        Guid user, Guid match, ReportReason reason, string text, CancellationToken cancel = default) =>
        _door.Change(user, match, async (work, seat) =>
        {
            if (seat is not { Report: null, Other: not null, Match.WasAgreed: true }
                || !Enum.IsDefined(reason) || text.Length > TextMost)
            {
                return false;
            }

            (seat.Report, seat.ReportText, seat.IsReportUnread, seat.IsNeverAgain) = (reason, text, true, true);
            if (seat.FeedbackShownAt is null)
            {
                (seat.Feedback, seat.FeedbackDueAt) = (null, null);
            }

            await MatchRooms.Leave(work, seat, canMiss: false);
            seat.OwesInterview = false;
            return true;
        }, cancel);

    /// <summary>The reports that no operator has read, oldest first.</summary>
    public async Task<IReadOnlyList<PartnerReport>> Unread(CancellationToken cancel = default) => await _door.Read(
        work => (
            from seat in work.Db.MatchSeats
            where seat.IsReportUnread
            join other in work.Db.MatchSeats on seat.MatchId equals other.MatchId
            where other.UserId != seat.UserId
            join about in work.Db.Partners on other.UserId equals about.UserId
            orderby seat.Match.StartsAt
            select new PartnerReport(
                seat.MatchId,
                seat.UserId,
                about.UserId,
                about.Name,
                seat.Match.StartsAt,
                seat.Report!.Value,
                seat.ReportText!))
            .ToListAsync(cancel),
        cancel);

    /// <summary>
    /// Notes that an operator has read a report. An account that was paused for it can take part again.
    /// </summary>
    public Task MarkRead(Guid match, Guid reporter, CancellationToken cancel = default) =>
        _door.Set(reporter, match, _ => true, seat => seat.IsReportUnread = false, cancel);
}

/// <summary>A report about a partner.</summary>
/// <param name="Match">The match in which it happened.</param>
/// <param name="By">The account that sent it.</param>
/// <param name="About">The account that it's about.</param>
/// <param name="Name">What partners call that one.</param>
/// <param name="At">When the match started.</param>
/// <param name="Reason">What happened.</param>
/// <param name="Text">The reporter's own words; may be empty.</param>
public sealed record PartnerReport(
    Guid Match, Guid By, Guid About, string Name, DateTimeOffset At, ReportReason Reason, string Text);
