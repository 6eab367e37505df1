using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Describes how long a question has been awaiting approval, and from whom.</summary>
internal static class PendingApprovalText
{
    private const int MaxNames = 3;

    /// <summary>
    /// Describes a question's pending approval. Returns null if there is none, or if its history wasn't loaded.
    /// </summary>
    public static string? Describe(TeamQuestion teamQuestion, Team team)
    {
        if (!team.ReviewsQuestions || teamQuestion.State != TeamQuestionState.InReview)
        {
            return null;
        }

        var request = teamQuestion.Events.LastOrDefault(
            questionEvent => questionEvent.Step == ReviewStep.SentToReview);
        if (request is null)
        {
            return null;
        }

        var approvers = team.Members
            .Where(member => TeamQuestionButtons.ListSteps(teamQuestion, member.Role, member.Email).Contains(
                ReviewStep.Published))
            .Select(member => member.Email ?? TeamRoleLabels.FormatWithArticle(member.Role))
            .ToList();
        var since = TimeText.FormatDate(TimeText.ToLocalDate(request.At));
        return $"Waiting since {since}. {DescribeApprovers(approvers)}";
    }

    private static string DescribeApprovers(List<string> approvers) => approvers.Count switch
    {
        0 => "It needs a second person, and no one else in your team can approve it yet.",
        <= MaxNames => $"{string.Join(" or ", approvers)} can approve it.",
        var count => $"{count} colleagues can approve it.",
    };
}
