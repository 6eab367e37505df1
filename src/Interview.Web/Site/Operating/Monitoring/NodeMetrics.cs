using System.Text.Json;
using Interview.Data.Outages;
using Interview.Web.Accounts.Providers;

namespace Interview.Web.Site.Operating.Monitoring;

/// <summary>
/// What a node reports to the others. Nodes on different versions read it, so every property has a default.
/// </summary>
internal sealed record NodeMetrics
{
    public string Version { get; init; } = "unknown";

    public TimeSpan Uptime { get; init; }

    public long LivePages { get; init; }

    public double RequestsPerSecond { get; init; }

    /// <summary>The p99 request latency over the last minute, or null if there were no requests.</summary>
    public TimeSpan? P99 { get; init; }

    public long MemoryBytes { get; init; }

    /// <summary>The memory available to .NET: all of the machine's, or 75% of a container's limit.</summary>
    public long MemoryLimitBytes { get; init; }

    /// <summary>How far the node's clock is ahead of the database's. Negative if it's behind.</summary>
    public TimeSpan ClockAhead { get; init; }

    /// <summary>The number of emails rejected or abandoned since startup.</summary>
    public int FailedEmails { get; init; }

    /// <summary>The time since the last email failure, or null if there was none.</summary>
    public TimeSpan? EmailFailedAgo { get; init; }

    /// <summary>The errors of the last hour, by page.</summary>
    public IReadOnlyDictionary<string, int> Errors { get; init; } = new Dictionary<string, int>(StringComparer.Ordinal);

    /// <summary>The first error in the latest content change if it was rejected, or else null.</summary>
    public string? RefusedContent { get; init; }

    /// <summary>The node's latest failed sign-in with an identity provider, if any.</summary>
    public ProviderFailure? SignInFailure { get; init; }

    /// <summary>The maximum number of PostgreSQL connections that the node can open.</summary>
    public int MaxConnections { get; init; }

    /// <summary>The temp folder that the node can't write to, if any.</summary>
    public string? UnwritableTempFolder { get; init; }

    /// <summary>Why the node's AI model can't lead a round, if anything is wrong.</summary>
    public string? AiProblem { get; init; }

    /// <summary>Why the node can't save answers, or null if it can.</summary>
    public SaveFailure? SaveFailure { get; init; }

    /// <summary>Deserializes the metrics that a node stored.</summary>
    public static NodeMetrics FromJson(string json) =>
        JsonSerializer.Deserialize<NodeMetrics>(json) ?? new NodeMetrics();

    /// <summary>Serializes the metrics for storage.</summary>
    public string ToJson() => JsonSerializer.Serialize(this);
}
