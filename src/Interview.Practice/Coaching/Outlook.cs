using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>A forecast of the study plan, assuming that the learner keeps their current pace.</summary>
/// <param name="Days">The lists of the days ahead: up to the interview, or a few without a date.</param>
/// <param name="Omitted">The topics that won't fit before the interview, in order. Empty without a date.</param>
public sealed record Outlook(ImmutableArray<DayList> Days, ImmutableArray<SyllabusTopic> Omitted)
{
    public const int PreviewDays = 4;

    private const int DaysWithoutDate = 30;

    /// <summary>Simulates the rest of a day and the days after it.</summary>
    /// <param name="today">The current day's list, with its finished items checked off.</param>
    /// <param name="progress">The learner's progress, which is advanced in place to the interview date.</param>
    internal static Outlook Forecast(DayList today, StudyProgress progress, Countdown countdown)
    {
        // The simulation starts topics, so they're listed before it runs.
        var unstarted = progress.Unstarted.ToList();
        var days = Simulate(today, progress, countdown).ToImmutableArray();
        if (countdown.Interview is null)
        {
            return new Outlook(days, Omitted: []);
        }

        var planned = days.Prepend(today)
            .SelectMany(list => list.Left)
            .Where(item => item.Activity == Activity.NewTopics)
            .SelectMany(item => item.Subjects);
        var omitted = unstarted.ExceptBy(planned, topic => topic.Slug, StringComparer.Ordinal);
        return new Outlook(days, [.. omitted]);
    }

    internal static IEnumerable<DayList> Simulate(DayList today, StudyProgress progress, Countdown countdown)
    {
        var learner = new ExpectedLearner(progress);
        learner.Do(today);
        foreach (var day in ListDaysAfter(today.Day, countdown))
        {
            var list = DayPlanner.Plan(day, progress, countdown);
            yield return list;
            learner.Do(list);
        }
    }

    private static IEnumerable<DateOnly> ListDaysAfter(DateOnly today, Countdown countdown)
    {
        if (countdown.Interview is null)
        {
            return Enumerable.Range(1, DaysWithoutDate - 1).Select(today.AddDays);
        }

        return countdown.Days.Where(day => day > today);
    }
}
