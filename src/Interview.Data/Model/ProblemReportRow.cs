using Interview.Data.Problems;

namespace Interview.Data.Model;

/// <summary>An anonymous report of a problem with an item in the question bank.</summary>
internal sealed class ProblemReportRow
{
    public required Guid Id { get; init; }

    /// <summary>The kind of the item and its id, such as <c>question/replication/quorum-overlap</c>.</summary>
    public required string Item { get; init; }

    public required ProblemKind Kind { get; init; }

    public required string Text { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>When a curator closed the report, or null while it's open.</summary>
    public DateTimeOffset? ClosedAt { get; init; }
}
