using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>A forecast of the study plan, assuming that the learner keeps their current pace.</summary>
/// <param name="Days">Today's list, and those ahead: up to the interview, or a month's without a date.</param>
/// <param name="Omitted">The topics that get no visit before the interview, in order. Empty without a date.</param>
public sealed record Outlook(ImmutableArray<DayList> Days, ImmutableArray<SyllabusTopic> Omitted)
{
    private const int DaysWithoutDate = 30;

    /// <summary>Simulates the rest of a day and the days after it.</summary>
    internal static Outlook Forecast(CoachedDay today)
    {
        var progress = today.Progress.Copy();
        ImmutableArray<DayList> days = [.. Simulate(today, progress)];
        var omitted = progress.Topics.Where(topic => !progress.WasVisited(topic.Slug));
        return new Outlook(days, today.Countdown.Interview is null ? [] : [.. omitted]);
    }

    /// <summary>Lists today and the days after it, and simulates them only as far as they're enumerated.</summary>
    /// <param name="progress">A copy of the learner's progress, which is advanced in place.</param>
    internal static IEnumerable<DayList> Simulate(CoachedDay today, StudyProgress progress)
    {
        var learner = new ExpectedLearner(progress, today.Countdown);
        yield return today.IsEnded ? today.List : learner.Do(today.List, today.Visits);
        foreach (var day in ListDaysAfter(today.Date, today.Countdown))
        {
            yield return learner.Do(DayPlanner.Plan(day, progress, today.Countdown), DayVisits.None);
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
