using System.Collections.Immutable;
using Interview.Data.Hiring.PassingScores;

namespace Interview.Data.Hiring.Reports;

/// <summary>An assessment's ranking and the supporting data for hiring decisions.</summary>
/// <param name="Ranking">The candidates who have finished, highest score first.</param>
/// <param name="Statistics">The question statistics.</param>
/// <param name="Scale">The passing score and margin of error.</param>
/// <param name="Trial">The results of colleagues' trial attempts.</param>
public sealed record AssessmentOverview(
    ImmutableArray<RankedCandidate> Ranking, AssessmentStatistics Statistics, ScoreScale Scale, TrialGroup Trial)
{
    /// <summary>Whether the current user is a grader in a team where several members can grade.</summary>
    public bool IsGrader { get; init; }

    /// <summary>The number of answers that the current user could grade now.</summary>
    public int Waiting { get; init; }

    /// <summary>The number of answers that need another grade from anyone.</summary>
    public int Unfinished { get; init; }

    /// <summary>The number of answers that need a third reviewer.</summary>
    public int Disputed { get; init; }

    /// <summary>Whether only one member of the team can grade.</summary>
    public bool HasSingleGrader { get; init; }
}
