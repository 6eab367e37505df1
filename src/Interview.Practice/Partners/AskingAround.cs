namespace Interview.Practice.Partners;

/// <summary>For someone whom no one fits: asks three who would, at a time that they haven't marked.</summary>
internal static class AskingAround
{
    private const int People = 3;
    private const int FirstHour = 8;
    private const int LastHour = 22;
    private const int AfterWork = 17;

    /// <summary>From one try for a person to the next.</summary>
    public static TimeSpan Every { get; } = TimeSpan.FromHours(6);

    /// <summary>From one question to a person to the next.</summary>
    public static TimeSpan Rest { get; } = TimeSpan.FromDays(1);

    /// <summary>Whether no one who waits fits someone. If one at another level does, they're paired in time.</summary>
    public static bool IsAlone(Seeker seeker, IEnumerable<Seeker> waiting, DateTimeOffset now) =>
        !waiting.Any(other => Fit.Offer(seeker, other, now) is not null);

    /// <summary>The questions for some people, those who have waited longest first. No one gets two.</summary>
    /// <param name="seekers">Those whom no one fits.</param>
    /// <param name="others">Those who may get a question now.</param>
    /// <param name="now">The time.</param>
    public static IReadOnlyList<Offer> Questions(
        IEnumerable<Seeker> seekers, IEnumerable<Seeker> others, DateTimeOffset now)
    {
        var (left, questions) = (others.ToList(), new List<Offer>());
        foreach (var seeker in seekers.OrderBy(seeker => seeker.Since))
        {
            var asker = questions.Find(question => question.Partner.Id == seeker.Id)?.Seeker.Id;
            var own = left
                .Where(other => Fit.Rounds(seeker, other) > 0 && other.Id != asker)
                .OrderBy(other => Math.Abs(other.Level - seeker.Level))
                .ThenBy(other => other.Taken.Length)
                .Select(other => Question(seeker, other, now))
                .OfType<Offer>()
                .Take(People)
                .ToList();
            left.RemoveAll(other => own.Exists(question => question.Partner.Id == other.Id));
            questions.AddRange(own);
        }

        return questions;
    }

    /// <summary>One of the seeker's times that's in the other's day, and outside of work if possible.</summary>
    private static Offer? Question(Seeker seeker, Seeker other, DateTimeOffset now) =>
        (from slot in Fit.Slots(seeker.Free, Fit.Rounds(seeker, other), now + Fit.Notice(seeker, other))
         let start = TimeZoneInfo.ConvertTime(slot.Start, other.Zone)
         where start.Hour >= FirstHour && start.TimeOfDay + slot.Period.Length <= TimeSpan.FromHours(LastHour)
             && !other.Taken.Any(slot.Period.Overlaps)
         let isAtWork = start.Hour < AfterWork && start.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday)
         orderby isAtWork, slot.Minutes descending, slot.Start
         select new Offer(seeker, other, slot)).FirstOrDefault();
}
