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

    /// <summary>The <see cref="PendingEmail"/> as JSON, or null if the other columns say enough.</summary>
    public string? Details { get; init; }

    /// <summary>A finished <see cref="Email"/> or an invited member's link, encrypted. Otherwise it's empty.</summary>
    public required byte[] Locked { get; init; }

    /// <summary>The time of the next send attempt.</summary>
    public required DateTimeOffset DueAt { get; init; }

    /// <summary>The time after which the email is no longer worth sending.</summary>
    public required DateTimeOffset ExpiresAt { get; init; }

    /// <summary>The number of send attempts.</summary>
    public int Tries { get; init; }

    /// <summary>Creates the row of an email whose text is finished.</summary>
    public static EmailRow ForText(byte[] encrypted, Guid? account, DateTimeOffset now, TimeSpan lifetime) =>
        Create(now, lifetime) with { AccountId = account, Locked = encrypted };

    public static EmailRow ForAccount(Guid account, PendingEmail pending, DateTimeOffset now, TimeSpan lifetime) =>
        Create(now, lifetime) with { AccountId = account, Details = pending.Serialize() };

    public static EmailRow ForCandidate(
        Guid candidate, FollowUpEmailKind? later, DateTimeOffset now, PendingEmail? pending = null) =>
        Create(now, EmailQueue.MaxLifetime) with
        {
            CandidateId = candidate,
            Later = later,
            Details = pending?.Serialize(),
        };

    private static EmailRow Create(DateTimeOffset now, TimeSpan lifetime) =>
        new() { Id = Guid.CreateVersion7(now), Locked = [], DueAt = now, ExpiresAt = now + lifetime };
}
