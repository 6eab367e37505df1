using System.Text.Json;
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

    /// <summary>Of the last minute; null without requests.</summary>
    public TimeSpan? P99 { get; init; }

    public long MemoryBytes { get; init; }

    /// <summary>What .NET may use: the machine's memory, or three quarters of a container's.</summary>
    public long MemoryLimitBytes { get; init; }

    /// <summary>Against the database's clock; negative if it's behind.</summary>
    public TimeSpan ClockAhead { get; init; }

    /// <summary>Emails that were refused or given up since the start.</summary>
    public int FailedEmails { get; init; }

    /// <summary>How long ago the latest of them was; null without one.</summary>
    public TimeSpan? EmailFailedAgo { get; init; }

    /// <summary>The errors of the last hour, by page.</summary>
    public IReadOnlyDictionary<string, int> Errors { get; init; } = new Dictionary<string, int>(StringComparer.Ordinal);

    /// <summary>The first fault for which the latest change of the content was refused; or null.</summary>
    public string? RefusedContent { get; init; }

    /// <summary>Its latest failed sign-in with an identity provider, if any.</summary>
    public ProviderFailure? SignInFailure { get; init; }

    /// <summary>How many connections to PostgreSQL it can hold.</summary>
    public int MaxConnections { get; init; }

    /// <summary>The temp folder that it can't write to, if any.</summary>
    public string? UnwritableTempFolder { get; init; }

    /// <summary>Why its AI model can't lead a round, if anything is wrong.</summary>
    public string? AiProblem { get; init; }

    /// <summary>Reads what a node has stored.</summary>
    public static NodeMetrics FromJson(string json) =>
        JsonSerializer.Deserialize<NodeMetrics>(json) ?? new NodeMetrics();

    /// <summary>The form in which it's stored.</summary>
    public string ToJson() => JsonSerializer.Serialize(this);
}
