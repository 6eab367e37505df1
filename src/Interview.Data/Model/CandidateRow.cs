using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Model;

/// <summary>A person invited to an assessment.</summary>
/// <remarks>
/// The answers belong to a learner created only for this attempt. That keeps the questions off the person's own pages,
/// lets them delete their account without deleting the team's records, and hides their practice from the team.
/// </remarks>
internal sealed record CandidateRow
{
    public required Guid Id { get; init; }

    public required Guid AssessmentId { get; init; }

    /// <summary>The one-based candidate number, shown to members who must not see the name.</summary>
    public required int Number { get; init; }

    /// <summary>The name, or null if the candidate deleted their data.</summary>
    public required string? Name { get; init; }

    /// <summary>The email address, or null if the candidate deleted their data.</summary>
    public required string? Email { get; init; }

    /// <summary>Whether the address is also someone else's, so that it doesn't identify the person.</summary>
    public bool HasSharedEmail { get; init; }

    public required int ExtraMinutes { get; init; }

    /// <summary>The invitation's own deadline to start, or null. The assessment may close sooner.</summary>
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>The status that was last published. Null if an earlier release created the invitation.</summary>
    public InvitationStatus? PublishedStatus { get; init; }

    /// <summary>The hash of the link's key, or null if the invitation was withdrawn.</summary>
    public required string? KeyHash { get; init; }

    /// <summary>The invitation email's delivery status, or null if no email was requested.</summary>
    public EmailState? EmailState { get; init; }

    /// <summary>The link's key, encrypted for use in follow-up emails, or null if the link wasn't emailed.</summary>
    public byte[]? LockedKey { get; init; }

    /// <summary>Whether the person was invited early enough for a reminder, and hasn't had it.</summary>
    public bool AwaitsReminder { get; init; }

    /// <summary>Whether this is a colleague trying out the questions, excluded from rankings and statistics.</summary>
    public bool IsColleague { get; init; }

    /// <summary>Whether the candidate joined through the public link.</summary>
    public bool IsFromOpenLink { get; init; }

    /// <summary>Whether the address that was typed into the public link is known to be the candidate's.</summary>
    public bool IsEmailProven { get; init; }

    /// <summary>Whether anyone could have typed the address, so that it connects this record with no other.</summary>
    public bool HasUnprovenEmail => IsFromOpenLink && !IsEmailProven;

    /// <summary>The candidate's ID in the team's own system, if any.</summary>
    public string? ExternalId { get; init; }

    /// <summary>The applicant tracking system that waits for the result, or null.</summary>
    public Tracker? Tracker { get; init; }

    /// <summary>The applicant tracking system's callback URL, if it provided one.</summary>
    public string? TrackerAddress { get; init; }

    /// <summary>When the result may have diverged from <see cref="NotifiedResult"/>, or null once checked.</summary>
    public DateTimeOffset? ResultDueAt { get; init; }

    /// <summary>The final score last published to external systems, if any.</summary>
    [Column("told_result")]
    public string? NotifiedResult { get; init; }

    /// <summary>The group that the applicant tracking system was last told, if any.</summary>
    [Column("told_group")]
    public ScoreGroup? NotifiedGroup { get; init; }

    /// <summary>Whether the candidate answered the demographic questions. Only aggregate counts are stored.</summary>
    public bool HasAnsweredGroups { get; init; }

    /// <summary>The learner ID of the browser used for the attempt. It changes with the device.</summary>
    public Guid? BrowserId { get; init; }

    /// <summary>The learner to whom the answers belong; null before the start.</summary>
    public Guid? LearnerId { get; init; }

    /// <summary>The attempt's session, or null before the start.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>Whether the attempt's end has been published as an event.</summary>
    public bool IsFinished { get; init; }

    /// <summary>The time that the candidate gets if they continue a finished attempt, or null if they can't.</summary>
    public int? ReopenedMinutes { get; init; }

    /// <summary>The decision on the test. It has no meaning in a record without one.</summary>
    public Decision Decision { get; init; }

    /// <summary>When the team last sent its decision to the person, or null.</summary>
    public DateTimeOffset? DecisionSentAt { get; init; }

    /// <summary>The decision last sent to the candidate, which may differ from the current one.</summary>
    public Decision? SentDecision { get; init; }

    /// <summary>The message sent with the decision. It's never the internal reason.</summary>
    public string? DecisionMessage { get; init; }

    /// <summary>The decision email's delivery status.</summary>
    public EmailState? DecisionEmailState { get; init; }

    /// <summary>A decision that the team won't tell the candidate from here.</summary>
    public Decision? DismissedDecision { get; init; }

    /// <summary>Unused. Data formats 3 and 4 stored the positions of the answers to open an interview with.</summary>
    public string? Openers { get; init; }

    /// <summary>When the person asked the team to delete their data, or null.</summary>
    public DateTimeOffset? DeletionAskedAt { get; init; }

    public bool HasEmail(string? email) => string.Equals(Email, email?.Trim(), StringComparison.OrdinalIgnoreCase);
}
