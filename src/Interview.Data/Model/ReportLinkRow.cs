namespace Interview.Data.Model;

/// <summary>A link that shares an assessment's results with people outside the team.</summary>
internal sealed class ReportLinkRow
{
    public required Guid Id { get; init; }

    public required Guid AssessmentId { get; init; }

    /// <summary>The link's key, hashed so that a database leak exposes no working links.</summary>
    public required string KeyHash { get; init; }

    public required DateTimeOffset ExpiresAt { get; init; }
}
