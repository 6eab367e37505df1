using System.ComponentModel.DataAnnotations.Schema;

namespace Interview.Data.Model;

/// <summary>A question in a session, pinned to a content snapshot.</summary>
internal sealed class SessionItemRow
{
    public required Guid SessionId { get; init; }

    /// <summary>The item's index in the session, from 0.</summary>
    [Column("place")]
    public required int Index { get; init; }

    public required string Section { get; init; }

    public required string SectionTitle { get; init; }

    public required string QuestionId { get; init; }

    public required string ContentHash { get; init; }

    /// <summary>The seed for the option order: an unsigned value stored as signed.</summary>
    public required long Seed { get; init; }

    public bool IsFlagged { get; init; }

    /// <summary>A sentence explaining why the question was selected, or null in a quiz.</summary>
    public string? Reason { get; init; }

    /// <summary>The number of hints shown.</summary>
    public int Hints { get; init; }

    /// <summary>Whether the learner revealed the answer, which prevents further tries.</summary>
    public bool IsShown { get; init; }

    /// <summary>The text in the field of a typed answer; null before anything is typed.</summary>
    public string? Draft { get; init; }

    /// <summary>The draft's version number.</summary>
    public int DraftNumber { get; init; }

    /// <summary>The number of seconds after the session's end that the draft arrived, or null if on time.</summary>
    public int? DraftLateSeconds { get; init; }

    /// <summary>The last code that passed a test during the session, if any.</summary>
    public string? PassingCode { get; init; }

    /// <summary>The final code, if it failed and <see cref="PassingCode"/> became the answer instead.</summary>
    public string? FailedCode { get; init; }

    /// <summary>In an assessment, the index of the set's row that it fills. Null before data format 7.</summary>
    public int? SetRow { get; init; }
}
