using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Records;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Records;

/// <summary>Display text for records.</summary>
internal static class RecordLabels
{
    private const double MinShownPValue = 0.001;

    /// <summary>The group's value in exports and integrations. Other programs match on it.</summary>
    public static string GetLabel(ScoreGroup group) => group switch
    {
        ScoreGroup.Above => "Above the line",
        ScoreGroup.Below => "Below the line",
        _ => "Too close to call",
    };

    /// <summary>Explains how to interpret a gap.</summary>
    public static string DescribeGap(GroupRate group) => group switch
    {
        { IsBigGap: true, MayBeChance: true } => "A big gap, and few answers. Look at each question.",
        { IsBigGap: true } => "A big gap that chance doesn't explain. Look at each question, and ask your lawyer.",
        _ => "A small gap that chance doesn't explain. Look at each question.",
    };

    public static string FormatPValue(double p) =>
        p < MinShownPValue ? $"under {Numbers.Format(MinShownPValue, "0.000")}" : Numbers.Format(p, "0.000");
}
