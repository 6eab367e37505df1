namespace Interview.Practice.Partners;

/// <summary>Invites three compatible partners, outside their stated hours, for an unmatched user.</summary>
public static class PartnerOutreach
{
    private const int MaxInvitations = 3;
    private const int FirstHour = 8;
    private const int LastHour = 22;
    private const int EndOfWorkHour = 17;

    /// <summary>The interval between attempts for one unmatched user.</summary>
    public static TimeSpan RetryInterval { get; } = TimeSpan.FromHours(6);

    /// <summary>The minimum interval between invitations to one user.</summary>
    public static TimeSpan Cooldown { get; } = TimeSpan.FromDays(1);

    /// <summary>Determines whether no waiting user is compatible. Other levels count: they pair later.</summary>
    public static bool IsAlone(Seeker seeker, IEnumerable<Seeker> waiting, DateTimeOffset now) =>
        !waiting.Any(other => PartnerFit.FindOffer(seeker, other, now) is not null);

    /// <summary>Creates invitations, longest-waiting user first, with at most one per recipient.</summary>
    /// <param name="seekers">The unmatched users.</param>
    /// <param name="others">The users who may be invited now.</param>
    public static IReadOnlyList<Offer> CreateInvitations(
        IEnumerable<Seeker> seekers, IEnumerable<Seeker> others, DateTimeOffset now)
    {
        var uninvited = others.ToList();
        var invitations = new List<Offer>();
        foreach (var seeker in seekers.OrderBy(seeker => seeker.Since))
        {
            // A seeker doesn't invite back the user who has just invited them.
            var inviterId = invitations.Find(invitation => invitation.Partner.Id == seeker.Id)?.Seeker.Id;
            var sent = uninvited
                .Where(other => PartnerFit.CountSessions(seeker, other) > 0 && other.Id != inviterId)
                .OrderBy(other => Math.Abs(other.Level - seeker.Level))
                .ThenBy(other => other.Taken.Length)
                .Select(other => CreateInvitation(seeker, other, now))
                .OfType<Offer>()
                .Take(MaxInvitations)
                .ToList();
            uninvited.RemoveAll(other => sent.Exists(invitation => invitation.Partner.Id == other.Id));
            invitations.AddRange(sent);
        }

        return invitations;
    }

    /// <summary>Offers one of the seeker's slots in the other user's daytime, preferably outside work.</summary>
    private static Offer? CreateInvitation(Seeker seeker, Seeker other, DateTimeOffset now)
    {
        var sessions = PartnerFit.CountSessions(seeker, other);
        var earliest = now + PartnerFit.GetNotice(seeker, other);
        var offers =
            from slot in PartnerFit.FindSlots(seeker.Free, sessions, earliest)
            let localStart = TimeZoneInfo.ConvertTime(slot.Start, other.Zone)
            where IsInDaytime(localStart, slot.Period.Length)
            where !other.Taken.Any(slot.Period.Overlaps)
            let isOutsideWork = localStart.Hour >= EndOfWorkHour || IsWeekend(localStart)
            orderby isOutsideWork descending, slot.Minutes descending, slot.Start
            select new Offer(seeker, other, slot);
        return offers.FirstOrDefault();
    }

    private static bool IsInDaytime(DateTimeOffset localStart, TimeSpan length) =>
        localStart.Hour >= FirstHour && localStart.TimeOfDay + length <= TimeSpan.FromHours(LastHour);

    private static bool IsWeekend(DateTimeOffset time) => time.DayOfWeek is DayOfWeek.Saturday or DayOfWeek.Sunday;
}
