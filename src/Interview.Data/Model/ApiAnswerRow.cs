using System.ComponentModel.DataAnnotations.Schema;

namespace Interview.Data.Model;

/// <summary>A stored API response that's replayed when its request is retried.</summary>
internal sealed class ApiAnswerRow
{
    /// <summary>The ID of the calling API key or member.</summary>
    public required Guid By { get; init; }

    /// <summary>The hash of a secret known only to the caller.</summary>
    public required string RequestHash { get; init; }

    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    /// <summary>The response, encrypted with the caller's secret so that a database leak exposes no links.</summary>
    public required byte[] Answer { get; init; }

    public required DateTimeOffset At { get; init; }
}
