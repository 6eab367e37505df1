using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring;

namespace Interview.Data.Model;

/// <summary>A rule that grants team membership to users who sign in with a company email address.</summary>
internal sealed class JoinRuleRow
{
    public required Guid Id { get; init; }

    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    /// <summary>The name of the provider in the settings.</summary>
    public required string Provider { get; init; }

    /// <summary>The domain of the address, in ASCII and lower case.</summary>
    public required string Domain { get; init; }

    public required TeamRole Role { get; init; }
}
