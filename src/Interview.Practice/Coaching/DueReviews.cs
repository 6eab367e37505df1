namespace Interview.Practice.Coaching;

/// <summary>Selects a day's reviews by FSRS due date or, near the interview, by predicted recall.</summary>
internal static class DueReviews
{
    /// <summary>The number of final days in which every missed question is reviewed once more.</summary>
    public const int LastDays = 3;

    /// <summary>With this many days left or fewer, only what was missed before is worth a review.</summary>
    public const int LastWeeks = 14;

    private const double Known = 0.9;

    /// <summary>Returns the questions to review in priority order. The caller takes as many as fit.</summary>
    public static IEnumerable<string> ListForDay(DateOnly day, StudyProgress standing, Countdown countdown)
    {
        var (left, target) = (countdown.GetDaysLeft(day), countdown.Target(day));
        var cards = standing.Cards.Values;
        var chosen = left > LastDays
            ? LeastKnownFirst(cards.Where(card => card.DueOn <= day && (left > LastWeeks || card.WasEverMissed)))
            : OnceMore().Concat(left == 1 ? [] : LeastKnownFirst(cards.Where(IsFading)));
        return chosen.Select(card => card.Question);

        // The best known come first, so the shakiest are freshest on the day.
        IEnumerable<Card> OnceMore()
        {
            var since = countdown.Days[Math.Max(0, countdown.Days.Length - LastDays)];
            var missed = LeastKnownFirst(cards.Where(card =>
                card.IsMissed || (card.WasEverMissed && card.ReviewedOn < since))).ToList();
            return missed.TakeLast((missed.Count + left - 1) / left);
        }

        // What was right yesterday doesn't come back today.
        bool IsFading(Card card) =>
            !card.WasEverMissed && card.ReviewedOn.AddDays(1) < day && KnownThen(card) < Known;

        IEnumerable<Card> LeastKnownFirst(IEnumerable<Card> some) =>
            some.OrderBy(KnownThen).ThenBy(card => card.Question, StringComparer.Ordinal);

        double KnownThen(Card card) => card.KnownOn(target, standing.Goal.Schedule);
    }
}
