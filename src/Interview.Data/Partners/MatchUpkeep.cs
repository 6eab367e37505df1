using Interview.Data.Model;
using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>What has to happen to matches while no one is looking at them.</summary>
public sealed class MatchUpkeep
{
    private readonly MatchDoor _door;

    internal MatchUpkeep(MatchDoor door)
    {
        _door = door;
    }

    /// <summary>
    /// Ends what's overdue and what's no longer allowed, asks "Still good?", shows feedback that has waited a day, and
    /// deletes old proposals that came to nothing.
    /// </summary>
    public async Task Advance(CancellationToken cancel = default)
    {
        var (due, barred, isMore) = await _door.Read(Due, cancel);
        if (due.Count == 0 && !isMore)
        {
            return;
        }

        await _door.Change(async work =>
        {
            foreach (var match in await work.Matches.Where(row => due.Contains(row.Id)).ToListAsync())
            {
                await MatchClock.Advance(work, match);
                if (barred.Contains(match.Id) && match.EndedAt is null)
                {
                    await MatchRounds.Dissolve(work, match, stays: null);
                    await Booking.End(
                        work, match, match.State == MatchState.Agreed ? MatchState.Canceled : MatchState.Withdrawn);
                }
            }

            (await WaitingFeedback(work).AsTracking().ToListAsync())
                .ForEach(seat => MatchFeedback.Show(seat, work.Now));
            return await Stale(work).ExecuteDeleteAsync();
        }, cancel);
    }

    /// <summary>Takes what people have to be emailed about; no other node gets the same.</summary>
    public async Task<IReadOnlyList<MatchLetter>> TakeNews(CancellationToken cancel = default) =>
        !await _door.Read(work => work.Db.MatchSeats.AnyAsync(seat => seat.News != null, cancel), cancel)
            ? []
            : await _door.Change(async work =>
            {
                var ids = work.Db.MatchSeats.Where(seat => seat.News != null).Select(seat => seat.MatchId);
                var seats = (await work.Matches.Where(match => ids.Contains(match.Id)).ToListAsync())
                    .SelectMany(match => match.Seats).Where(seat => seat.News is not null).ToList();
                var users = seats.ConvertAll(seat => seat.UserId);
                var readers = await (
                    from account in work.Db.Accounts
                    where users.Contains(account.Id) && account.EmailConfirmed && account.BlockedAt == null
                    join partner in work.Db.Partners on account.Id equals partner.UserId
                    select new { account.Id, account.Email, partner.TimeZone }).ToListAsync();
                List<MatchLetter> letters =
                [
                    .. from seat in seats
                       join reader in readers on seat.UserId equals reader.Id
                       where reader.Email is not null
                       select new MatchLetter(
                           reader.Id, reader.Email, reader.TimeZone, seat.News!.Value, MatchSummary.Of(seat, work.Now))
                       {
                           PartnerLevel = seat.Other?.Level ?? seat.Level,
                           MustConfirm = seat.MustConfirm,
                       },
                ];
                seats.ForEach(seat => seat.News = null);
                return letters;
            }, cancel);

    private static async Task<(List<Guid> Due, HashSet<Guid> Barred, bool IsMore)> Due(MatchWork work)
    {
        var open = await work.Matches
            .Where(match => match.State == MatchState.Proposed || match.State == MatchState.Agreed).ToListAsync();
        var ids = open.SelectMany(match => match.Seats).Select(seat => seat.UserId).Distinct().ToList();
        var people = (await work.People.Read(row => ids.Contains(row.UserId))).ToDictionary(one => one.Id);
        var barred = open
            .Where(match => match.Seats.ConvertAll(seat => people.GetValueOrDefault(seat.UserId))
                is [{ } one, { } other] && !Fit.MayMeet(one.Seeker, other.Seeker))
            .Select(match => match.Id)
            .ToHashSet();
        return (
            [.. open.Where(match => MatchClock.IsDue(match, work.Now)).Select(match => match.Id).Union(barred)],
            barred,
            await WaitingFeedback(work).AnyAsync() || await Stale(work).AnyAsync());
    }

    private static IQueryable<MatchSeatRow> WaitingFeedback(MatchWork work) =>
        work.Db.MatchSeats.Where(seat => seat.FeedbackDueAt != null && seat.FeedbackDueAt <= work.Now);

    private static IQueryable<MatchRow> Stale(MatchWork work)
    {
        var before = work.Now - Matchmaker.Week;
        return work.Db.Matches.Where(match =>
            (match.State == MatchState.Declined || match.State == MatchState.Withdrawn)
            && match.EndedAt < before && !match.Seats.Any(seat => seat.IsNeverAgain));
    }
}
