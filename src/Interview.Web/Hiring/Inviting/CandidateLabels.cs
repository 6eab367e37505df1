using Interview.Data.Hiring.Assessing;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Team-facing text for an invitation's status.</summary>
internal static class CandidateLabels
{
    public static string DescribeState(Candidate candidate) => candidate switch
    {
        { Name: null } => "Withdrew by deleting their data",
        { Status: InvitationStatus.Withdrawn } => "Withdrawn",
        { Status: InvitationStatus.Expired } => $"Expired {TimeText.FormatDateTime(candidate.Deadline)}",
        { ReopenedMinutes: { } minutes } => $"Reopened for {Numbers.Pluralize(minutes, "minute")}",
        { EndedAt: { } ended } => $"Finished {TimeText.FormatDateTime(ended)}{DescribeExtraTime(candidate)}",
        { StartedAt: { } started } => $"Started {TimeText.FormatDateTime(started)}{DescribeExtraTime(candidate)}",
        _ => $"{candidate.Status}{DescribeExtraTime(candidate)}",
    };

    private static string DescribeExtraTime(Candidate candidate) =>
        candidate.ExtraMinutes > 0
            ? $", {Numbers.Pluralize(candidate.ExtraMinutes, "extra minute")}"
            : "";
}
