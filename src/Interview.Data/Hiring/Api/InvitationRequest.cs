using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;

namespace Interview.Data.Hiring.Api;

/// <summary>A request to invite a batch of people to an assessment.</summary>
public sealed record InvitationRequest(IReadOnlyList<NewCandidate> People)
{
    /// <summary>Whether people who are already invited get another attempt.</summary>
    public bool InvitesAgain { get; init; }

    /// <summary>Whether another name at an invited address is another person, and so not a repeat.</summary>
    public bool AllowsSharedEmails { get; init; }

    /// <summary>Whether the invitees are colleagues trying out the questions, excluded from the ranking.</summary>
    public bool AreColleagues { get; init; }

    /// <summary>Whether to email the invitation links.</summary>
    public bool WantsEmails { get; init; }

    /// <summary>Whether the site has a mail server.</summary>
    public bool CanEmail { get; init; }

    /// <summary>The idempotency key, which includes a secret known only to the caller, or null for none.</summary>
    public string? Name { get; init; }
}

/// <summary>The result of an invitation request.</summary>
/// <param name="Links">
/// The links, in request order. Null if no one was invited, because some people are in <see cref="Known"/> or the
/// idempotency key was already used for different people. Also null if <see cref="IsOutdated"/>.
/// </param>
/// <param name="IsRepeated">Whether this is a replay of an earlier request's result.</param>
/// <param name="Emails">The emails' initial delivery status, or null if no emails were requested.</param>
public sealed record InvitationAnswer(IReadOnlyList<CandidateLink>? Links, bool IsRepeated, EmailState? Emails = null)
{
    /// <summary>The people who are already invited or duplicated, as written in the request.</summary>
    public IReadOnlyList<NewCandidate> Repeated { get; init; } = [];

    /// <summary>Their email addresses.</summary>
    public IReadOnlyList<string> Known =>
        [.. Repeated.Select(person => person.Email.Trim()).Distinct(StringComparer.OrdinalIgnoreCase)];

    /// <summary>Whether this repeats a request with a link that no longer works.</summary>
    public bool IsOutdated => WorkingLinks.Contains(null);

    /// <summary>A repeated request's links, in request order, with null for each that no longer works.</summary>
    public IReadOnlyList<CandidateLink?> WorkingLinks { get; init; } = [];

    /// <summary>The assessment's ID.</summary>
    public Guid Assessment { get; init; }
}
