namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>The workflow that takes a team's question from draft to use in a set.</summary>
internal static class TeamQuestionWorkflow
{
    /// <summary>
    /// Returns the state after a step, or null if the step isn't allowed for this role or in this state.
    /// </summary>
    public static TeamQuestionState? GetNextState(
        TeamQuestionState state, ReviewStep step, TeamRole role) => (state, step) switch
        {
            (_, ReviewStep.Commented) when role.Allows(TeamRight.Review) => state,
            (TeamQuestionState.Draft or TeamQuestionState.Retired, ReviewStep.SentToReview) when role.Allows(
                TeamRight.Curate) =>
                TeamQuestionState.InReview,
            (TeamQuestionState.InReview, ReviewStep.SentBack) when role.Allows(TeamRight.Review) =>
                TeamQuestionState.Draft,
            (TeamQuestionState.InReview, ReviewStep.Published) when role.Allows(TeamRight.Review) =>
                TeamQuestionState.Published,
            (TeamQuestionState.Published, ReviewStep.Retired) when role.Allows(TeamRight.Curate) =>
                TeamQuestionState.Retired,
            _ => null,
        };

    /// <summary>Returns why a step's comment is refused, or null if it's valid.</summary>
    public static Refusal? FindCommentRefusal(ReviewStep step, string comment)
    {
        if (comment.Length > TeamQuestionStore.MaxCommentLength)
        {
            return new TeamRefusal.CommentTooLong(TeamQuestionStore.MaxCommentLength);
        }

        if (step == ReviewStep.Commented && string.IsNullOrWhiteSpace(comment))
        {
            return new TeamRefusal.CommentRequired();
        }

        return null;
    }

    /// <summary>Returns the state after a step in a team that skips approval, or null if it isn't allowed.</summary>
    public static TeamQuestionState? GetNextStateWithoutApproval(
        TeamQuestionState state, ReviewStep step, TeamRole role)
    {
        if (step == ReviewStep.Published && state != TeamQuestionState.Published && role.Allows(TeamRight.Curate))
        {
            return TeamQuestionState.Published;
        }

        return GetNextState(state, step, role);
    }
}
