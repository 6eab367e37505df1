using Interview.Data.Model;

namespace Interview.Data.Accounts;

/// <summary>A run in a learner's data export. Its mode has the stored name, which differs from the enum's.</summary>
internal sealed record ExportedRun(
    Guid Id,
    Guid UserId,
    string Quiz,
    string Title,
    string Mode,
    bool AsksCertainty,
    DateTimeOffset StartedAt,
    DateTimeOffset? Deadline,
    DateTimeOffset? FinishedAt,
    int Position,
    string? Wishes,
    bool MovesSchedule,
    int PausedSeconds)
{
    private static readonly QuizModeConverter ModeConverter = new();

    public static ExportedRun FromRow(SessionRow row) => new(
        row.Id,
        row.UserId,
        row.Quiz,
        row.Title,
        ModeConverter.ConvertToProviderTyped(row.Mode),
        row.AsksConfidence,
        row.StartedAt,
        row.Deadline,
        row.FinishedAt,
        row.Position,
        row.Wishes,
        row.MovesSchedule,
        row.PausedSeconds);
}
