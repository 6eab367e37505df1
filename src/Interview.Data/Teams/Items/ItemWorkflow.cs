namespace Interview.Data.Teams.Items;

/// <summary>The workflow that takes a team's question from draft to use in a set.</summary>
internal static class ItemWorkflow
{
    /// <summary>
    /// Returns the state after a step, or null if the step isn't allowed for this role or in this state.
    /// </summary>
    public static ItemState? GetNextState(ItemState state, ItemStep step, TeamRole role) => (state, step) switch
    {
        (_, ItemStep.Commented) when role.Allows(TeamRight.Review) => state,
        (ItemState.Draft or ItemState.Retired, ItemStep.SentToReview) when role.Allows(TeamRight.Curate) =>
            ItemState.InReview,
        (ItemState.InReview, ItemStep.SentBack) when role.Allows(TeamRight.Review) => ItemState.Draft,
        (ItemState.InReview, ItemStep.Published) when role.Allows(TeamRight.Review) => ItemState.Published,
        (ItemState.Published, ItemStep.Retired) when role.Allows(TeamRight.Curate) => ItemState.Retired,
        _ => null,
    };

    /// <summary>Returns why a step's comment is refused, or null if it's valid.</summary>
    public static TeamOutcome? FindCommentRefusal(ItemStep step, string comment)
    {
        if (comment.Length > TeamItems.MaxCommentLength)
        {
            return TeamOutcome.CommentTooLong;
        }

        if (step == ItemStep.Commented && string.IsNullOrWhiteSpace(comment))
        {
            return TeamOutcome.CommentRequired;
        }

        return null;
    }

    /// <summary>Returns the state after a step in a team that skips approval, or null if it isn't allowed.</summary>
    public static ItemState? GetNextStateWithoutApproval(ItemState state, ItemStep step, TeamRole role)
    {
        if (step == ItemStep.Published && state != ItemState.Published && role.Allows(TeamRight.Curate))
        {
            return ItemState.Published;
        }

        return GetNextState(state, step, role);
    }
}
