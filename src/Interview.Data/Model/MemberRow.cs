using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Messages;

namespace Interview.Data.Model;

/// <summary>An account that belongs to a team.</summary>
internal sealed class MemberRow
{
    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    public required Guid UserId { get; init; }

    public required TeamRole Role { get; init; }

    /// <summary>The IDs of the assessments that a viewer is restricted to, as JSON, or null for all.</summary>
    public string? Assessments { get; init; }

    public required DateTimeOffset JoinedAt { get; init; }

    /// <summary>The member's email notification preferences, or null if they haven't set any.</summary>
    public NoticeKinds? Wanted { get; init; }

    /// <summary>When the member was last sent a notification email, or null if never.</summary>
    [Column("told_at")]
    public DateTimeOffset? NotifiedAt { get; init; }
}
