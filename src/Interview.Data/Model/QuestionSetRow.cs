using System.ComponentModel.DataAnnotations.Schema;

namespace Interview.Data.Model;

/// <summary>A question set of a team; assessments use its published versions.</summary>
internal sealed class QuestionSetRow
{
    public required Guid Id { get; init; }

    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    public required string Title { get; init; }

    /// <summary>The draft of the next version, as JSON.</summary>
    public required string Draft { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>The member who last edited the draft, or null for sets that predate reviews.</summary>
    public Guid? ChangedBy { get; init; }

    /// <summary>Whether the draft is awaiting another member's approval.</summary>
    public bool IsInReview { get; init; }

    /// <summary>Whether the set takes no new candidates.</summary>
    public bool IsArchived { get; init; }

    /// <summary>The update of its open tests that approving the draft applies, as JSON, or null.</summary>
    public string? RequestedUpdate { get; init; }

    /// <summary>The default message for those who advance after an interview, if any.</summary>
    public string? AdvanceMessage { get; init; }

    /// <summary>The default message for those who are declined after an interview, if any.</summary>
    public string? DeclineMessage { get; init; }
}
