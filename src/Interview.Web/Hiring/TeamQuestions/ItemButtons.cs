using System.Collections.Immutable;
using Interview.Data.Teams;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Determines which workflow actions a member can take on a question.</summary>
internal static class ItemButtons
{
    /// <summary>The steps that a member can take under their team's rules.</summary>
    public static ImmutableArray<ItemStep> ListSteps(TeamItem item, Team team, Guid user)
    {
        var email = team.Members.FirstOrDefault(member => member.Id == user)?.Email;
        return team.ReviewsQuestions ? ListSteps(item, team.Role, email) : ListStepsWithoutApproval(item, team.Role);
    }

    /// <summary>The available steps, most likely first. Authors can't approve their own text.</summary>
    /// <param name="item">The question and its history.</param>
    /// <param name="role">The member's role.</param>
    /// <param name="email">The member's address.</param>
    public static ImmutableArray<ItemStep> ListSteps(TeamItem item, TeamRole role, string? email)
    {
        if (!role.Allows(TeamRight.Review))
        {
            return [];
        }

        return item.State switch
        {
            ItemState.Draft or ItemState.Retired when role.Allows(TeamRight.Curate) =>
                [ItemStep.SentToReview, ItemStep.Commented],
            ItemState.InReview when IsWrittenBy(item, email) => [ItemStep.Commented, ItemStep.SentBack],
            ItemState.InReview => [ItemStep.Published, ItemStep.SentBack, ItemStep.Commented],
            ItemState.Published when role.Allows(TeamRight.Curate) => [ItemStep.Commented, ItemStep.Retired],
            _ => [ItemStep.Commented],
        };
    }

    /// <summary>The available steps in a team that doesn't require approval.</summary>
    public static ImmutableArray<ItemStep> ListStepsWithoutApproval(TeamItem item, TeamRole role)
    {
        if (!role.Allows(TeamRight.Review))
        {
            return [];
        }

        if (!role.Allows(TeamRight.Curate))
        {
            return [ItemStep.Commented];
        }

        return item.State == ItemState.Published
            ? [ItemStep.Commented, ItemStep.Retired]
            : [ItemStep.Published, ItemStep.Commented];
    }

    private static bool IsWrittenBy(TeamItem item, string? email) => item.Events.Any(itemEvent =>
        itemEvent.Step == ItemStep.Written
        && itemEvent.ContentHash == item.Question.ContentHash
        && itemEvent.By == email);
}
