using Interview.Data.Teams.Assessing;
using Interview.Web.Components.Kit;

namespace Interview.Web.Features.Teams.Inviting;

/// <summary>How far a candidate is, in words for the team.</summary>
internal static class CandidateWords
{
    public static string State(Candidate candidate) => candidate switch
    {
        { Name: null } => "Deleted their data",
        { EndedAt: { } ended } => $"Finished {Times.Moment(ended)}",
        { StartedAt: { } started } => $"Started {Times.Moment(started)}",
        { IsWithdrawn: true } => "Withdrawn",
        { ExtraMinutes: > 0 } => $"Invited, {candidate.ExtraMinutes} extra minutes",
        _ => "Invited",
    };
}
