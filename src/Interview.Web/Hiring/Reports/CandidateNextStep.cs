using Interview.Data.Teams.Reports;

namespace Interview.Web.Hiring.Reports;

/// <summary>The team's next step for a candidate.</summary>
/// <param name="View">The list that the candidate is in.</param>
/// <param name="Label">The display text.</param>
public sealed record CandidateNextStep(RankingView View, string Label)
{
    /// <summary>Returns a candidate's next step, as shown to team members.</summary>
    public static CandidateNextStep Choose(RankedCandidate candidate) => candidate switch
    {
        { Decision: not Decision.Open } or { HasWithdrawn: true } => CreateExternal(candidate),
        { NeedsScorecard: true } => new CandidateNextStep(RankingView.All, "Needs your scorecard"),
        { ReopenedMinutes: not null } => new CandidateNextStep(RankingView.All, "Reopened"),
        { IsFinal: true } => new CandidateNextStep(RankingView.Decide, "Decide"),
        { IsForReader: true } => new CandidateNextStep(RankingView.Review, "Needs your grades"),
        { ReviewsMissing: 0 } => new CandidateNextStep(RankingView.Review, "Being judged"),
        { NeedsReview: false, ReviewsMissing: 1 } => new CandidateNextStep(RankingView.Review, "Needs another grade"),
        _ => new CandidateNextStep(RankingView.Review, "Needs grading"),
    };

    /// <summary>The status shown to people outside the team.</summary>
    public static CandidateNextStep CreateExternal(RankedCandidate candidate) => candidate switch
    {
        { HasWithdrawn: true } => new CandidateNextStep(RankingView.All, "Withdrew"),
        { NeedsScorecard: true } => new CandidateNextStep(RankingView.All, DecisionLabels.Hidden),
        { Decision: Decision.Advance } => new CandidateNextStep(RankingView.Decided, "Advances"),
        { Decision: Decision.Decline } => new CandidateNextStep(RankingView.Decided, "Declined"),
        _ => new CandidateNextStep(RankingView.Decide, "Not decided yet"),
    };
}
