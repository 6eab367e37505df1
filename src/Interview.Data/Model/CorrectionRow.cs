namespace Interview.Data.Model;

/// <summary>A correction that regrades a question's answers in an assessment.</summary>
internal sealed class CorrectionRow
{
    public required Guid AssessmentId { get; init; }

    /// <summary>The hash of the question text that candidates saw.</summary>
    public required string ContentHash { get; init; }

    public required string QuestionId { get; init; }

    /// <summary>The hash of the question text used for grading, from the latest correction.</summary>
    public required string CorrectedHash { get; init; }

    /// <summary>The correction history as JSON. An upgrade step fills it in where it's null.</summary>
    public required string? Entries { get; init; }
}
