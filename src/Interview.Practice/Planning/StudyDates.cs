using System.Collections.Immutable;

namespace Interview.Practice.Planning;

/// <summary>Maps the days of a study plan to consecutive dates on the learner's chosen weekdays.</summary>
/// <param name="First">The earliest start date.</param>
/// <param name="Week">The weekdays to study on; at least one.</param>
public sealed record StudyDates(DateOnly First, Weekdays Week)
{
    /// <summary>The weekdays to study on.</summary>
    public Weekdays Week { get; } = RequireWeekday(Week, nameof(Week));

    /// <summary>Returns the date of each of the plan's days.</summary>
    /// <param name="days">How many days the plan has.</param>
    public ImmutableArray<DateOnly> Planned(int days) => [.. StudyDays(First).Take(days)];

    internal bool IsStudyDay(DateOnly date) => Week.HasFlag(ToWeekday(date.DayOfWeek));

    private static Weekdays RequireWeekday(Weekdays week, string name)
    {
        var weekdays = week & Weekdays.All;
        if (weekdays == Weekdays.None)
        {
            throw new ArgumentException("There must be a weekday to study on.", name);
        }

        return weekdays;
    }

    private static Weekdays ToWeekday(DayOfWeek day) => day switch
    {
        DayOfWeek.Monday => Weekdays.Monday,
        DayOfWeek.Tuesday => Weekdays.Tuesday,
        DayOfWeek.Wednesday => Weekdays.Wednesday,
        DayOfWeek.Thursday => Weekdays.Thursday,
        DayOfWeek.Friday => Weekdays.Friday,
        DayOfWeek.Saturday => Weekdays.Saturday,
        _ => Weekdays.Sunday,
    };

    private IEnumerable<DateOnly> StudyDays(DateOnly from)
    {
        for (var date = from; ; date = date.AddDays(1))
        {
            if (IsStudyDay(date))
            {
                yield return date;
            }
        }
    }
}
