using System.Collections.Immutable;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.PassingScores;

namespace Interview.Data.Hiring.Reports;

/// <summary>The report behind a share link: candidates' results, without questions or answers.</summary>
/// <param name="TeamName">The name of the team.</param>
/// <param name="Title">The assessment's title.</param>
/// <param name="Ranking">The candidates who have finished, highest score first.</param>
/// <param name="Interviews">Their frozen interviews, the oldest first.</param>
public sealed record SharedReport(
    string TeamName,
    string Title,
    DateTimeOffset ExpiresAt,
    ImmutableArray<RankedCandidate> Ranking,
    ImmutableArray<FrozenInterview> Interviews)
{
    /// <summary>The passing score and margin of error.</summary>
    public required ScoreScale Scale { get; init; }
}
