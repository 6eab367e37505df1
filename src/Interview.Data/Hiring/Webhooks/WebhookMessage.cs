using System.ComponentModel;
using Interview.Data.Hiring.Assessing;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>The body of a webhook request, in the Standard Webhooks format.</summary>
public sealed record WebhookMessage(string Type, DateTimeOffset Timestamp, WebhookData Data)
{
    /// <summary>Each type of event, and when it's sent.</summary>
    public static IReadOnlyList<(string Type, string Summary)> Types { get; } =
    [
        (WebhookEvents.InvitationUpdated, "An invitation's status changed to anything but finished"),
        (WebhookEvents.CandidateFinished, "A candidate submitted or ran out of time, and their code was judged"),
        (WebhookEvents.ResultFinal, "All of a candidate's answers are graded"),
        (WebhookEvents.ResultCorrected, "A final score changed"),
        (WebhookEvents.CandidateDecided, "A decision was made or reopened"),
        (WebhookEvents.AssessmentClosed, "An assessment can no longer be started"),
        (WebhookEvents.Test, "An owner sent a test event"),
    ];
}

/// <summary>The payload of a webhook event. It has no names or scores, and null fields are omitted.</summary>
public sealed record WebhookData(
    [property: Description("In all events except webhook.test.")] Guid? AssessmentId = null,
    [property: Description("In all events except assessment.closed and webhook.test.")] Guid? CandidateId = null,
    [property: Description("Your own ID for the candidate, if you sent one.")] string? ExternalId = null,
    [property: Description("In candidate.decided: advance, decline, or open.")] string? Decision = null,
    [property: Description("In invitation.updated: the new status.")] InvitationStatus? Status = null,
    [property: Description("In candidate.decided, if the decision is on an interview.")] Guid? InterviewId = null,
    [property: Description("In candidate.decided: the latest decision for the job when the message was sent.")]
    string? LatestDecision = null);
