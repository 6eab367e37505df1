using System.Collections.Immutable;

namespace Interview.Data.Hiring.Assessing;

/// <summary>What a candidate sees after an attempt.</summary>
/// <param name="Points">The points earned, or null if they're hidden or answers still need grading.</param>
/// <param name="Highest">The maximum points, or null if the points aren't shown.</param>
/// <param name="Items">The questions with their answers; empty where they are not shown.</param>
public sealed record AssessmentResult(double? Points, double? Highest, ImmutableArray<AttemptItem> Items)
{
    /// <summary>The number of questions hidden only because the team still uses them.</summary>
    public int Withheld { get; init; }

    /// <summary>The number of questions in the attempt.</summary>
    public int QuestionCount { get; init; }

    /// <summary>The number of questions with a saved answer.</summary>
    public int Answered { get; init; }

    /// <summary>Whether any typed text arrived after the end.</summary>
    public bool HasLateText { get; init; }

    /// <summary>The number of reserved questions, which are never shown.</summary>
    public int Reserved { get; init; }

    /// <summary>The session of the attempt.</summary>
    public Guid Session { get; init; }

    /// <summary>Whether the attempt ended because time ran out.</summary>
    public bool RanOutOfTime { get; init; }
}
