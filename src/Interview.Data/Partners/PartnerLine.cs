using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>The line of those who want a partner right now. Someone is in it only while their page says so.</summary>
public sealed class PartnerLine
{
    /// <summary>How long a page's word holds; it repeats it every few seconds.</summary>
    private static readonly TimeSpan Holds = TimeSpan.FromSeconds(20);

    private readonly MatchDoor _door;

    internal PartnerLine(MatchDoor door)
    {
        _door = door;
    }

    /// <summary>Puts someone in line, or keeps them there, and proposes a match if someone else fits.</summary>
    /// <returns>Where they stand; null if they can't take part.</returns>
    public Task<LinePlace?> Stay(Guid user, CancellationToken cancel = default) => _door.Change(async work =>
    {
        var now = work.Now;
        var line = await work.People.Read(row => row.UserId == user || row.InLineUntil > now);
        if (line.Find(one => one.Id == user) is not { Access: PartnerAccess.Open } own)
        {
            return null;
        }

        // A page in a background tab is slow to speak up, and keeps its place all the same.
        own.Row.InLineSince = now < own.Row.InLineUntil + Deadlines.Silence ? own.Row.InLineSince : now;
        foreach (var seat in line.SelectMany(one => one.Seats).Where(seat => seat.Match.Kind == MatchOrigin.Now))
        {
            await MatchClock.Advance(work, seat.Match);
        }

        var others = line.FindAll(other => Current(other, now) is null && Fit.Rounds(own.Seeker, other.Seeker) > 0);
        var match = Current(own, now) ?? Propose(work, own, others);
        own.Row.InLineUntil = own.Seats.Any(seat => seat.MatchId == match && seat.Match.State == MatchState.Agreed)
            ? own.Row.InLineUntil
            : now + Holds;
        return new LinePlace(own.Row.Level, others.Count, match)
        {
            Reach = WaitingLine.Reach(own.Row.InLineSince, now),
            WantsToAnswer = own.Seeker.WantsToAnswer,
        };
    }, cancel);

    /// <summary>Takes someone out of the line.</summary>
    public Task Leave(Guid user, CancellationToken cancel = default) => _door.Change(
        work => work.Db.Partners.Where(row => row.UserId == user)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.InLineUntil, DateTimeOffset.UnixEpoch)),
        cancel);

    /// <summary>The open match from the line, or another one whose room is open.</summary>
    private static Guid? Current(Person person, DateTimeOffset now) => person.Seats
        .FirstOrDefault(seat => seat.Match is { EndedAt: null, Kind: MatchOrigin.Now }
            || (seat.Match.State == MatchState.Agreed && now >= seat.Match.StartsAt - Deadlines.ToPrepare))?.MatchId;

    private static Guid? Propose(MatchWork work, Person own, List<Person> others) =>
        WaitingLine.Offer(InLine(own), others.Select(InLine), work.Now) is { } offer
            ? Booking.Propose(
                work,
                MatchOrigin.Now,
                (own, others.Find(one => one.Id == offer.Partner.Id)!),
                offer.Slot,
                isWanted: false).Id
            : null;

    private static Seeker InLine(Person person) => person.Seeker with { Since = person.Row.InLineSince };
}
