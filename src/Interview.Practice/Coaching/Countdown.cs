using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>The days to study on, up to the nearest interview.</summary>
/// <param name="Start">The first day of the plan, or the day after the previous interview.</param>
/// <param name="Interview">The date of the nearest interview; null if none is ahead.</param>
/// <param name="Days">The dates to study on; empty without an interview.</param>
internal sealed record Countdown(DateOnly Start, DateOnly? Interview, ImmutableArray<DateOnly> Days)
{
    /// <summary>The value of days left when there is no interview date.</summary>
    public const int NoDate = int.MaxValue;

    public static Countdown Of(Goal goal, DateOnly today)
    {
        var start = goal.Interviews.Where(date => date < today).Select(date => date.AddDays(1))
            .Append(goal.First < today ? goal.First : today).Max();
        if (goal.Interviews.Where(date => date >= today).Min(date => (DateOnly?)date) is not { } interview)
        {
            return new Countdown(start, Interview: null, []);
        }

        var all = Enumerable.Range(0, interview.DayNumber - start.DayNumber).Select(start.AddDays).ToImmutableArray();
        var free = all.RemoveAll(goal.IsOff);
        return new Countdown(start, interview, free.IsEmpty ? all : free);
    }

    /// <summary>Returns the study days left, including the given day: 1 on the last one.</summary>
    public int GetDaysLeft(DateOnly day)
    {
        var place = Days.BinarySearch(day);
        if (Interview is null)
        {
            return NoDate;
        }

        return Days.Length - (place >= 0 ? place : ~place);
    }
}
