using Interview.Data.Hiring.Reports;

namespace Interview.Data.Model;

/// <summary>A decision on a live interview, and its reason. The latest one applies.</summary>
internal sealed class InterviewDecisionRow
{
    public required Guid InterviewId { get; init; }

    public required Guid Id { get; init; }

    /// <summary>The member's id.</summary>
    public required Guid By { get; init; }

    public required Decision Decision { get; init; }

    public required string Reason { get; init; }

    public required DateTimeOffset At { get; init; }
}
