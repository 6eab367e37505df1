using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.People.Table;

/// <summary>A live interview that wasn't canceled.</summary>
public sealed record InterviewStage(StageSource Source, LiveInterview Interview)
    : HiringStage(Interview.Candidate.Id, Interview.Candidate.Assessment, Source)
{
    /// <summary>When the first interview with different questions was held, or null if none was.</summary>
    public DateTimeOffset? QuestionsChangedAt { get; init; }

    /// <summary>Whether the wording, keys, or points differ from those of its ranking's newest interview.</summary>
    public bool HasEarlierWording { get; init; }

    /// <inheritdoc/>
    public override Guid Id => Interview.Id;

    /// <inheritdoc/>
    public override string Name => Interview.Candidate.Name;

    /// <inheritdoc/>
    public override string? Email => Interview.Candidate.Email;

    /// <inheritdoc/>
    public override StageState State => Interview switch
    {
        { Candidate.HasWithdrawn: true } => StageState.Closed,
        { Decision: Reports.Decision.Advance or Reports.Decision.Decline } => StageState.Decided,
        { IsFinished: false } => StageState.Waiting,
        { Decision: null } => StageState.Closed,
        _ => StageState.ToDecide,
    };

    /// <inheritdoc/>
    public override Decision? Decision => State == StageState.Waiting ? null : Interview.Decision;

    /// <inheritdoc/>
    public override bool HasWithdrawn => Interview.Candidate.HasWithdrawn;
}
