using Interview.Data.Emails;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Loads an email about a match when it's sent.</summary>
internal static class MatchEmails
{
    /// <summary>Returns null if the match has moved on since it was queued, or if the user can't be emailed.</summary>
    public static async Task<MatchNotification?> Load(
        InterviewDb db, Guid user, PendingMatch pending, DateTimeOffset now)
    {
        var match = await db.Matches.Include(row => row.Seats).SingleOrDefaultAsync(row => row.Id == pending.Match);
        var seat = match?.Seats.Find(seat => seat.UserId == user);
        if (seat is null || !IsCurrent(pending.Kind, seat))
        {
            return null;
        }

        var recipient = await (
            from account in db.Accounts
            where account.Id == user && account.EmailConfirmed && account.BlockedAt == null
            join partner in db.Partners on account.Id equals partner.UserId
            select new { account.Email, partner.TimeZone }).SingleOrDefaultAsync();
        if (recipient?.Email is null)
        {
            return null;
        }

        return new MatchNotification(
            user, recipient.Email, recipient.TimeZone, pending.Kind, MatchSummary.Of(seat, now))
        {
            PartnerLevel = seat.Other?.Level ?? seat.Level,
            MustConfirm = seat.MustConfirm,
        };
    }

    private static bool IsCurrent(MatchEmailKind kind, MatchSeatRow seat) => kind switch
    {
        MatchEmailKind.Proposed => seat is { Match.State: MatchState.Proposed, HasAgreed: false },
        MatchEmailKind.Agreed => seat.Match.State == MatchState.Agreed,
        MatchEmailKind.StillGood => seat is { Match.State: MatchState.Agreed, IsReminded: true, RemindAt: not null },
        _ => seat.Match.EndedAt is not null,
    };
}
