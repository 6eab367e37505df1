using System.Collections.Immutable;

namespace Interview.Practice.Planning;

/// <summary>Maps the days of a study plan to consecutive dates on the learner's chosen weekdays.</summary>
/// <param name="First">The earliest start date.</param>
/// <param name="Week">The weekdays to study on; at least one.</param>
/// <param name="Until">
/// The deadline, met by putting two plan days on one date if needed, or null to let the end slip.
/// </param>
public sealed record StudyDates(DateOnly First, Weekdays Week, DateOnly? Until = null)
{
    /// <summary>The maximum number of plan days per date.</summary>
    private const int MaxDaysPerDate = 2;

    /// <summary>The weekdays to study on.</summary>
    public Weekdays Week { get; } = (Week & Weekdays.All) != Weekdays.None
        ? Week & Weekdays.All
        : throw new ArgumentException("There must be a weekday to study on.", nameof(Week));

    /// <summary>Returns the original dates, before any day is completed or missed.</summary>
    /// <param name="days">How many days the plan has.</param>
    public ImmutableArray<DateOnly> Planned(int days) => [.. StudyDays(First).Take(days)];

    /// <summary>Returns the current date of each plan day, rescheduling after missed days.</summary>
    /// <param name="finished">For each day of the plan the date on which it was finished, or null.</param>
    /// <param name="today">The date where the learner is.</param>
    /// <returns>
    /// A date for each day of the plan. A finished one keeps the date on which it was finished. The others keep theirs
    /// until one is missed: then they move on from today, in order.
    /// </returns>
    public ImmutableArray<DateOnly> Dates(IReadOnlyList<DateOnly?> finished, DateOnly today)
    {
        var moved = Reschedule(finished, today);
        return Until is { } until && moved.Any(date => date > until && date >= today)
            ? Compress(finished, today, until) ?? moved
            : moved;
    }

    /// <summary>Determines whether the remaining days fit before a deadline, at up to two per date.</summary>
    /// <param name="finished">For each day of the plan the date on which it was finished, or null.</param>
    /// <param name="today">The date where the learner is.</param>
    /// <param name="until">The last date.</param>
    public bool Fits(IReadOnlyList<DateOnly?> finished, DateOnly today, DateOnly until) =>
        Compress(finished, today, until) is not null;

    private ImmutableArray<DateOnly> Reschedule(IReadOnlyList<DateOnly?> finished, DateOnly today)
    {
        var planned = Planned(finished.Count);
        var next = today;
        var dates = ImmutableArray.CreateBuilder<DateOnly>(finished.Count);
        for (var day = 0; day < finished.Count; day++)
        {
            if (finished[day] is { } done)
            {
                dates.Add(done);
                continue;
            }

            var earliest = planned[day] < today ? FirstFree(finished, today) : planned[day];
            var date = StudyDays(earliest > next ? earliest : next).First();
            dates.Add(date);
            next = date.AddDays(1);
        }

        return dates.MoveToImmutable();
    }

    private ImmutableArray<DateOnly>? Compress(IReadOnlyList<DateOnly?> finished, DateOnly today, DateOnly until)
    {
        var dates = StudyDays(FirstFree(finished, today)).TakeWhile(date => date <= until).ToList();
        var left = finished.Count(done => done is null);
        if (left > dates.Count * MaxDaysPerDate)
        {
            return null;
        }

        var next = 0;
        return [.. finished.Select(done => done ?? dates[next++ * dates.Count / left])];
    }

    /// <summary>Returns the first makeup date: today, or tomorrow if a plan day was finished today.</summary>
    private static DateOnly FirstFree(IReadOnlyList<DateOnly?> finished, DateOnly today) =>
        finished.Contains(today) ? today.AddDays(1) : today;

    private IEnumerable<DateOnly> StudyDays(DateOnly from)
    {
        for (var date = from; ; date = date.AddDays(1))
        {
            if (Week.HasFlag((Weekdays)(1 << (((int)date.DayOfWeek + 6) % 7))))
            {
                yield return date;
            }
        }
    }
}
