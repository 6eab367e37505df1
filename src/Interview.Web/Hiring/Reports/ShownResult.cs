using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Rounds;

namespace Interview.Web.Hiring.Reports;

/// <summary>What a decision's form shows of one test or interview.</summary>
/// <param name="Score">A number that changes when the result does.</param>
/// <param name="Decision">The decision. It's open while it's hidden.</param>
public sealed record ShownResult(Guid Id, string Name, double Score, Decision Decision)
{
    internal static ShownResult Of(CandidateRound round) => round is InterviewRound live
        ? Of(live.Interview)
        : new(round.Id, round.Name, (round as TestRound)?.Result.Points ?? 0, round.Decision ?? Decision.Open);

    /// <summary>Any new or amended scorecard counts as a change.</summary>
    internal static ShownResult Of(LiveInterview interview) => new(
        interview.Id,
        interview.Candidate.Name,
        interview.Scorecards.Sum(card => card.Version),
        interview.Decision ?? Decision.Open);
}
