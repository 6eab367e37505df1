using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Reads a user's matches, and handles their actions before and after the sessions.</summary>
public sealed class Matches(MatchStore store)
{
    /// <summary>The maximum length of a meeting link.</summary>
    public const int MaxLinkLength = 500;

    /// <summary>Returns a user's view of a match, or null if they aren't a participant.</summary>
    public Task<MatchView?> Find(Guid user, Guid match, CancellationToken cancel = default) => store.Read(
        async context =>
        {
            var seat = await context.FindSeat(user, match);
            return seat is null ? null : await MatchViewBuilder.Build(context, seat);
        },
        cancel);

    /// <summary>
    /// Returns the match to show on every page: one that needs a response, was just canceled, or is next. Returns null
    /// if there's none.
    /// </summary>
    public Task<MatchSummary?> FindNext(Guid user, CancellationToken cancel = default) => store.Read(async context =>
    {
        var now = context.Now;
        var matches = await context.QueryMatches(user)
            .Where(match => match.EndedAt == null
                || (match.StartsAt > now && match.Seats.Any(seat => seat.UserId == user && seat.IsUnaware)))
            .ToListAsync(cancel);
        var ownSeats = matches.Select(match => match.Seats.Find(seat => seat.UserId == user)!);
        return ownSeats.Select(seat => MatchSummary.Of(seat, now))
            .Where(summary => summary.State == MatchState.Agreed || summary.NeedsAnswer || summary.IsUnaware)
            .OrderByDescending(summary => IsUrgent(summary, now))
            .ThenBy(summary => summary.Time.Start)
            .FirstOrDefault();
    }, cancel);

    /// <summary>Accepts a proposal, or confirms a booked match.</summary>
    /// <param name="designs">The available design problems, most commonly asked first.</param>
    /// <param name="isShort">Whether an instant match should use short sessions.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Accept(
        Guid user,
        Guid match,
        IReadOnlyList<string> designs,
        bool isShort = false,
        CancellationToken cancel = default) =>
        store.Update(user, match, async (context, seat) =>
        {
            if (seat.Match.State == MatchState.Proposed)
            {
                if (isShort && seat.Match.Kind == MatchOrigin.Now)
                {
                    seat.Match.Minutes = TimeSlot.ShortMinutes;
                }

                await MatchBooking.Accept(context, seat, designs);
            }
            else if (context.Now >= seat.RemindAt)
            {
                seat.RemindAt = null;
                seat.News = null;
            }

            return seat.Match.EndedAt is null ? new Done() : new MatchRefusal.Ended();
        }, cancel);

    /// <summary>Proposes another time at which both are available. The partner must accept again.</summary>
    public Task<Result<Done>> Reschedule(
        Guid user, Guid match, DateTimeOffset start, CancellationToken cancel = default) =>
        store.Update(user, match, async (context, seat) =>
        {
            var both = await context.FindPair(seat);
            var times = MatchViewBuilder.ListAlternativeTimes(seat, both, context.Now);
            var slots = times.Where(time => time.Start == start).ToList();
            if (slots is not [var slot])
            {
                return new MatchRefusal.TimeUnavailable();
            }

            seat.Match.Moves++;
            var partner = both!.Value.Other;
            MatchBooking.ProposeTime(context, seat.Match, slot, wantedBy: user, isEmailed: partner.Seeker.GetsEmails);
            return new Done();
        }, cancel);

    /// <summary>Sends the partner a predefined status message.</summary>
    public Task<Result<Done>> SendNote(Guid user, Guid match, PartnerNote note, CancellationToken cancel = default) =>
        store.UpdateSeat(user, match, seat =>
        {
            if (seat.Match.State != MatchState.Agreed)
            {
                return new MatchRefusal.NotBooked();
            }

            if (!Enum.IsDefined(note))
            {
                return new MatchRefusal.InvalidChoice();
            }

            seat.Note = note;
            return new Done();
        }, cancel);

    /// <summary>Sets the meeting link, or removes it if null. Allowed only when partners are colleagues.</summary>
    public Task<Result<Done>> SetLink(Guid user, Guid match, string? link, CancellationToken cancel = default) =>
        store.Update(user, match, async (context, seat) =>
        {
            if (!context.Options.AreColleagues)
            {
                return new MatchRefusal.LinksNotAllowed();
            }

            if (seat.Match.State != MatchState.Agreed)
            {
                return new MatchRefusal.NotBooked();
            }

            var address = NormalizeLink(link);
            if (link is not null && address is null)
            {
                return new MatchRefusal.InvalidLink();
            }

            if (address?.Length > MaxLinkLength)
            {
                return new MatchRefusal.LinkTooLong(MaxLinkLength);
            }

            seat.Match.Link = address;
            await MatchSessions.NotifyRooms(context.Db, seat.Match);
            return new Done();
        }, cancel);

    /// <summary>Records a user's reason for a no-show. A connection failure clears the no-show.</summary>
    public Task<Result<Done>> ExplainNoShow(
        Guid user, Guid match, NoShowReason excuse, CancellationToken cancel = default) =>
        store.UpdateSeat(user, match, seat =>
        {
            if (seat is not { IsKept: false, Excuse: null })
            {
                return new MatchRefusal.NothingToExplain();
            }

            if (!Enum.IsDefined(excuse))
            {
                return new MatchRefusal.InvalidChoice();
            }

            seat.Excuse = excuse;
            seat.IsKept = excuse == NoShowReason.Connection ? null : false;
            return new Done();
        }, cancel);

    /// <summary>
    /// Blocks or unblocks future matches with a partner, who isn't notified. A report makes the block permanent.
    /// </summary>
    public Task<Result<Done>> SetBlocked(Guid user, Guid match, bool isBlocked, CancellationToken cancel = default) =>
        store.UpdateSeat(user, match, seat =>
        {
            if (seat.Report is not null)
            {
                return new MatchRefusal.AlreadyReported();
            }

            seat.IsNeverAgain = isBlocked;
            return new Done();
        }, cancel);

    private static bool IsUrgent(MatchSummary match, DateTimeOffset now) =>
        match.Time.Start <= now + Deadlines.ToCancel || match.NeedsAnswer || match.IsUnaware;

    /// <summary>Returns a link's absolute form, or null unless it's an HTTPS URL without credentials.</summary>
    private static string? NormalizeLink(string? link)
    {
        if (!Uri.TryCreate(link, UriKind.Absolute, out var uri))
        {
            return null;
        }

        return uri is { Scheme: "https", UserInfo: "" } ? uri.AbsoluteUri : null;
    }
}
