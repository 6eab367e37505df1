using Interview.Data.Teams;

namespace Interview.Data.Backups.Losses;

/// <summary>A candidate's progress in one copy of the database.</summary>
internal sealed record CandidateProgress(Guid Id, Guid TeamId, Guid AssessmentId, int Number)
{
    public required bool HasLink { get; init; }

    public required bool HasStarted { get; init; }

    public required int AnswerCount { get; init; }

    public required DateTimeOffset? LastAnswerAt { get; init; }

    /// <summary>Returns the loss caused by replacing this copy with another, or null if nothing is lost.</summary>
    public TeamAction? FindLoss(CandidateProgress? replacement) => replacement switch
    {
        null => TeamAction.LostInvitation,
        { HasStarted: false } when HasStarted => TeamAction.LostAttempt,
        _ when replacement.AnswerCount < AnswerCount || replacement.LastAnswerAt < LastAnswerAt =>
            TeamAction.LostAnswers,
        _ => null,
    };
}
