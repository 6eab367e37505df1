using Interview.Data.Teams.Lines;
using Interview.Data.Teams.Reports;

namespace Interview.Data.Teams.Rounds;

/// <summary>A test that a candidate has finished.</summary>
public sealed record TestRound(RoundSource Source, RankedCandidate Result, ScoreScale Scale)
    : CandidateRound(Result.Id, Source.Id, Source)
{
    /// <inheritdoc/>
    public override Guid Id => Record;

    /// <inheritdoc/>
    public override string Name => Result.Name ?? $"Candidate {Result.Number}";

    /// <inheritdoc/>
    public override string? Email => Result.Email;

    /// <inheritdoc/>
    public override RoundStage Stage => IsLeftToInterview ? RoundStage.Closed : GetStage(Result);

    /// <summary>Whether it has no decision, and needs none, because an interview talks through it.</summary>
    public bool IsLeftToInterview { get; init; }

    /// <inheritdoc/>
    public override Decision? Decision => Result.IsForReader || Result.NeedsScorecard ? null : Result.Decision;

    /// <inheritdoc/>
    public override bool HasWithdrawn => Result.HasWithdrawn;

    /// <summary>Whether the member grades it blind, so that nothing may connect it to a person.</summary>
    public bool IsAnonymous => Result.Name is null && !HasWithdrawn;

    /// <summary>Returns where a finished test stands.</summary>
    public static RoundStage GetStage(RankedCandidate result) => result switch
    {
        { HasWithdrawn: true } => RoundStage.Closed,
        { IsForReader: true } => RoundStage.ToGrade,
        { NeedsScorecard: true } => RoundStage.Waiting,
        { Decision: not Reports.Decision.Open } => RoundStage.Decided,
        { ReopenedMinutes: not null } => RoundStage.Waiting,
        { IsFinal: true } => RoundStage.ToDecide,
        _ => RoundStage.ToGrade,
    };

    /// <summary>Marks the undecided tests that one of the interviews talks through.</summary>
    internal static List<CandidateRound> LeaveToInterviews(List<CandidateRound> rounds)
    {
        var discussed = rounds.Where(round => round is InterviewRound { Interview.IsAboutTest: true })
            .Select(round => round.Record)
            .ToHashSet();
        return rounds.ConvertAll(round =>
            round is TestRound { Stage: RoundStage.ToDecide } test && discussed.Contains(test.Record)
                ? test with { IsLeftToInterview = true }
                : round);
    }
}
