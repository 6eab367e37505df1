using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Practice;

namespace Interview.Data.Accounts;

/// <summary>
/// An answer in a learner's data export: the whole row, except for a score that hasn't been released.
/// </summary>
/// <remarks>Its properties are named after the download's fields.</remarks>
internal sealed class ExportedAnswer
{
    public required Guid Id { get; init; }

    public required Guid UserId { get; init; }

    public required Guid? SessionId { get; init; }

    public required int? Place { get; init; }

    public required string QuestionId { get; init; }

    public required string ContentHash { get; init; }

    public required long Seed { get; init; }

    public required int Try { get; init; }

    public required string Response { get; init; }

    /// <summary>From 0 to 1; null while the exam runs, and for code that the judge hasn't decided.</summary>
    public required double? Score { get; init; }

    public required Confidence? Certainty { get; init; }

    public required DateTimeOffset At { get; init; }

    public required int Hints { get; init; }

    public required int? TookMs { get; init; }

    public required bool MovesSchedule { get; init; }

    /// <summary>The judge's verdict, or null if the answer isn't code or the exam is still running.</summary>
    public required string? Verdict { get; init; }

    public static ExportedAnswer Of(AttemptRow row, bool isScoreKnown) => new()
    {
        Id = row.Id,
        UserId = row.UserId,
        SessionId = row.SessionId,
        Place = row.Index,
        QuestionId = row.QuestionId,
        ContentHash = row.ContentHash,
        Seed = row.Seed,
        Try = row.Try,
        Response = row.Response,
        Score = isScoreKnown && !row.ToGivenAnswer().IsUndecided ? row.Score : null,
        Certainty = row.Confidence,
        At = row.At,
        Hints = row.Hints,
        TookMs = row.TookMs,
        MovesSchedule = row.MovesSchedule,
        Verdict = isScoreKnown ? row.Verdict : null,
    };
}
