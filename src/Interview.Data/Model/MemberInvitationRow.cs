using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring;

namespace Interview.Data.Model;

/// <summary>A single-use invitation to join a team. The row is deleted when it's used or withdrawn.</summary>
internal sealed class MemberInvitationRow
{
    public required Guid Id { get; init; }

    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    /// <summary>The link's key, hashed so that a database leak exposes no working links.</summary>
    public required string KeyHash { get; init; }

    public required TeamRole Role { get; init; }

    public required DateTimeOffset ExpiresAt { get; init; }
}
