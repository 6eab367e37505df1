using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>A forecast of the study plan, assuming that the learner keeps their current pace.</summary>
/// <param name="Days">The lists of the days ahead: up to the interview, or a few without a date.</param>
/// <param name="Omitted">The topics that won't fit before the interview, in order. Empty without a date.</param>
internal sealed record Outlook(ImmutableArray<DayList> Days, ImmutableArray<SyllabusTopic> Omitted)
{
    public const int PreviewDays = 4;

    private const int DaysWithoutDate = 30;

    /// <summary>Simulates the rest of a day and the days after it.</summary>
    /// <param name="today">The list of that day, checked off.</param>
    /// <param name="progress">The learner's progress, which is advanced in place to the interview date.</param>
    public static Outlook Forecast(DayList today, StudyProgress progress, Countdown countdown)
    {
        var unmet = progress.Unstarted.ToList();
        var days = Simulate(today, progress, countdown).ToImmutableArray();
        var planned = days.Prepend(today).SelectMany(list => list.Left)
            .Where(item => item.Activity == Activity.NewTopics).SelectMany(item => item.Subjects);
        var omitted = unmet.ExceptBy(planned, topic => topic.Slug, StringComparer.Ordinal);
        return new Outlook(days, countdown.Interview is null ? [] : [.. omitted]);
    }

    public static IEnumerable<DayList> Simulate(DayList today, StudyProgress progress, Countdown countdown)
    {
        var learner = new ExpectedLearner(progress);
        learner.Do(today);
        foreach (var day in countdown.Interview is null
            ? Enumerable.Range(1, DaysWithoutDate - 1).Select(today.Day.AddDays)
            : countdown.Days.Where(day => day > today.Day))
        {
            var list = DayPlanner.Plan(day, progress, countdown);
            yield return list;
            learner.Do(list);
        }
    }
}
