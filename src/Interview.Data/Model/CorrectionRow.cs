namespace Interview.Data.Model;

/// <summary>A question whose answers in an assessment are marked by a corrected text.</summary>
internal sealed class CorrectionRow
{
    public required Guid AssessmentId { get; init; }

    /// <summary>The text that candidates were asked.</summary>
    public required string ContentHash { get; init; }

    public required string QuestionId { get; init; }

    /// <summary>The text that marks their answers: that of the last entry.</summary>
    public required string CorrectedHash { get; init; }

    /// <summary>Each correction so far, as JSON; null where an earlier version made the only one.</summary>
    public required string? Entries { get; init; }
}
