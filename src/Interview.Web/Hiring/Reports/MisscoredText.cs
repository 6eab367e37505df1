using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;

namespace Interview.Web.Hiring.Reports;

/// <summary>Tells a team that an earlier version scored answers incorrectly.</summary>
internal static class MisscoredText
{
    public static string Describe(ItemReport item) =>
        $"An earlier release of this app may have given {Numbers.Pluralize(item.Misscored, "answer")} "
        + $"to “{item.Question.Title}” the wrong score.";
}
