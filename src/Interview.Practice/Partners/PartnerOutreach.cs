namespace Interview.Practice.Partners;

/// <summary>Invites three compatible partners, outside their stated hours, for an unmatched user.</summary>
internal static class PartnerOutreach
{
    private const int People = 3;
    private const int FirstHour = 8;
    private const int LastHour = 22;
    private const int AfterWork = 17;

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
        var left = others.ToList();
        var questions = new List<Offer>();
        foreach (var seeker in seekers.OrderBy(seeker => seeker.Since))
        {
            var asker = questions.Find(question => question.Partner.Id == seeker.Id)?.Seeker.Id;
            var own = left
                .Where(other => PartnerFit.CountRounds(seeker, other) > 0 && other.Id != asker)
                .OrderBy(other => Math.Abs(other.Level - seeker.Level))
                .ThenBy(other => other.Taken.Length)
                .Select(other => CreateInvitation(seeker, other, now))
                .OfType<Offer>()
                .Take(People)
                .ToList();
            left.RemoveAll(other => own.Exists(question => question.Partner.Id == other.Id));
            questions.AddRange(own);
        }

        return questions;
    }

    /// <summary>Offers one of the seeker's slots in the other user's daytime, preferably outside work.</summary>
    private static Offer? CreateInvitation(Seeker seeker, Seeker other, DateTimeOffset now) =>
        (from slot in PartnerFit.FindSlots(
            seeker.Free, PartnerFit.CountRounds(seeker, other), now + PartnerFit.GetNotice(seeker, other))
         let start = TimeZoneInfo.ConvertTime(slot.Start, other.Zone)
         where start.Hour >= FirstHour && start.TimeOfDay + slot.Period.Length <= TimeSpan.FromHours(LastHour)
             && !other.Taken.Any(slot.Period.Overlaps)
         let isAtWork = start.Hour < AfterWork && start.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday)
         orderby isAtWork, slot.Minutes descending, slot.Start
         select new Offer(seeker, other, slot)).FirstOrDefault();
}
