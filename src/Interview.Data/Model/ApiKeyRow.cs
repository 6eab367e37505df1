using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring.Api;

namespace Interview.Data.Model;

/// <summary>A team's API key.</summary>
internal sealed class ApiKeyRow
{
    public required Guid Id { get; init; }

    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    public required string Name { get; init; }

    public required ApiScopes Scopes { get; init; }

    /// <summary>The key's hash, or null if revoked. The row is kept so that the audit log can show its name.</summary>
    public required string? KeyHash { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }
}
