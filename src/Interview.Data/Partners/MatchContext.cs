using Interview.Data.Model;
using Interview.Data.Outages;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>The context for one read or update of matches.</summary>
internal sealed class MatchContext(
    InterviewDb db, PartnerOptions options, DateTimeOffset now, bool isChange, Outage? latestOutage)
{
    public InterviewDb Db => db;

    public PartnerOptions Options => options;

    public DateTimeOffset Now => now;

    public PartnerUserReader People { get; } = new(db, options, now) { IsTracking = isChange };

    /// <summary>All matches, with their seats.</summary>
    public IQueryable<MatchRow> Matches => db.Matches.Include(match => match.Seats)
        .AsTracking(isChange ? QueryTrackingBehavior.TrackAll : QueryTrackingBehavior.NoTracking);

    /// <summary>Queries the matches in which a user has a seat.</summary>
    public IQueryable<MatchRow> QueryMatches(Guid user) => Matches.Where(match =>
        db.MatchSeats.Where(seat => seat.UserId == user).Select(seat => seat.MatchId).Contains(match.Id));

    /// <summary>Returns a user's seat in a match, or null if they have none.</summary>
    public async Task<MatchSeatRow?> FindSeat(Guid user, Guid match)
    {
        var found = await Matches.SingleOrDefaultAsync(row => row.Id == match);
        if (found is null)
        {
            return null;
        }

        OutageGrace.Apply(found, latestOutage);
        return found.Seats.Find(seat => seat.UserId == user);
    }

    /// <summary>Returns the seat's user and their partner, or null if the partner has deleted their account.</summary>
    public Task<(PartnerUser Own, PartnerUser Other)?> FindPair(MatchSeatRow seat) =>
        FindPair(seat.UserId, seat.Other?.UserId);

    /// <summary>Returns two users in the given order, or null if either has no profile.</summary>
    public async Task<(PartnerUser Own, PartnerUser Other)?> FindPair(Guid own, Guid? other)
    {
        var people = await People.Read(row => row.UserId == own || row.UserId == other);
        if (people is not [var first, var second])
        {
            return null;
        }

        return first.Id == own ? (first, second) : (second, first);
    }
}
