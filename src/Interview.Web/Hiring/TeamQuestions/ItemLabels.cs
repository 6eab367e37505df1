using Interview.Data.Teams.Items;
using Interview.Data.Teams.Members;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Display labels for the states and history of a team's questions.</summary>
internal static class ItemLabels
{
    /// <summary>What a state means for the team.</summary>
    public static string Explain(TeamItem item, Team team) => item.State switch
    {
        ItemState.Draft or ItemState.InReview when !team.ReviewsQuestions => "Your sets can't ask this question yet.",
        ItemState.Draft => "Your question sets can use it once a second person approves it.",
        ItemState.InReview => "A second person has to approve it.",
        _ => "This question is retired. People who are already invited may still get it.",
    };

    /// <summary>The label for a completed step.</summary>
    public static string GetLabel(ItemStep step) => step switch
    {
        ItemStep.Written => "wrote this text",
        ItemStep.Commented => "commented",
        ItemStep.SentToReview => "asked for a review",
        ItemStep.SentBack => "asked for changes",
        ItemStep.Published => "made it available",
        _ => "retired it",
    };

    /// <summary>The label of a question's button. Without approval, there's nothing to approve.</summary>
    public static string GetButtonLabel(ItemStep step, Team team) =>
        step == ItemStep.Published && !team.ReviewsQuestions ? "Make it available" : GetButtonLabel(step);

    /// <summary>The label of the button that performs the step.</summary>
    public static string GetButtonLabel(ItemStep step) => step switch
    {
        ItemStep.SentToReview => "Ask for approval",
        ItemStep.SentBack => "Send back",
        ItemStep.Published => "Approve",
        ItemStep.Retired => "Retire",
        _ => "Comment",
    };
}
