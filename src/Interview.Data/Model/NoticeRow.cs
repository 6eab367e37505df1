using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring.Messages;

namespace Interview.Data.Model;

/// <summary>A pending item for a member's next email digest. It names no candidate and is deleted once sent.</summary>
internal sealed class NoticeRow
{
    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    /// <summary>The member's id.</summary>
    public required Guid UserId { get; init; }

    public required Guid Id { get; init; }

    public required NoticeKinds Kind { get; init; }

    /// <summary>The assessment, the question set, or the question.</summary>
    public required Guid Subject { get; init; }

    /// <summary>The deadline for sending the notification.</summary>
    public required DateTimeOffset DueAt { get; init; }
}
