using Interview.Practice.Coaching;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Today;

/// <summary>Finds the next item on today's plan, and describes each item's state and remaining time.</summary>
public sealed partial class TodayList
{
    private DayItem? _current;

    [CascadingParameter] private DailyPlan Day { get; set; } = null!;

    /// <summary>The minutes that the learner can cut the day to, followed by null for the full day.</summary>
    private IEnumerable<int?> Choices =>
        LessTime.Offered.Where(minutes => minutes < Day.Goal.Minutes).Cast<int?>().Append(null);

    private string DayNumber => Day.Interview is null
        ? $"{Day.Coached.Number}"
        : $"{Day.Coached.Number} of {Day.Coached.Countdown.Days.Length}";

    private int TotalMinutes => DayText.RoundMinutes(Day.List.Minutes);

    private int RemainingMinutes => Math.Min(TotalMinutes, Day.List.Left.Sum(GetMinutesLeft));

    private bool IsStarted =>
        Day.List.Items.Any(item => item.Progress > 0 || Day.Log.FindSessionUrl(Day.Date, item) is not null);

    /// <inheritdoc/>
    protected override void OnParametersSet() => _current = Day.List.Left.First();

    private static string FormatMinutes(DayItem item) => item switch
    {
        { IsDone: true } => "",
        { Moves: true } => "Another day",
        _ => $"{GetMinutesLeft(item)} min",
    };

    private static int GetMinutesLeft(DayItem item) => DayText.RoundMinutes(item.Minutes * (1 - item.Progress));

    private string GetState(DayItem item)
    {
        if (item.IsDone)
        {
            return "done";
        }

        if (item.Moves)
        {
            return "moves";
        }

        return item == _current ? "now" : "later";
    }
}
