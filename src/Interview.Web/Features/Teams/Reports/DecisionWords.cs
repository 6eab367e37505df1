using Interview.Data.Teams.Reports;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>Decisions in the words of a page.</summary>
internal static class DecisionWords
{
    public static string Of(Decision decision) => decision switch
    {
        Decision.Advance => "Advance",
        Decision.Decline => "Decline",
        _ => "Not decided yet",
    };
}
