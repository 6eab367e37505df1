using Interview.Data.Hiring.Interviewing;

namespace Interview.Data.Model;

/// <summary>A member's scorecard for a live interview. Once it exists, they can read the other scorecards.</summary>
internal sealed class ScorecardRow
{
    public required Guid InterviewId { get; init; }

    public required Guid MemberId { get; init; }

    /// <summary>The scorecard as JSON. Only upgrade steps can see a null.</summary>
    public string? Content { get; init; }

    public required DateTimeOffset At { get; init; }

    public int AmendmentCount { get; init; }

    public DateTimeOffset? AmendedAt { get; init; }

    /// <summary>The recommendation from before the member could read the others. Null without an amendment.</summary>
    public Recommendation? FirstRecommendation { get; init; }
}
