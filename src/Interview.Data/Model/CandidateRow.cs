using Interview.Data.Emails;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Trackers;

namespace Interview.Data.Model;

/// <summary>Somebody who is invited to an assessment.</summary>
/// <remarks>
/// The answers belong to a learner that is made for this attempt alone. So none of the person's own pages finds the
/// questions, their account can go without the team's records, and the team never gets near what they practice.
/// </remarks>
internal sealed record CandidateRow
{
    public required Guid Id { get; init; }

    public required Guid AssessmentId { get; init; }

    /// <summary>From 1; it stands for the name before those who must not know it.</summary>
    public required int Number { get; init; }

    /// <summary>Null where the person has deleted their data.</summary>
    public required string? Name { get; init; }

    /// <summary>Null as above.</summary>
    public required string? Email { get; init; }

    public required int ExtraMinutes { get; init; }

    /// <summary>The invitation's own deadline to start, or null. The assessment may close sooner.</summary>
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>The status that was last published. Null if an earlier release created the invitation.</summary>
    public InvitationStatus? PublishedStatus { get; init; }

    /// <summary>The hash of the link's key; null where the invitation is withdrawn.</summary>
    public required string? KeyHash { get; init; }

    /// <summary>What has become of the email with this link; null where none was wanted.</summary>
    public EmailState? EmailState { get; init; }

    /// <summary>The link's key, encrypted like an email, for later emails; null where it wasn't emailed.</summary>
    public byte[]? LockedKey { get; init; }

    /// <summary>Whether the person was invited early enough for a reminder, and hasn't had it.</summary>
    public bool AwaitsReminder { get; init; }

    /// <summary>Whether it's a colleague who tries the questions: they're in no ranking and no statistic.</summary>
    public bool IsColleague { get; init; }

    /// <summary>Whether the person came by the link that anybody can use.</summary>
    public bool IsFromOpenLink { get; init; }

    /// <summary>The id that the team's own system has for the person, or null.</summary>
    public string? ExternalId { get; init; }

    /// <summary>The applicant tracking system that waits for the result, or null.</summary>
    public Tracker? Tracker { get; init; }

    /// <summary>Where that system wants to be told, if it said so.</summary>
    public string? TrackerAddress { get; init; }

    /// <summary>Since when the result may differ from <see cref="ToldResult"/>; null once that was checked.</summary>
    public DateTimeOffset? ResultDueAt { get; init; }

    /// <summary>The points that other systems were last told to be final, or null.</summary>
    public string? ToldResult { get; init; }

    /// <summary>Whether the person has answered the questions on groups. The answers are only counted.</summary>
    public bool HasAnsweredGroups { get; init; }

    /// <summary>The learner in whose browser it is taken; with another device, another one.</summary>
    public Guid? BrowserId { get; init; }

    /// <summary>The learner to whom the answers belong; null before the start.</summary>
    public Guid? LearnerId { get; init; }

    /// <summary>Null before the start.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>Whether the end of the attempt was told.</summary>
    public bool IsFinished { get; init; }

    /// <summary>The time that the candidate gets if they continue a finished attempt, or null if they can't.</summary>
    public int? ReopenedMinutes { get; init; }

    public Decision Decision { get; init; }

    /// <summary>When the team last sent its decision to the person, or null.</summary>
    public DateTimeOffset? DecisionSentAt { get; init; }

    /// <summary>Which decision that was; the team may have changed its mind since.</summary>
    public Decision? SentDecision { get; init; }

    /// <summary>What the team wrote to the person then. It's never the reason of the decision.</summary>
    public string? DecisionMessage { get; init; }

    /// <summary>What has become of the email with that message.</summary>
    public EmailState? DecisionEmailState { get; init; }

    /// <summary>The places of the answers that an interview opens with, as JSON; null for the suggested ones.</summary>
    public string? Openers { get; init; }

    /// <summary>When the person asked the organization to delete their data, or null.</summary>
    public DateTimeOffset? DeletionAskedAt { get; init; }

    public bool HasEmail(string? email) => string.Equals(Email, email?.Trim(), StringComparison.OrdinalIgnoreCase);
}
