using Interview.Data.Emails;

namespace Interview.Data.Model;

/// <summary>A queued email. It's deleted once it's sent or abandoned.</summary>
internal sealed record EmailRow
{
    public required Guid Id { get; init; }

    /// <summary>The related account, if any. Deleting the account deletes the email.</summary>
    public Guid? AccountId { get; init; }

    /// <summary>The recipient candidate, if any. Deleting the candidate deletes the email.</summary>
    public Guid? CandidateId { get; init; }

    /// <summary>The interview whose decision this announces, if any.</summary>
    public Guid? InterviewId { get; init; }

    /// <summary>The kind of follow-up email to a candidate, or null for an invitation.</summary>
    public FollowUpEmailKind? Later { get; init; }

    /// <summary>The recipient, subject, and body, encrypted because links can open an account or assessment.</summary>
    public required byte[] Locked { get; init; }

    /// <summary>The time of the next send attempt.</summary>
    public required DateTimeOffset DueAt { get; init; }

    /// <summary>The time after which the email is no longer worth sending.</summary>
    public required DateTimeOffset ExpiresAt { get; init; }

    /// <summary>The number of send attempts.</summary>
    public int Tries { get; init; }
}
