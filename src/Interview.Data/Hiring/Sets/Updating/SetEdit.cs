using System.Collections.Immutable;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>A difference between a set and what its invited candidates would get.</summary>
/// <param name="Title">What was edited, or null to use the row's label.</param>
/// <param name="Note">What happened, in a few words. It's empty if <see cref="Texts"/> shows the change.</param>
public sealed record SetEdit(EditEffect Effect, string? Title, string Note)
{
    /// <summary>The edited row, if any.</summary>
    public SetPart? Part { get; init; }

    /// <summary>The ID that the test has for the question, if the edit is to the question itself.</summary>
    public string? QuestionId { get; init; }

    public bool IsNew { get; init; }

    /// <summary>Whether the wording or the order of the options changed.</summary>
    public bool IsReworded { get; init; }

    public ImmutableArray<TextChange> Texts { get; init; } = [];
}

/// <summary>A text before and after an edit, with single spaces between its words.</summary>
/// <param name="IsReplacement">Whether it's a different text, so that shared words mean nothing.</param>
public sealed record TextChange(string Before, string After, bool IsReplacement = false);

/// <summary>What an edit means for a test's results. Among several edits, the greatest applies.</summary>
public enum EditEffect
{
    /// <summary>Candidates don't see it during the test, so it needs no update.</summary>
    None,

    /// <summary>Scores stay as they are, in one ranking.</summary>
    Comparable,

    /// <summary>Answers are re-scored, and everyone stays in one ranking.</summary>
    Rescored,

    /// <summary>Later candidates get their own ranking and passing score.</summary>
    Separate,
}
