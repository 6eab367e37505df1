using Interview.Playback.Formatting;
using Interview.Practice;
using Interview.Practice.Learning;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Study.Progress;

/// <summary>One-line explanations of the numbers on the progress page.</summary>
internal static class ProgressText
{
    /// <summary>Formats a study day as "Today", "Yesterday", or its date.</summary>
    public static string FormatDay(DateOnly day, DateOnly today)
    {
        if (day == today)
        {
            return "Today";
        }

        if (day == today.AddDays(-1))
        {
            return "Yesterday";
        }

        return day.Year == today.Year ? TimeText.FormatShortDate(day) : TimeText.FormatDate(day);
    }

    /// <summary>Describes how regularly the learner practices. A day off isn't a failure.</summary>
    public static string DescribeStreak(Streak streak)
    {
        var practiced = $"You practiced on {streak.Days} of the last {Streak.Window} days";
        if (streak.InARow > 1)
        {
            practiced += $", {streak.InARow} in a row";
        }

        return $"{practiced}. It's fine to skip a day: your reviews will wait.";
    }

    /// <summary>Describes whether the learner's high confidence is reliable.</summary>
    /// <param name="verySure">The answers that they were very sure of.</param>
    public static string DescribeConfidence(Tally verySure)
    {
        if (verySure.Count < ProgressReport.MinQuestions)
        {
            return $"You were very sure of only {Numbers.Pluralize(verySure.Count, "answer")} so far.";
        }

        var opening = $"Of {Numbers.FormatCount(verySure.Count)} answers you were very sure of,";
        var wrong = Numbers.FormatCount(verySure.Count - verySure.Sum);
        var calibration = CalibrationLevel.Of(Certainty.High, verySure.Count, verySure.Share!.Value);
        if (calibration.Verdict == CalibrationVerdict.Calibrated)
        {
            return $"{opening} {Numbers.FormatCount(verySure.Sum)} were correct. You can rely on it.";
        }

        return $"{opening} you missed {wrong}. In the interview, say how you'd check.";
    }
}
