using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Bookmarks;

/// <summary>
/// Finds and removes the read marks among a plan's completed tasks. Through data format 3, plans stored them only
/// there.
/// </summary>
internal static class PlanReadMarks
{
    /// <summary>Returns the guide or scenario that a completed plan task refers to, or null.</summary>
    public static string? FindItem(string tick) => tick.Split(' ') switch
    {
        ["read" or "Read", .., var topic] => $"guide/{topic}",
        ["run" or "Ran", .., var link] => $"scenario/{link.Split('?')[0]}",
        _ => null,
    };

    public static async Task Remove(InterviewDb db, Guid user, IReadOnlyCollection<string> items)
    {
        var plan = db.StudyPlans.Where(row => row.UserId == user);
        var ticks = await plan.Select(row => row.Ticks).SingleOrDefaultAsync();
        if (ticks is null)
        {
            return;
        }

        var readMarks = ticks.Keys.Where(tick => items.Contains(FindItem(tick), StringComparer.Ordinal));
        var remaining = ticks.RemoveRange(readMarks);
        await plan.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Ticks, remaining));
    }
}
