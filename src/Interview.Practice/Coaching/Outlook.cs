using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>A forecast of the study plan, assuming that the learner keeps their current pace.</summary>
/// <param name="Days">The lists of the days ahead: up to the interview, or a few without a date.</param>
/// <param name="Omitted">The topics that won't fit before the interview, core first. Empty without a date.</param>
internal sealed record Outlook(ImmutableArray<DayList> Days, ImmutableArray<SyllabusTopic> Omitted)
{
    public const int PreviewDays = 4;

    private const int DaysWithoutDate = 30;

    /// <summary>The new topics in the days ahead.</summary>
    public IEnumerable<string> Topics => Days.SelectMany(day => day[Activity.NewTopics]?.Subjects ?? []);

    /// <summary>Simulates the rest of a day and the days after it.</summary>
    /// <param name="today">The list of that day, checked off.</param>
    /// <param name="standing">The learner's progress, which is advanced in place to the interview date.</param>
    public static Outlook Forecast(DayList today, StudyProgress standing, Countdown countdown)
    {
        var unmet = NewTopics.ListUnstarted(standing).Where(topic => !topic.IsCore).ToList();
        var days = Simulate(today, standing, countdown).ToImmutableArray();
        var planned = days.Prepend(today).SelectMany(list => list.Left)
            .SelectMany(item => item.Lessons, (_, lesson) => lesson.Topic);
        return new Outlook(
            days, countdown.Interview is null ? [] : [.. standing.UncoveredCore, .. unmet.Except(planned)]);
    }

    /// <summary>Gets the next few days, and only the core topics that won't fit. It needs an interview date.</summary>
    /// <remarks>A covered topic stays covered, so the simulation stops when the whole core is.</remarks>
    public static Outlook Preview(DayList today, StudyProgress standing, Countdown countdown)
    {
        var days = Simulate(today, standing, countdown)
            .TakeWhile((_, index) => index < PreviewDays || standing.UncoveredCore.Any())
            .ToList();
        return new Outlook([.. days.Take(PreviewDays)], [.. standing.UncoveredCore]);
    }

    private static IEnumerable<DayList> Simulate(DayList today, StudyProgress standing, Countdown countdown)
    {
        var learner = new ExpectedLearner(standing);
        learner.Do(today);
        foreach (var day in countdown.Interview is null
            ? Enumerable.Range(1, DaysWithoutDate - 1).Select(today.Day.AddDays)
            : countdown.Days.Where(day => day > today.Day))
        {
            var list = DayPlanner.Plan(day, standing, countdown);
            yield return list;
            learner.Do(list);
        }
    }
}
