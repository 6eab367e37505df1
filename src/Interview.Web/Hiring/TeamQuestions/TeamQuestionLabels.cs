using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.TeamQuestions;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Display labels for the states and history of a team's questions.</summary>
internal static class TeamQuestionLabels
{
    /// <summary>What a state means for the team.</summary>
    public static string Explain(TeamQuestion teamQuestion, Team team) => teamQuestion.State switch
    {
        TeamQuestionState.Draft or TeamQuestionState.InReview when !team.ReviewsQuestions =>
            "Your sets can't ask this question yet.",
        TeamQuestionState.Draft => "Your question sets can use it once a second person approves it.",
        TeamQuestionState.InReview => "A second person has to approve it.",
        _ => "This question is retired. People who are already invited may still get it.",
    };

    /// <summary>The label for a completed step.</summary>
    public static string GetLabel(ReviewStep step) => step switch
    {
        ReviewStep.Written => "wrote this text",
        ReviewStep.Commented => "commented",
        ReviewStep.SentToReview => "asked for a review",
        ReviewStep.SentBack => "asked for changes",
        ReviewStep.Published => "made it available",
        _ => "retired it",
    };

    /// <summary>The label of a question's button. Without approval, there's nothing to approve.</summary>
    public static string GetButtonLabel(ReviewStep step, Team team) =>
        step == ReviewStep.Published && !team.ReviewsQuestions ? "Make it available" : GetButtonLabel(step);

    /// <summary>The label of the button that performs the step.</summary>
    public static string GetButtonLabel(ReviewStep step) => step switch
    {
        ReviewStep.SentToReview => "Ask for approval",
        ReviewStep.SentBack => "Send back",
        ReviewStep.Published => "Approve",
        ReviewStep.Retired => "Retire",
        _ => "Comment",
    };
}
