using System.Collections.Immutable;
using System.ComponentModel;

namespace Interview.Practice.Planning;

public sealed partial record StudyDates
{
    /// <summary>The maximum number of plan days per date.</summary>
    private const int MaxDaysPerDate = 2;

    /// <summary>
    /// Returns the current date of each plan day, rescheduling after missed days. Superseded by the app's <c>Coach</c>,
    /// which isn't public.
    /// </summary>
    /// <param name="finished">For each day of the plan the date on which it was finished, or null.</param>
    /// <param name="today">The date where the learner is.</param>
    /// <returns>
    /// A date for each day of the plan. A finished one keeps the date on which it was finished. The others keep theirs
    /// until one is missed: then they move on from today, in order.
    /// </returns>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public ImmutableArray<DateOnly> Dates(IReadOnlyList<DateOnly?> finished, DateOnly today)
    {
        var rescheduled = Reschedule(finished, today);
        if (Until is not { } until)
        {
            return rescheduled;
        }

        var missesDeadline = rescheduled.Any(date => date > until && date >= today);
        if (!missesDeadline)
        {
            return rescheduled;
        }

        return Compress(finished, today, until) ?? rescheduled;
    }

    /// <summary>
    /// Determines whether the remaining days fit before a deadline, at up to two per date. Superseded by the app's
    /// <c>Coach</c>, which isn't public.
    /// </summary>
    /// <param name="finished">For each day of the plan the date on which it was finished, or null.</param>
    /// <param name="today">The date where the learner is.</param>
    /// <param name="until">The last date.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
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
        var unfinishedCount = finished.Count(done => done is null);
        if (unfinishedCount > dates.Count * MaxDaysPerDate)
        {
            return null;
        }

        var compressed = ImmutableArray.CreateBuilder<DateOnly>(finished.Count);
        var placed = 0;
        foreach (var finishedOn in finished)
        {
            if (finishedOn is not null)
            {
                compressed.Add(finishedOn.Value);
                continue;
            }

            // The unfinished days are spread evenly over the free dates.
            compressed.Add(dates[placed * dates.Count / unfinishedCount]);
            placed++;
        }

        return compressed.MoveToImmutable();
    }

    /// <summary>Returns the first makeup date: today, or tomorrow if a plan day was finished today.</summary>
    private static DateOnly FirstFree(IReadOnlyList<DateOnly?> finished, DateOnly today) =>
        finished.Contains(today) ? today.AddDays(1) : today;
}
