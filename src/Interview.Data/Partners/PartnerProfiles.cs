using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Preferences;
using Interview.Practice.Partners;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Partners;

/// <summary>Stores users' partner practice profiles and availability.</summary>
public sealed class PartnerProfiles(MatchStore store)
{
    private const int MaxOffers = 4;

    /// <summary>Users can set their availability for the next seven days, in any time zone.</summary>
    private static readonly TimeSpan AvailabilityHorizon = TimeSpan.FromDays(9);

    /// <summary>Loads the data for a user's partner search page.</summary>
    public Task<PartnerHome> GetHome(Guid? user, CancellationToken cancel = default) => store.Read(async context =>
    {
        if (context.Options.Scope == PartnerScope.Off)
        {
            return new PartnerHome(PartnerAccess.Off);
        }

        if (user is not { } id)
        {
            return new PartnerHome(PartnerAccess.NoAccount);
        }

        var now = context.Now;
        var all = await context.People.Read(row => row.UserId == id || row.ActiveUntil > now || row.InLineUntil > now);
        var own = all.Find(person => person.Id == id);
        if (own is null)
        {
            return new PartnerHome(await context.People.GetAccessWithoutProfile(id));
        }

        var compatible = all.FindAll(other => PartnerFit.CountSessions(own.Seeker, other.Seeker) > 0);
        return BuildHome(own, compatible, now);
    }, cancel);

    /// <summary>Validates and saves a user's partner profile.</summary>
    /// <returns>A validation error, or null if the profile was saved.</returns>
    public Task<string?> Save(Guid user, PartnerProfile profile, CancellationToken cancel = default) =>
        store.Update(async context =>
        {
            if (await Validate(context, user, profile) is { } fault)
            {
                return fault;
            }

            var row = await context.Db.Partners.AsTracking()
                .SingleOrDefaultAsync(partnerRow => partnerRow.UserId == user);
            if (row is null)
            {
                row = new PartnerRow { UserId = user, Name = "", CalendarKey = MockSessions.CreateKey() };
                context.Db.Partners.Add(row);
            }

            row.Name = profile.Name;
            row.Level = profile.Level;
            row.Languages = profile.Languages;
            row.Turns = profile.Turns;
            row.Wish = profile.Wish;
            row.TakesQuestions = profile.TakesQuestions;
            row.IsAdult = profile.IsAdult;
            return null;
        }, cancel);

    /// <summary>Replaces a user's available hours, ignoring any that are past or too far ahead.</summary>
    public Task<Result<Done>> SetAvailability(
        Guid user, IEnumerable<DateTime> hours, string zone, CancellationToken cancel = default) =>
        store.Update<Result<Done>>(async context =>
        {
            var timeZone = TimeZones.Find(zone);
            if (timeZone is null)
            {
                return new MatchRefusal.UnknownTimeZone();
            }

            var own = await context.People.Find(user);
            if (own is null)
            {
                return MatchRefusal.Missing;
            }

            var localNow = TimeZoneInfo.ConvertTime(context.Now, timeZone).DateTime;
            var upcomingHours = hours.Where(hour => hour > localNow && hour < localNow + AvailabilityHorizon).ToList();
            var row = own.Row;
            var formattedHours = upcomingHours.Order().Select(MarkedHours.FormatHour).Distinct(StringComparer.Ordinal);
            row.Hours = string.Join(' ', formattedHours);
            row.TimeZone = zone;
            if (row.IsLooking)
            {
                row.ActiveUntil = context.Now + Matchmaker.ActiveDuration;
            }

            var free = FreeTime.Of(upcomingHours, timeZone);
            var outdated =
                own.Seats.Where(seat => HasPendingInvitation(seat) && !free.Contains(seat.Match.Slot.Period));
            foreach (var seat in outdated)
            {
                await MatchBooking.End(context, seat.Match, MatchState.Withdrawn, by: seat);
            }

            return new Done();
        }, cancel);

    /// <summary>Rotates the key in a user's calendar URL. The old URL stops working.</summary>
    public Task ReplaceCalendarKey(Guid user, CancellationToken cancel = default)
    {
        var key = MockSessions.CreateKey();
        return store.Update(
            context => context.Db.Partners.Where(row => row.UserId == user)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.CalendarKey, key)),
            cancel);
    }

    /// <summary>Lists the agreed and completed matches for a calendar key, or returns null if it's unknown.</summary>
    public async Task<IReadOnlyList<MatchSummary>?> FindCalendar(
        string key, CancellationToken cancel = default) => await store.Read(
        async context =>
        {
            var owners = await context.People.Read(row => row.CalendarKey == key);
            if (owners is not [var owner] || owner.Access == PartnerAccess.NoAccount)
            {
                return null;
            }

            return ListSummaries(owner, context.Now)
                .FindAll(match => match.State is MatchState.Agreed or MatchState.Held);
        },
        cancel);

    /// <summary>
    /// Determines whether the app has invited someone to this time on the user's behalf, so that one acceptance would
    /// book it.
    /// </summary>
    private static bool HasPendingInvitation(MatchSeatRow seat) =>
        seat is { HasAgreed: true, Match: { State: MatchState.Proposed, Kind: MatchOrigin.Asked, Moves: 0 } };

    private static async Task<string?> Validate(MatchContext context, Guid user, PartnerProfile profile)
    {
        // Any other result is a reason that having a profile wouldn't fix.
        var isEligible = await context.People.GetAccessWithoutProfile(user) == PartnerAccess.NoProfile;
        if (!isEligible)
        {
            return "Matching isn't available for your account.";
        }

        if (!profile.HasValidName)
        {
            return $"Enter a name of up to {PartnerProfile.MaxNameLength} letters, without digits or links.";
        }

        if (profile.Languages <= Languages.None)
        {
            return "Choose at least one language.";
        }

        if (!Enum.IsDefined(profile.Level) || !Enum.IsDefined(profile.Turns))
        {
            return "Choose a level and your role.";
        }

        if (!profile.IsAdult && context.Options.Scope == PartnerScope.Everyone)
        {
            return "You have to be 18 or older.";
        }

        return null;
    }

    private static List<(DateTimeOffset Start, DateTimeOffset End)> ListFreePeriods(PartnerUser person) =>
        [.. person.Seeker.Free.Periods.Select(period => (period.Start, period.End))];

    private static List<MatchSummary> ListSummaries(PartnerUser person, DateTimeOffset now) =>
        [.. person.Seats.Select(seat => MatchSummary.Of(seat, now)).OrderBy(match => match.Time.Start)];

    private static PartnerHome BuildHome(PartnerUser own, List<PartnerUser> compatible, DateTimeOffset now)
    {
        var row = own.Row;
        var waiting =
            compatible.Where(other => other.IsWaiting && other.Row.ActiveUntil > now).ToDictionary(user => user.Id);
        var profile = new PartnerProfile(row.Name, row.Level, row.Languages)
        {
            Turns = row.Turns,
            Wish = row.Wish,
            IsAdult = row.IsAdult,
            TakesQuestions = row.TakesQuestions,
        };
        var offers = PartnerFit.FindOffers(own.Seeker, waiting.Values.Select(other => other.Seeker), now)
            .DistinctBy(offer => (offer.Slot.Start, offer.Partner.Level))
            .Select(offer =>
                new PartnerOffer(MatchTime.Of(offer.Slot), PartnerCard.Of(waiting[offer.Partner.Id], own)));
        return new PartnerHome(own.Access, profile)
        {
            TimeZone = row.TimeZone,
            Hours = [.. MarkedHours.Parse(row.Hours.Split(' '))],
            Others = [.. waiting.Values.Select(ListFreePeriods)],
            Offers = own.CanBook && own.IsUndecided ? [.. offers.Take(MaxOffers)] : [],
            IsLooking = row.IsLooking && row.ActiveUntil > now,
            CanBook = own.CanBook,
            OnlyNowUntil = own.Reliability.OnlyNowUntil,
            Record = (own.Reliability.Kept, own.Reliability.Count),
            Matches = ListSummaries(own, now),
            InLine = compatible.Count(other => other.Row.InLineUntil > now),
            GetsEmails = own.Seeker.GetsEmails,
            CalendarKey = row.CalendarKey,
        };
    }
}
