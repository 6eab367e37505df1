using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Plans;

/// <summary>Merges a visitor's study plan with an account's.</summary>
internal static class PlanMerge
{
    /// <summary>
    /// The first words of the tick keys that hold a plan's settings. They would contradict the other plan's settings.
    /// </summary>
    private static readonly string[] SettingVerbs = ["round", "paused", "less", "began"];

    /// <summary>
    /// Keeps the account's plan, unless it's stopped and the visitor's isn't. The plan that stays gets the work that
    /// was done in the other one, and the account's calendar.
    /// </summary>
    public static async Task Combine(InterviewDb db, Guid visitor, Guid account)
    {
        var kept = await db.StudyPlans.SingleOrDefaultAsync(row => row.UserId == account);
        var replaced = await db.StudyPlans.SingleOrDefaultAsync(row => row.UserId == visitor);
        if (kept is null || replaced is null)
        {
            return;
        }

        var calendarKey = kept.CalendarKey;
        if (kept.IsStopped && !replaced.IsStopped)
        {
            (kept, replaced) = (replaced, kept);
        }

        var completedTasks = replaced.Ticks
            .Where(entry => !kept.Ticks.ContainsKey(entry.Key))
            .Where(entry => !SettingVerbs.Contains(entry.Key.Split(' ')[0], StringComparer.Ordinal));
        var ticks = kept.Ticks.AddRange(completedTasks);
        await db.StudyPlans.Where(row => row.UserId == replaced.UserId).ExecuteDeleteAsync();
        await db.StudyPlans.Where(row => row.UserId == kept.UserId).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Ticks, ticks)
            .SetProperty(row => row.CalendarKey, calendarKey));
    }
}
