using System.ComponentModel;

namespace Interview.Practice.Memory;

/// <summary>
/// Estimates the review workload for a desired retention. Superseded by the app's <c>Outlook</c>, which isn't public.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ReviewLoad
{
    private const int Days = 365;
    private const int SampleSize = 1000;

    /// <summary>A chance is compared with a random whole number below this value.</summary>
    private const int ChanceScale = 1_000_000;

    /// <summary>
    /// Returns the daily reviews after a year of learning one new item a day, which equals one item's reviews in its
    /// first year.
    /// </summary>
    /// <param name="desiredRetention">The target recall probability at the next review, from 0.70 to 0.97.</param>
    /// <remarks>
    /// Averages 1,000 simulated items that are reviewed when due and recalled as often as FSRS-6 predicts with default
    /// parameters. Same-day repeats aren't counted.
    /// </remarks>
    /// <exception cref="ArgumentOutOfRangeException">The retention is outside its range.</exception>
    public static double ADay(double desiredRetention)
    {
        var schedule = new SpacedRepetition(FsrsParameters.Default, desiredRetention);
        return Enumerable.Range(0, SampleSize).Average(item => CountFirstYearReviews(schedule, (ulong)item));
    }

    private static int CountFirstYearReviews(SpacedRepetition schedule, ulong seed)
    {
        var start = DateTimeOffset.UnixEpoch;
        var state = schedule.Review(before: null, Recall.Good, start);
        var reviews = 0;
        for (var number = 0UL; state.DueAt < start.AddDays(Days); number++)
        {
            var at = state.DueAt;
            var chance = schedule.Retrievability(state, at);
            var isRemembered = SeededRandom.Below(ChanceScale, seed, number) < chance * ChanceScale;
            if (at - state.LastReviewAt >= TimeSpan.FromDays(1))
            {
                reviews++;
            }

            state = schedule.Review(state, isRemembered ? Recall.Good : Recall.Again, at);
        }

        return reviews;
    }
}
