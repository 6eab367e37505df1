using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.PassingScores;
using Interview.Playback.Formatting;
using Interview.Web.Hiring.PassingScores;
using Interview.Web.Hiring.People;

namespace Interview.Web.Hiring.Messages;

/// <summary>
/// A member's pending work. The team home page and emails use the same text, which never names a candidate.
/// </summary>
internal sealed class ActionItems(
    BlindGrading grading, OpenReviews reviews, DecisionMessages decisions, Estimates estimates)
{
    /// <summary>Lists answers to grade, items to approve or change, decisions to send, and estimates.</summary>
    public async Task<IReadOnlyList<ActionItem>> ListForUser(Guid user, Guid team, CancellationToken cancel = default)
    {
        var decisionItems = await ListDecisionItems(user, team, cancel);
        var gradingItems = await ListGradingItems(user, team, cancel);
        var reviewItems = await ListReviewItems(user, team, cancel);
        var estimateItems = await ListEstimateItems(user, team, cancel);
        return [.. gradingItems, .. reviewItems, .. decisionItems, .. estimateItems];
    }

    private async Task<IEnumerable<ActionItem>> ListDecisionItems(Guid user, Guid team, CancellationToken cancel)
    {
        if (await decisions.CountUntold(user, team, cancel) is not (> 0 and var count))
        {
            return [];
        }

        var text = $"Tell {Numbers.Pluralize(count, "candidate")}";
        var url = $"/teams/{team}/candidates?show={CandidateUrls.Untold}";
        return [new ActionItem(NoticeKinds.None, team, text, "Decisions", url)];
    }

    private async Task<IEnumerable<ActionItem>> ListGradingItems(Guid user, Guid team, CancellationToken cancel)
    {
        var pending = await grading.ListPending(user, team, cancel) ?? [];
        return pending.Select(grades => new ActionItem(
            NoticeKinds.MarksDue,
            grades.Assessment,
            $"Grade {Numbers.Pluralize(grades.Answers, "answer")}",
            grades.Title,
            $"/teams/{team}/assessments/{grades.Assessment}/mark"));
    }

    private async Task<IEnumerable<ActionItem>> ListReviewItems(Guid user, Guid team, CancellationToken cancel)
    {
        var open = await reviews.ListForMember(user, team, cancel) ?? [];
        return open.Select(review => ToActionItem(review, $"/teams/{team}"));
    }

    private async Task<IEnumerable<ActionItem>> ListEstimateItems(Guid user, Guid team, CancellationToken cancel)
    {
        var pending = await estimates.ListPending(user, team, cancel) ?? [];
        return pending.Select(estimate => new ActionItem(
            NoticeKinds.None,
            estimate.Assessment,
            "Estimate the passing score",
            estimate.Title,
            $"/teams/{team}/assessments/{estimate.Assessment}{EstimateSection.ViewPath}")
        {
            Button = "Add your estimates",
        });
    }

    private static ActionItem ToActionItem(OpenReview review, string teamUrl)
    {
        var noun = review.IsSet ? "question set" : "question";
        return new ActionItem(
            review.Kind,
            review.Id,
            review.Kind == NoticeKinds.ApprovalDue ? $"Review a {noun}" : $"A reviewer wants changes to your {noun}",
            review.Title,
            review.IsSet ? $"{teamUrl}/sets/{review.Id}" : $"{teamUrl}/items/{review.Id:N}");
    }
}

/// <summary>Something that a member needs to do or know.</summary>
/// <param name="Kind">The notification category, or none if the item appears only on the team's home page.</param>
/// <param name="Subject">The team, the assessment, the question set, or the question.</param>
/// <param name="Text">What to do.</param>
/// <param name="Title">The title of the subject.</param>
/// <param name="Address">The URL of the page for the action.</param>
public sealed record ActionItem(NoticeKinds Kind, Guid Subject, string Text, string Title, string Address)
{
    /// <summary>The label of the button that opens the item.</summary>
    public string Button { get; init; } = Kind switch
    {
        NoticeKinds.MarksDue => "Start grading",
        NoticeKinds.ApprovalDue => "Start the review",
        NoticeKinds.ChangesWanted => "See their comments",
        NoticeKinds.Finished => "See the results",
        NoticeKinds.DeletionAsked => "See the requests",
        _ => "Write to candidates",
    };
}
