using System.Text.Json.Serialization;
using Interview.Data.Emails;

namespace Interview.Data.Teams.Assessing;

/// <summary>Somebody who is invited, as those see them who invite.</summary>
/// <param name="Id">Their id.</param>
/// <param name="Number">Their number, from 1.</param>
/// <param name="Name">Their name; null where they have deleted their data.</param>
/// <param name="Email">Their address; null as above.</param>
/// <param name="ExtraMinutes">How much longer they have than others.</param>
/// <param name="IsWithdrawn">Whether their link works no more.</param>
/// <param name="StartedAt">When they started, or null.</param>
/// <param name="EndedAt">When they submitted or their time was up, or null.</param>
/// <param name="EmailState">What has become of the email with their link; null where none was wanted.</param>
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
    /// <summary>Where their invitation is in its life cycle.</summary>
    public InvitationStatus Status { get; init; }

    /// <summary>When they have to start by.</summary>
    public DateTimeOffset Deadline { get; init; }

    /// <summary>When their time runs out, or null before the start.</summary>
    public DateTimeOffset? AttemptDeadline { get; init; }

    /// <summary>The time that they get if they continue, or null unless the attempt is reopened.</summary>
    public int? ReopenedMinutes { get; init; }

    /// <summary>Whether it's a colleague who tries the questions.</summary>
    public bool IsColleague { get; init; }

    /// <summary>The id that the team's own system has for them, or null.</summary>
    public string? ExternalId { get; init; }

    /// <summary>The details for an invitation email with a new link.</summary>
    public NewCandidate ToRenewed(AssessmentTerms terms, DateTimeOffset now) =>
        new(Name ?? "", Email ?? "", ExtraMinutes) { Deadline = terms.RenewDeadline(Deadline, now) };
}

/// <summary>A page of the invitations that aren't in an assessment's ranking.</summary>
/// <param name="Candidates">Those on the page.</param>
/// <param name="Page">Its number, from 1.</param>
/// <param name="Found">How many are on all pages together.</param>
/// <param name="Invited">How many there are without the search.</param>
/// <param name="Missed">How many of all haven't started, and got no email although one was wanted.</param>
/// <param name="FirstMissed">The addresses of the first few of those.</param>
public sealed record CandidateList(
    IReadOnlyList<Candidate> Candidates,
    int Page,
    int Found,
    int Invited,
    int Missed,
    IReadOnlyList<string> FirstMissed);

/// <summary>Somebody to invite.</summary>
/// <param name="Name">Their name.</param>
/// <param name="Email">Their address.</param>
/// <param name="ExtraMinutes">How much longer they have than others.</param>
public sealed record NewCandidate(string Name, string Email, int ExtraMinutes = 0)
{
    /// <summary>The longest <see cref="ExternalId"/>, in characters.</summary>
    public const int ExternalIdMost = 200;

    /// <summary>The id that the team's own system has for them, or null.</summary>
    /// <remarks>Without one, a repeated request has the same hash as in earlier versions.</remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ExternalId { get; init; }

    /// <summary>When they have to start by, or null for the assessment's default.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>Whether a text, or none, can be such an id.</summary>
    public static bool IsExternalId(string? id) =>
        id is null || (id.Length <= ExternalIdMost && !id.Any(char.IsControl));
}

/// <summary>The link of a candidate.</summary>
/// <param name="Candidate">The candidate's id.</param>
/// <param name="Key">The secret part of the link, which is told only here.</param>
public sealed record CandidateLink(Guid Candidate, string Key);
