using System.ComponentModel;
using System.Text.Json.Serialization;
using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Hiring.Inviting;

namespace Interview.Web.Hiring.Api;

/// <summary>A candidate.</summary>
internal sealed record ApiCandidate(
    Guid Id,
    [property: Description("The candidate's number within the assessment, starting at 1.")] int Number,
    [property: Description("Null if the candidate deleted it.")] string? Name,
    [property: Description("Null if the candidate deleted it.")] string? Email,
    [property: Description("How much longer they have than others.")] int ExtraMinutes,
    [property: Description("Where the invitation is in its life cycle.")] InvitationStatus Status,
    [property: Description("When they have to start by.")] DateTimeOffset Deadline,
    [property: Description("Like status, but undelivered and expired count as invited.")] CandidateState State,
    DateTimeOffset? StartedAt,
    DateTimeOffset? FinishedAt,
    [property: Description("The status of the email with their link.")] EmailStatus EmailStatus,
    [property: Description("Why they get no email; null unless emailStatus is failed.")] string? EmailProblem,
    [property: Description("Your own ID for the candidate, or null.")] string? ExternalId,
    [property: Description("Whether it's a colleague who tries the questions. They have no result.")] bool IsColleague)
{
    public static ApiCandidate Of(Candidate candidate) => new(
        candidate.Id,
        candidate.Number,
        candidate.Name,
        candidate.Email,
        candidate.ExtraMinutes,
        candidate.Status,
        candidate.Deadline,
        GetState(candidate),
        candidate.StartedAt,
        candidate.EndedAt,
        GetEmailStatus(candidate),
        EmailStatusLabels.DescribeFailure(candidate.EmailState),
        candidate.ExternalId,
        candidate.IsColleague);

    private static CandidateState GetState(Candidate candidate) => candidate switch
    {
        { EndedAt: not null } => CandidateState.Finished,
        { StartedAt: not null } => CandidateState.Started,
        { IsWithdrawn: true } => CandidateState.Withdrawn,
        _ => CandidateState.Invited,
    };

    private static EmailStatus GetEmailStatus(Candidate candidate) => candidate.EmailState switch
    {
        null => EmailStatus.None,
        EmailState.Waiting or EmailState.Delayed => EmailStatus.Waiting,
        EmailState.Sent => EmailStatus.Sent,
        _ => EmailStatus.Failed,
    };
}

/// <summary>A candidate's progress in an assessment.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<CandidateState>))]
internal enum CandidateState
{
    /// <summary>They haven't started.</summary>
    [JsonStringEnumMemberName("invited")]
    Invited,

    /// <summary>Their link no longer works.</summary>
    [JsonStringEnumMemberName("withdrawn")]
    Withdrawn,

    /// <summary>Their clock is running.</summary>
    [JsonStringEnumMemberName("started")]
    Started,

    /// <summary>They submitted, or their time is up.</summary>
    [JsonStringEnumMemberName("finished")]
    Finished,
}

/// <summary>The delivery status of a candidate's invitation email.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<EmailStatus>))]
internal enum EmailStatus
{
    /// <summary>No email was requested.</summary>
    [JsonStringEnumMemberName("none")]
    None,

    /// <summary>The mail server hasn't accepted the email yet.</summary>
    [JsonStringEnumMemberName("waiting")]
    Waiting,

    /// <summary>The mail server accepted the email.</summary>
    [JsonStringEnumMemberName("sent")]
    Sent,

    /// <summary>The email won't be delivered.</summary>
    [JsonStringEnumMemberName("failed")]
    Failed,
}
