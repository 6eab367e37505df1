using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.People.Table;

/// <summary>A test that a candidate has finished.</summary>
public sealed record TestStage(StageSource Source, RankedCandidate Result, ScoreScale Scale)
    : HiringStage(Result.Id, Source.Id, Source)
{
    /// <inheritdoc/>
    public override Guid Id => Record;

    /// <inheritdoc/>
    public override string Name => Result.Name ?? $"Candidate {Result.Number}";

    /// <inheritdoc/>
    public override string? Email => Result.Email;

    /// <inheritdoc/>
    public override StageState State => IsLeftToInterview ? StageState.Closed : GetState(Result);

    /// <summary>Whether it has no decision, and needs none, because an interview talks through it.</summary>
    public bool IsLeftToInterview { get; init; }

    /// <inheritdoc/>
    public override Decision? Decision => Result.IsForReader || Result.NeedsScorecard ? null : Result.Decision;

    /// <inheritdoc/>
    public override bool HasWithdrawn => Result.HasWithdrawn;

    /// <summary>Whether the member grades it blind, so that nothing may connect it to a person.</summary>
    public bool IsAnonymous => Result.Name is null && !HasWithdrawn;

    /// <summary>Returns where a finished test stands.</summary>
    public static StageState GetState(RankedCandidate result) => result switch
    {
        { HasWithdrawn: true } => StageState.Closed,
        { IsForReader: true } => StageState.ToGrade,
        { NeedsScorecard: true } => StageState.Waiting,
        { Decision: not Reports.Decision.Open } => StageState.Decided,
        { ReopenedMinutes: not null } => StageState.Waiting,
        { IsFinal: true } => StageState.ToDecide,
        _ => StageState.ToGrade,
    };

    /// <summary>Marks the undecided tests that one of the interviews talks through.</summary>
    internal static List<HiringStage> LeaveToInterviews(List<HiringStage> stages)
    {
        var discussed = stages.Where(stage => stage is InterviewStage { Interview.IsAboutTest: true })
            .Select(stage => stage.Record)
            .ToHashSet();
        return stages.ConvertAll(stage =>
            stage is TestStage { State: StageState.ToDecide } test && discussed.Contains(test.Record)
                ? test with { IsLeftToInterview = true }
                : stage);
    }
}
