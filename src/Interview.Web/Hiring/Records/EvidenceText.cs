using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Records;

/// <summary>Describes the events of an attempt, for its report and the candidate's file.</summary>
internal static class EvidenceText
{
    public static string Describe(Evidence evidence) => evidence.Kind switch
    {
        EvidenceKind.MovedDevice => "Continued on another device",
        EvidenceKind.LeftPage => "Left the page",
        EvidenceKind.CameBack => "Came back to the page",
        EvidenceKind.Outage => $"The site was down for {TimeText.FormatDuration(TimeSpan.FromSeconds(evidence.Size))}, "
            + "and that time was given back, plus time to reconnect",
        EvidenceKind.Extended => $"The team added {Numbers.Pluralize(evidence.Size, "minute")}",
        EvidenceKind.Reopened =>
            $"Continued after the team reopened the attempt for {Numbers.Pluralize(evidence.Size, "minute")}",
        _ => $"Pasted {Numbers.FormatCount(evidence.Size)} characters",
    };
}
