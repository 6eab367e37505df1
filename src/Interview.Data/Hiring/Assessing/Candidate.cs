using System.Text.Json.Serialization;
using Interview.Data.Emails;

namespace Interview.Data.Hiring.Assessing;

/// <summary>An invited candidate, as shown to the members who manage invitations.</summary>
/// <param name="Number">The one-based candidate number.</param>
/// <param name="Name">The name, or null if the candidate deleted their data.</param>
/// <param name="Email">The email address, or null if the candidate deleted their data.</param>
/// <param name="ExtraMinutes">The extra time added to the time limit.</param>
/// <param name="IsWithdrawn">Whether the candidate's link was revoked.</param>
/// <param name="StartedAt">When they started, or null.</param>
/// <param name="EndedAt">When they submitted or their time was up, or null.</param>
/// <param name="EmailState">The invitation email's delivery status, or null if no email was requested.</param>
public sealed record Candidate(
    Guid Id,
    int Number,
    string? Name,
    string? Email,
    int ExtraMinutes,
    bool IsWithdrawn,
    DateTimeOffset? StartedAt,
    DateTimeOffset? EndedAt,
    EmailState? EmailState = null)
{
    /// <summary>The invitation's lifecycle status.</summary>
    public InvitationStatus Status { get; init; }

    /// <summary>The deadline to start the assessment.</summary>
    public DateTimeOffset Deadline { get; init; }

    /// <summary>When the attempt's time runs out, or null before the start.</summary>
    public DateTimeOffset? AttemptDeadline { get; init; }

    /// <summary>The time that they get if they continue, or null unless the attempt is reopened.</summary>
    public int? ReopenedMinutes { get; init; }

    /// <summary>Whether this is a colleague trying out the questions.</summary>
    public bool IsColleague { get; init; }

    /// <summary>Whether the address was typed into a public link, and may be someone else's.</summary>
    public bool HasUnprovenEmail { get; init; }

    /// <summary>The candidate's ID in the team's own system, if any.</summary>
    public string? ExternalId { get; init; }

    /// <summary>Returns the details for an invitation email with a new link.</summary>
    public NewCandidate ToRenewed(AssessmentTerms terms, DateTimeOffset now) =>
        new(Name ?? "", Email ?? "", ExtraMinutes) { Deadline = terms.RenewDeadline(Deadline, now) };
}

/// <summary>A person to invite to an assessment.</summary>
/// <param name="ExtraMinutes">The extra time added to the time limit.</param>
public sealed record NewCandidate(string Name, string Email, int ExtraMinutes = 0)
{
    /// <summary>The maximum length of <see cref="ExternalId"/>, in characters.</summary>
    public const int MaxExternalIdLength = 200;

    /// <summary>The candidate's ID in the team's own system, if any.</summary>
    /// <remarks>Omitted when null, because the stored hashes of idempotent requests depend on that.</remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ExternalId { get; init; }

    /// <summary>The deadline to start, or null for the assessment's default.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>Determines whether a value is a valid external ID. Null is valid.</summary>
    public static bool IsExternalId(string? id) =>
        id is null || (id.Length <= MaxExternalIdLength && !id.Any(char.IsControl));
}

/// <summary>A candidate's personal invitation link.</summary>
/// <param name="Candidate">The candidate's id.</param>
/// <param name="Key">The link's secret key, which is returned only once.</param>
public sealed record CandidateLink(Guid Candidate, string Key);
