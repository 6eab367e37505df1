using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>The days to study on, up to the nearest interview.</summary>
/// <param name="Start">The first day of the plan, or the day after the previous interview.</param>
/// <param name="Interview">The date of the nearest interview; null if none is ahead.</param>
/// <param name="Days">The dates to study on; empty without an interview.</param>
public sealed record Countdown(DateOnly Start, DateOnly? Interview, ImmutableArray<DateOnly> Days)
{
    /// <summary>The value of days left when there is no interview date.</summary>
    internal const int NoDate = int.MaxValue;

    internal static Countdown Of(Goal goal, DateOnly today)
    {
        var firstDay = goal.First < today ? goal.First : today;
        var daysAfterPastInterviews = goal.Interviews.Where(date => date < today).Select(date => date.AddDays(1));
        var start = daysAfterPastInterviews.Append(firstDay).Max();
        var upcoming = goal.Interviews.Where(date => date >= today).ToList();
        if (upcoming.Count == 0)
        {
            return new Countdown(start, Interview: null, []);
        }

        var interview = upcoming.Min();
        var dayCount = interview.DayNumber - start.DayNumber;
        var allDays = Enumerable.Range(0, dayCount).Select(start.AddDays).ToImmutableArray();
        var studyDays = allDays.RemoveAll(goal.IsOff);
        return new Countdown(start, interview, studyDays.IsEmpty ? allDays : studyDays);
    }

    /// <summary>Returns the study days left, including the given day: 1 on the last one.</summary>
    public int GetDaysLeft(DateOnly day)
    {
        if (Interview is null)
        {
            return NoDate;
        }

        // For a day off, the search returns the complement of the next study day's index.
        var index = Days.BinarySearch(day);
        var daysBefore = index >= 0 ? index : ~index;
        return Days.Length - daysBefore;
    }
}
