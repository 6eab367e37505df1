using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Someone's matches, and what they can do about one before and after its rounds.</summary>
/// <remarks>A change returns false if they have no seat in the match, or if it isn't the time for it.</remarks>
public sealed class Matches
{
    /// <summary>The longest meeting link.</summary>
    public const int LinkMost = 500;

    private readonly MatchStore _store;

    internal Matches(MatchStore store)
    {
        _store = store;
    }

    /// <summary>A match as someone may see it; null if they have no seat in it.</summary>
    public Task<MatchView?> Find(Guid user, Guid match, CancellationToken cancel = default) => _store.Read(
        async work =>
            await work.FindSeat(user, match) is { } seat ? await MatchViewBuilder.Build(work, seat) : null, cancel);

    /// <summary>
    /// What every page shows: a match that needs an answer, was just called off, or is next; or null.
    /// </summary>
    public Task<MatchSummary?> Next(Guid user, CancellationToken cancel = default) => _store.Read(async work =>
    {
        var now = work.Now;
        var matches = await work.QueryMatches(user)
            .Where(match => match.EndedAt == null
                || (match.StartsAt > now && match.Seats.Any(seat => seat.UserId == user && seat.IsUnaware)))
            .ToListAsync(cancel);
        return matches.Select(match => MatchSummary.Of(match.Seats.Find(seat => seat.UserId == user)!, now))
            .Where(summary => summary.State == MatchState.Agreed || summary.NeedsAnswer || summary.IsUnaware)
            .OrderByDescending(
                summary => summary.Time.Start <= now + Deadlines.ToCancel || summary.NeedsAnswer || summary.IsUnaware)
            .ThenBy(summary => summary.Time.Start)
            .FirstOrDefault();
    }, cancel);

    /// <summary>Says yes to a proposal, or "Still good" to a match.</summary>
    /// <param name="user">Who says it.</param>
    /// <param name="match">The match.</param>
    /// <param name="designs">What they can be asked to design, the most asked first.</param>
    /// <param name="isShort">Whether two from the line have time only for short rounds.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<bool> Agree(
        Guid user,
        Guid match,
        IReadOnlyList<string> designs,
        bool isShort = false,
        CancellationToken cancel = default) =>
        _store.Update(user, match, async (work, seat) =>
        {
            if (seat.Match.State == MatchState.Proposed)
            {
                seat.Match.Minutes = isShort && seat.Match.Kind == MatchOrigin.Now ? Slot.Short : seat.Match.Minutes;
                await MatchBooking.Accept(work, seat, designs);
            }
            else if (work.Now >= seat.RemindAt)
            {
                (seat.RemindAt, seat.News) = (null, null);
            }

            return seat.Match.EndedAt is null;
        }, cancel);

    /// <summary>Proposes another time that both have marked. The partner has to say yes again.</summary>
    public Task<bool> Move(Guid user, Guid match, DateTimeOffset start, CancellationToken cancel = default) =>
        _store.Update(user, match, async (work, seat) =>
        {
            var both = await work.FindPair(seat);
            var times = MatchViewBuilder.ListAlternativeTimes(seat, both, work.Now);
            if (times.Where(time => time.Start == start).ToList() is not [var slot])
            {
                return false;
            }

            seat.Match.Moves++;
            MatchBooking.ProposeTime(work, seat.Match, slot, wantedBy: user, both!.Value.Other.Seeker.GetsEmails);
            return true;
        }, cancel);

    /// <summary>Sends the partner a ready-made note.</summary>
    public Task<bool> Tell(
        Guid user, Guid match, PartnerNote note, CancellationToken cancel = default) => _store.UpdateSeatIf(
        user,
        match,
        seat => seat.Match.State == MatchState.Agreed && Enum.IsDefined(note),
        seat => seat.Note = note,
        cancel);

    /// <summary>Sets the meeting link of two colleagues, or removes it with null. Strangers can't.</summary>
    public Task<bool> SetLink(Guid user, Guid match, string? link, CancellationToken cancel = default) =>
        _store.Update(user, match, async (work, seat) =>
        {
            var address = Uri.TryCreate(link, UriKind.Absolute, out var uri) && uri is { Scheme: "https", UserInfo: "" }
                ? uri.AbsoluteUri
                : null;
            if (!work.Options.AreColleagues || seat.Match.State != MatchState.Agreed
                || (link is not null && address is not { Length: <= LinkMost }))
            {
                return false;
            }

            seat.Match.Link = address;
            await MatchRounds.NotifyRooms(work.Db, seat.Match);
            return true;
        }, cancel);

    /// <summary>Says what happened after a miss. A lost connection takes the miss back.</summary>
    public Task<bool> Explain(
        Guid user, Guid match, Excuse excuse, CancellationToken cancel = default) => _store.UpdateSeatIf(
        user,
        match,
        seat => seat is { IsKept: false, Excuse: null } && Enum.IsDefined(excuse),
        seat => (seat.Excuse, seat.IsKept) = (excuse, excuse == Excuse.Connection ? null : false),
        cancel);

    /// <summary>
    /// Keeps two apart for good, or takes that back. The partner isn't told. After a report, it stays.
    /// </summary>
    public Task<bool> NeverAgain(Guid user, Guid match, bool isNever, CancellationToken cancel = default) =>
        _store.UpdateSeatIf(user, match, seat => seat.Report is null, seat => seat.IsNeverAgain = isNever, cancel);
}
