using Interview.Data.Hiring.Leaks;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Reports;

/// <summary>Describes how widely known a question is.</summary>
internal static class ExposureText
{
    public static string Describe(Leak leak) =>
        $"Starting {TimeText.FormatDate(TimeText.ToLocalDate(leak.Since))}, "
        + $"{leak.Later.Correct} of {leak.Later.Answers} were correct, in "
        + $"{TimeText.FormatDuration(leak.Later.MedianTime)}. "
        + $"Before, it was {leak.Earlier.Correct} of {leak.Earlier.Answers}, in "
        + $"{TimeText.FormatDuration(leak.Earlier.MedianTime)}.";

    public static string Describe(Exposure exposure) =>
        $"{Numbers.Pluralize(exposure.Seen, "candidate has", "candidates have")} seen it, in all your tests. "
        + DescribeLeakCheck(exposure);

    private static string DescribeLeakCheck(Exposure exposure) => exposure switch
    {
        { Leak: { } leak } => Describe(leak),
        { Answers.Length: >= Exposure.MinAnswers } => "There's no sign of a leak.",
        _ => "",
    };
}
