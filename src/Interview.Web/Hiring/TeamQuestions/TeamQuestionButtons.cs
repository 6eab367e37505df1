using System.Collections.Immutable;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.TeamQuestions;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Determines which workflow actions a member can take on a question.</summary>
internal static class TeamQuestionButtons
{
    /// <summary>The steps that a member can take under their team's rules.</summary>
    public static ImmutableArray<ReviewStep> ListSteps(TeamQuestion teamQuestion, Team team, Guid user)
    {
        var email = team.Members.FirstOrDefault(member => member.Id == user)?.Email;
        return team.ReviewsQuestions
            ? ListSteps(teamQuestion, team.Role, email)
            : ListStepsWithoutApproval(teamQuestion, team.Role);
    }

    /// <summary>The available steps, most likely first. Authors can't approve their own text.</summary>
    /// <param name="teamQuestion">The question and its history.</param>
    /// <param name="role">The member's role.</param>
    /// <param name="email">The member's address.</param>
    public static ImmutableArray<ReviewStep> ListSteps(TeamQuestion teamQuestion, TeamRole role, string? email)
    {
        if (!role.Allows(TeamRight.Review))
        {
            return [];
        }

        return teamQuestion.State switch
        {
            TeamQuestionState.Draft or TeamQuestionState.Retired when role.Allows(TeamRight.Curate) =>
                [ReviewStep.SentToReview, ReviewStep.Commented],
            TeamQuestionState.InReview when IsWrittenBy(teamQuestion, email) =>
                [ReviewStep.Commented, ReviewStep.SentBack],
            TeamQuestionState.InReview =>
                [ReviewStep.Published, ReviewStep.SentBack, ReviewStep.Commented],
            TeamQuestionState.Published when role.Allows(TeamRight.Curate) =>
                [ReviewStep.Commented, ReviewStep.Retired],
            _ => [ReviewStep.Commented],
        };
    }

    /// <summary>The available steps in a team that doesn't require approval.</summary>
    public static ImmutableArray<ReviewStep> ListStepsWithoutApproval(TeamQuestion teamQuestion, TeamRole role)
    {
        if (!role.Allows(TeamRight.Review))
        {
            return [];
        }

        if (!role.Allows(TeamRight.Curate))
        {
            return [ReviewStep.Commented];
        }

        return teamQuestion.State == TeamQuestionState.Published
            ? [ReviewStep.Commented, ReviewStep.Retired]
            : [ReviewStep.Published, ReviewStep.Commented];
    }

    private static bool IsWrittenBy(TeamQuestion teamQuestion, string? email) =>
        teamQuestion.Events.Any(questionEvent =>
        questionEvent.Step == ReviewStep.Written
        && questionEvent.ContentHash == teamQuestion.Question.ContentHash
        && questionEvent.By == email);
}
