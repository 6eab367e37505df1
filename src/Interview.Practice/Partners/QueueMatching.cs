namespace Interview.Practice.Partners;

/// <summary>The matching rules for users queued for an immediate partner.</summary>
public static class QueueMatching
{
    /// <summary>The maximum wait before the app acts as the interviewer.</summary>
    public static TimeSpan MaxWait { get; } = TimeSpan.FromMinutes(3);

    /// <summary>The time that both users have to accept a match.</summary>
    public static TimeSpan AcceptTimeout { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Returns the allowed level difference, which grows by one per minute of waiting.</summary>
    public static int Reach(DateTimeOffset since, DateTimeOffset now) => Math.Max(0, (int)(now - since).TotalMinutes);

    /// <summary>
    /// The best partner in the line, or null. <see cref="Seeker.Since"/> is when each one got in line.
    /// </summary>
    public static Offer? Offer(Seeker seeker, IEnumerable<Seeker> line, DateTimeOffset now) => line
        .Select(other => FindOfferForNow(seeker, other, now))
        .OfType<Offer>()
        .Where(offer => offer.Gap <= Math.Min(Reach(seeker.Since, now), Reach(offer.Partner.Since, now)))
        .MinBy(offer => offer.Rank);

    private static Offer? FindOfferForNow(Seeker seeker, Seeker other, DateTimeOffset now)
    {
        var sessions = PartnerFit.CountSessions(seeker, other);
        if (sessions == 0)
        {
            return null;
        }

        var nextTwoHours = new FreeTime([new Period(now, now.AddHours(2))]);
        var free = nextTwoHours.Without(seeker.Taken.Concat(other.Taken)).Periods;
        if (free.IsEmpty || free[0].Start != now)
        {
            return null;
        }

        return TimeSlot.Within(free[0], sessions) is { } slot ? new Offer(seeker, other, slot) : null;
    }
}
