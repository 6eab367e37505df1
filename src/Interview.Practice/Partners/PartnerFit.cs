using System.Collections.Immutable;

namespace Interview.Practice.Partners;

/// <summary>Determines which users can be partners, and when. Topic preferences never block a match.</summary>
/// <remarks>content/docs/mocks-reference.md has the rules of this folder in words.</remarks>
public static class PartnerFit
{
    private const int NoticeHoursWithEmails = 4;
    private const int NoticeHoursWithoutEmails = 12;

    private static readonly TimeSpan HalfHour = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    /// <summary>The minimum notice for two users who have no later time in common.</summary>
    public static TimeSpan ShortNotice { get; } = TimeSpan.FromHours(2);

    /// <summary>Determines whether two users may meet. A team's members never meet its candidates.</summary>
    public static bool MayMeet(Seeker seeker, Seeker other) =>
        seeker.Id != other.Id
        && Overlap(seeker.Circles, other.Circles)
        && !Overlap(seeker.Teams, other.Applications)
        && !Overlap(other.Teams, seeker.Applications);

    /// <summary>Returns the number of sessions that two users would have, or 0 if they're incompatible.</summary>
    public static int CountSessions(Seeker seeker, Seeker other)
    {
        var shareLanguage = (seeker.Languages & other.Languages) != 0;
        if (!shareLanguage || !MayMeet(seeker, other) || EitherAvoids(seeker, other))
        {
            return 0;
        }

        var sessions = 0;
        if (seeker.WantsToAsk && other.WantsToAnswer)
        {
            sessions++;
        }

        if (other.WantsToAsk && seeker.WantsToAnswer)
        {
            sessions++;
        }

        return sessions;
    }

    /// <summary>Offers two users their longest, then earliest, slot, or returns null if they can't meet.</summary>
    public static Offer? FindOffer(Seeker seeker, Seeker other, DateTimeOffset now)
    {
        var sessions = CountSessions(seeker, other);
        if (sessions == 0)
        {
            return null;
        }

        var common = seeker.Free.Intersect(other.Free);
        if (common.Periods.IsEmpty)
        {
            return null;
        }

        var slot = FindBest(common, sessions, now + GetNotice(seeker, other))
            ?? FindBest(common, sessions, now + ShortNotice);
        if (slot is null)
        {
            return null;
        }

        var lastPeriod = common.Periods.Last(period => period.Length >= Hour);
        return new Offer(seeker, other, slot.Value) { LastStart = lastPeriod.End - Hour };
    }

    /// <summary>Returns an offer for each compatible partner, best first.</summary>
    public static IEnumerable<Offer> FindOffers(Seeker seeker, IEnumerable<Seeker> others, DateTimeOffset now) =>
        others.Select(other => FindOffer(seeker, other, now)).OfType<Offer>().OrderBy(offer => offer.Rank);

    /// <summary>Returns the advance notice that two users need for a match.</summary>
    public static TimeSpan GetNotice(Seeker seeker, Seeker other) =>
        TimeSpan.FromHours(seeker.GetsEmails && other.GetsEmails ? NoticeHoursWithEmails : NoticeHoursWithoutEmails);

    /// <summary>Returns the hourly slots within free time, starting no sooner than the given time.</summary>
    public static IEnumerable<TimeSlot> FindSlots(FreeTime free, int sessions, DateTimeOffset earliest) =>
        from period in free.Periods
        let rest = RestFrom(period, earliest)
        from hours in Enumerable.Range(0, Math.Max(0, (int)rest.Length.TotalHours))
        select TimeSlot.Within(rest with { Start = rest.Start.AddHours(hours) }, sessions)!.Value;

    private static bool EitherAvoids(Seeker seeker, Seeker other) =>
        seeker.Avoids.Contains(other.Id) || other.Avoids.Contains(seeker.Id);

    private static TimeSlot? FindBest(FreeTime free, int sessions, DateTimeOffset earliest)
    {
        TimeSlot? best = null;
        foreach (var period in free.Periods)
        {
            var slot = TimeSlot.Within(RestFrom(period, earliest), sessions);
            if (slot?.Minutes > (best?.Minutes ?? 0))
            {
                best = slot;
            }
        }

        return best;
    }

    /// <summary>The rest of a period, from the next :00 or :30 of UTC on.</summary>
    private static Period RestFrom(Period period, DateTimeOffset earliest)
    {
        var startTicks = Math.Max(period.Start.UtcTicks, earliest.UtcTicks);
        var halfHoursRoundedUp = (startTicks + HalfHour.Ticks - 1) / HalfHour.Ticks;
        return period with { Start = new DateTimeOffset(halfHoursRoundedUp * HalfHour.Ticks, TimeSpan.Zero) };
    }

    /// <summary>Determines whether two arrays overlap. Uses a loop: 1,000 users mean a million calls.</summary>
    private static bool Overlap<T>(ImmutableArray<T> some, ImmutableArray<T> others)
    {
        for (var index = 0; index < some.Length; index++)
        {
            if (others.Contains(some[index]))
            {
                return true;
            }
        }

        return false;
    }
}
