using Interview.Data.Teams.Reports;

namespace Interview.Web.Hiring.Reports;

/// <summary>Tells a team that an earlier version scored answers incorrectly.</summary>
internal static class MisscoredText
{
    public static string Describe(ItemReport item) =>
        $"An earlier release of this app may have given {item.Misscored} "
        + $"{(item.Misscored == 1 ? "answer" : "answers")} to “{item.Question.Title}” the wrong score.";
}
