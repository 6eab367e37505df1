namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>The workflow that takes a team's question from draft to use in a set.</summary>
internal static class TeamQuestionWorkflow
{
    /// <summary>
    /// Returns the state after a step, or null if the step isn't allowed for this role or in this state.
    /// </summary>
    public static TeamQuestionState? GetNextState(
        TeamQuestionState state, TeamQuestionStep step, TeamRole role) => (state, step) switch
    {
        (_, TeamQuestionStep.Commented) when role.Allows(TeamRight.Review) => state,
        (TeamQuestionState.Draft or TeamQuestionState.Retired, TeamQuestionStep.SentToReview) when role.Allows(
            TeamRight.Curate) =>
            TeamQuestionState.InReview,
        (TeamQuestionState.InReview, TeamQuestionStep.SentBack) when role.Allows(TeamRight.Review) =>
            TeamQuestionState.Draft,
        (TeamQuestionState.InReview, TeamQuestionStep.Published) when role.Allows(TeamRight.Review) =>
            TeamQuestionState.Published,
        (TeamQuestionState.Published, TeamQuestionStep.Retired) when role.Allows(TeamRight.Curate) =>
            TeamQuestionState.Retired,
        _ => null,
    };

    /// <summary>Returns why a step's comment is refused, or null if it's valid.</summary>
    public static TeamOutcome? FindCommentRefusal(TeamQuestionStep step, string comment)
    {
        if (comment.Length > TeamQuestionStore.MaxCommentLength)
        {
            return TeamOutcome.CommentTooLong;
        }

        if (step == TeamQuestionStep.Commented && string.IsNullOrWhiteSpace(comment))
        {
            return TeamOutcome.CommentRequired;
        }

        return null;
    }

    /// <summary>Returns the state after a step in a team that skips approval, or null if it isn't allowed.</summary>
    public static TeamQuestionState? GetNextStateWithoutApproval(
        TeamQuestionState state, TeamQuestionStep step, TeamRole role)
    {
        if (step == TeamQuestionStep.Published && state != TeamQuestionState.Published && role.Allows(TeamRight.Curate))
        {
            return TeamQuestionState.Published;
        }

        return GetNextState(state, step, role);
    }
}
