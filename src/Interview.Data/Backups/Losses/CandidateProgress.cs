using Interview.Data.Hiring;

namespace Interview.Data.Backups.Losses;

/// <summary>A candidate's progress in one copy of the database.</summary>
internal sealed record CandidateProgress(Guid Id, Guid TeamId, Guid AssessmentId, int Number)
{
    public required bool HasLink { get; init; }

    public required bool HasStarted { get; init; }

    public required int AnswerCount { get; init; }

    public required DateTimeOffset? LastAnswerAt { get; init; }

    /// <summary>Returns the loss caused by replacing this copy with another, or null if nothing is lost.</summary>
    public TeamAction? FindLoss(CandidateProgress? replacement)
    {
        if (replacement is null)
        {
            return TeamAction.LostInvitation;
        }

        if (HasStarted && !replacement.HasStarted)
        {
            return TeamAction.LostAttempt;
        }

        if (replacement.AnswerCount < AnswerCount || replacement.LastAnswerAt < LastAnswerAt)
        {
            return TeamAction.LostAnswers;
        }

        return null;
    }
}
