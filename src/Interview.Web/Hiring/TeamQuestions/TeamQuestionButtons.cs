using System.Collections.Immutable;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.TeamQuestions;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Determines which workflow actions a member can take on a question.</summary>
internal static class TeamQuestionButtons
{
    /// <summary>The steps that a member can take under their team's rules.</summary>
    public static ImmutableArray<TeamQuestionStep> ListSteps(TeamQuestion teamQuestion, Team team, Guid user)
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
    public static ImmutableArray<TeamQuestionStep> ListSteps(TeamQuestion teamQuestion, TeamRole role, string? email)
    {
        if (!role.Allows(TeamRight.Review))
        {
            return [];
        }

        return teamQuestion.State switch
        {
            TeamQuestionState.Draft or TeamQuestionState.Retired when role.Allows(TeamRight.Curate) =>
                [TeamQuestionStep.SentToReview, TeamQuestionStep.Commented],
            TeamQuestionState.InReview when IsWrittenBy(teamQuestion, email) =>
                [TeamQuestionStep.Commented, TeamQuestionStep.SentBack],
            TeamQuestionState.InReview =>
                [TeamQuestionStep.Published, TeamQuestionStep.SentBack, TeamQuestionStep.Commented],
            TeamQuestionState.Published when role.Allows(TeamRight.Curate) =>
                [TeamQuestionStep.Commented, TeamQuestionStep.Retired],
            _ => [TeamQuestionStep.Commented],
        };
    }

    /// <summary>The available steps in a team that doesn't require approval.</summary>
    public static ImmutableArray<TeamQuestionStep> ListStepsWithoutApproval(TeamQuestion teamQuestion, TeamRole role)
    {
        if (!role.Allows(TeamRight.Review))
        {
            return [];
        }

        if (!role.Allows(TeamRight.Curate))
        {
            return [TeamQuestionStep.Commented];
        }

        return teamQuestion.State == TeamQuestionState.Published
            ? [TeamQuestionStep.Commented, TeamQuestionStep.Retired]
            : [TeamQuestionStep.Published, TeamQuestionStep.Commented];
    }

    private static bool IsWrittenBy(TeamQuestion teamQuestion, string? email) =>
        teamQuestion.Events.Any(questionEvent =>
        questionEvent.Step == TeamQuestionStep.Written
        && questionEvent.ContentHash == teamQuestion.Question.ContentHash
        && questionEvent.By == email);
}
