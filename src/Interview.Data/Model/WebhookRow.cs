using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring.Integrations;

namespace Interview.Data.Model;

/// <summary>A webhook endpoint that receives a team's events.</summary>
internal sealed class WebhookRow
{
    public required Guid Id { get; init; }

    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    public required string Address { get; init; }

    /// <summary>The secret that signs deliveries. It can't be hashed, because signing needs the original.</summary>
    public required string Secret { get; init; }

    /// <summary>
    /// The applicant tracking system, or null for a plain webhook. If set, the row shares its API key's ID, and the
    /// secret is encrypted.
    /// </summary>
    public Tracker? Tracker { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }
}
