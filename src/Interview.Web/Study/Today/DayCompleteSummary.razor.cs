using Interview.Data.Mocks;
using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Today;

/// <summary>Loads a finished day's result, and words its lines.</summary>
public sealed partial class DayCompleteSummary(ShortInterviews interviews)
{
    private DayResult? _result;

    [CascadingParameter] private DailyPlan Day { get; set; } = null!;
    [Inject] private DayText Words { get; set; } = null!;

    private bool IsLastDay => Day.Interview is not null && !Day.Coached.Countdown.Days.Any(day => day > Day.Date);

    private int MistakeCount => _result?.Score?.Missed ?? 0;

    private string? MistakesUrl =>
        _result?.MissedQuestions.Count > 0 ? $"{DayItemUrls.MistakesUrl}/1" : _result?.MissedDrillUrl;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync() =>
        _result = new DayResult(Day, await interviews.ListForUser(Day.User));

    private string GetHeading()
    {
        if (Day.Interview == Day.Date.AddDays(1))
        {
            return "Your interview is tomorrow";
        }

        if (!Day.List.Items.IsEmpty)
        {
            return $"Day {Day.Coached.Number} is done";
        }

        return Day.Goal.IsOff(Day.Date) ? "You have today off" : "Nothing is due";
    }

    /// <summary>The first day has nothing to compare with, so it counts the topics instead.</summary>
    private string? DescribeStart()
    {
        var topics = Day.Coached.Progress.ExamTopics;
        var started = topics.Count(Day.Coached.Progress.Answers.ContainsKey);
        return Day.Coached.Number == 1 && started > 0 ? $"· {started} of {topics.Count} topics started" : null;
    }

    private string? FindSpokenSubject()
    {
        if ((Day.List[Activity.TimedDesign] ?? Day.List[Activity.GuidedDesign]) is { IsDone: true } design)
        {
            return DayText.GetDesignSubject(Words.GetDesign(design));
        }

        return _result?.InterviewTopic is { } topic ? $"“{Words.GetTopicTitle(Day, topic)}”" : null;
    }

    private string? DescribeTomorrow()
    {
        if (Day.Coached.Preview.Find(list => !list.Items.IsEmpty) is not { } next)
        {
            return null;
        }

        var date = next.Day == Day.Date.AddDays(1) ? "Tomorrow" : TimeText.FormatShortDate(next.Day);
        var minutes = Numbers.Pluralize(DayText.RoundMinutes(next.Minutes), "minute");
        return $"{date}, {minutes}: {DayText.Summarize(next)}.";
    }

    /// <summary>The rest of today's list comes before anything new.</summary>
    private string GetKeepGoingAction()
    {
        if (Day.Coached.IsEnded && Day.List.Left.Any())
        {
            return "/today/end";
        }

        return Day.History.LessTime is null ? "/today/more" : "/today/less";
    }
}
