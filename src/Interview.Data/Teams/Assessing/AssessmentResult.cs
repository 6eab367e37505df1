using System.Collections.Immutable;

namespace Interview.Data.Teams.Assessing;

/// <summary>What a candidate sees after an attempt.</summary>
/// <param name="Points">The points; null where they are not shown, or a reviewer has to mark answers first.</param>
/// <param name="Highest">The most points that there are; null as above.</param>
/// <param name="Items">The questions with their answers; empty where they are not shown.</param>
public sealed record AssessmentResult(double? Points, double? Highest, ImmutableArray<PaperItem> Items)
{
    /// <summary>How many questions would be shown by now, if the team didn't still ask them.</summary>
    public int Withheld { get; init; }

    /// <summary>How many questions the candidate got.</summary>
    public int QuestionCount { get; init; }

    /// <summary>How many of them have a saved answer.</summary>
    public int Answered { get; init; }

    /// <summary>Whether any typed text arrived after the end.</summary>
    public bool HasLateText { get; init; }

    /// <summary>How many of them are reserved, and so never shown.</summary>
    public int Reserved { get; init; }

    /// <summary>The session of the attempt.</summary>
    public Guid Session { get; init; }

    /// <summary>Whether the clock ended it.</summary>
    public bool RanOutOfTime { get; init; }
}
