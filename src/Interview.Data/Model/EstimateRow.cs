namespace Interview.Data.Model;

/// <summary>A member's estimate of how many of ten borderline candidates would answer a question correctly.</summary>
internal sealed record EstimateRow
{
    public required Guid AssessmentId { get; init; }

    /// <summary>The member's id.</summary>
    public required Guid MemberId { get; init; }

    /// <summary>The question's slot in the set, from 0.</summary>
    public required int Slot { get; init; }

    public required int Estimate { get; init; }

    /// <summary>Whether a candidate finished before the estimate, so the member may have seen scores.</summary>
    public required bool FollowsScores { get; init; }
}
