using System.ComponentModel;

namespace Interview.Practice.Learning;

/// <summary>How regularly a learner practices. It covers four weeks, so a day off doesn't reset it.</summary>
/// <remarks>Superseded: the app no longer shows a streak.</remarks>
/// <param name="Days">How many of the last 28 days had an answer, today included; from 0 to 28.</param>
/// <param name="InARow">Days in a row with an answer, up to today, or up to yesterday while today has none.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record Streak(int Days, int InARow)
{
    /// <summary>The length of the window, in days.</summary>
    public const int Window = 28;

    /// <summary>Computes the streak from the days on which the learner answered.</summary>
    /// <param name="days">The days with an answer, in the learner's time zone, in any order.</param>
    /// <param name="today">Today, in the same zone.</param>
    public static Streak Of(IReadOnlySet<DateOnly> days, DateOnly today)
    {
        var inARow = 0;
        var lastDay = days.Contains(today) ? today : today.AddDays(-1);
        for (var day = lastDay; days.Contains(day); day = day.AddDays(-1))
        {
            inARow++;
        }

        var daysInWindow = Enumerable.Range(0, Window).Count(daysAgo => days.Contains(today.AddDays(-daysAgo)));
        return new Streak(daysInWindow, inARow);
    }
}
