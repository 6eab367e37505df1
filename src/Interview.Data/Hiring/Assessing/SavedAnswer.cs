namespace Interview.Data.Hiring.Assessing;

/// <summary>The columns needed to grade one try at a question. The try's columns are null if unanswered.</summary>
internal sealed record SavedAnswer(
    Guid Session,
    int Index,
    string Section,
    string SectionTitle,
    int? SetRow,
    string ContentHash,
    long Seed,
    string? Draft,
    int? DraftLateSeconds,
    string? FailedCode,
    int? Try,
    string? Response,
    double? Score,
    int? TookMs,
    string? Reread,
    string? Verdict);
