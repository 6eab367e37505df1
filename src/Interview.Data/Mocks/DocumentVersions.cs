using Interview.Data.Model;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>
/// The version history of a candidate's notes, estimates, and whiteboard. Documents are saved at each pause in typing,
/// so only some versions are kept: one every two minutes, the last of a stage, and the last before a deletion.
/// </summary>
internal static class DocumentVersions
{
    /// <summary>The number of versions kept for each document.</summary>
    public const int MaxVersions = 20;

    /// <summary>A shorter deletion may be only a correction, and a shorter document only its first few words.</summary>
    private const int MinSignificantLength = 40;

    private const int MinDeletedLength = 5;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(2);

    /// <summary>Successive deletions within this window count as one.</summary>
    private static readonly TimeSpan DeletionWindow = TimeSpan.FromSeconds(30);

    /// <summary>Queries the versions of a document, newest first.</summary>
    public static IQueryable<MockVersionRow> Query(InterviewDb db, Guid id, MockDocument document) =>
        db.MockVersions.Where(row => row.SessionId == id && row.Paper == document).OrderByDescending(row => row.Number);

    /// <summary>Saves text that's about to be overwritten, if the user might want it back.</summary>
    public static async Task SaveIfSignificant(InterviewDb db, MockVersionRow old, string next)
    {
        if (!HasContent(old))
        {
            return;
        }

        var latest = await Query(db, old.SessionId, old.Paper)
            .Select(row => new { row.Until, row.Text.Length })
            .FirstOrDefaultAsync();
        var age = latest is null ? TimeSpan.MaxValue : old.Until - latest.Until;
        var isDue = age >= Interval && old.Text.Length >= MinSignificantLength;
        var continuesDeletion = age < DeletionWindow
            && latest!.Length > old.Text.Length + (MinSignificantLength / 2)
            && HasContent(old.Paper, next);
        var isLoss = IsSignificantDeletion(old, next) && !continuesDeletion;
        if (isDue || isLoss || await HasStageChangedSince(db, old))
        {
            await Save(db, old);
        }
    }

    /// <summary>
    /// Saves text as the latest version. Removes an identical version, and the oldest one if there are too many.
    /// </summary>
    public static async Task Save(InterviewDb db, MockVersionRow old)
    {
        if (!HasContent(old))
        {
            return;
        }

        var documentVersions = db.MockVersions.Where(row => row.SessionId == old.SessionId && row.Paper == old.Paper);
        await documentVersions.Where(row => row.Text == old.Text).ExecuteDeleteAsync();
        db.MockVersions.Add(old);
        await db.SaveChangesAsync();
        var newestNumberToDelete =
            await Query(db, old.SessionId, old.Paper).Skip(MaxVersions).Select(row => row.Number).FirstOrDefaultAsync();
        await documentVersions.Where(row => row.Number <= newestNumberToDelete).ExecuteDeleteAsync();
    }

    private static Task<bool> HasStageChangedSince(InterviewDb db, MockVersionRow old) =>
        db.MockEvents.AnyAsync(eventRow => eventRow.SessionId == old.SessionId
            && eventRow.Number > old.Number
            && eventRow.Kind == MockEventKind.Stage);

    private static bool IsSignificantDeletion(MockVersionRow old, string next)
    {
        var threshold = Math.Clamp(old.Text.Length / 2, MinDeletedLength, MinSignificantLength);
        return CountDeletedCharacters(old, next) >= threshold;
    }

    private static bool HasContent(MockVersionRow row) => HasContent(row.Paper, row.Text);

    /// <summary>Determines whether a document is nonempty. In a drawing's JSON, each shape has an "id".</summary>
    private static bool HasContent(MockDocument document, string text) => document switch
    {
        MockDocument.Notes or MockDocument.Sizing => !string.IsNullOrWhiteSpace(text),
        MockDocument.Board => text.Contains("\"id\"", StringComparison.Ordinal),
        _ => false,
    };

    /// <summary>
    /// Counts the characters removed. Moving shapes changes a drawing throughout but removes nothing.
    /// </summary>
    private static int CountDeletedCharacters(MockVersionRow old, string next)
    {
        if (old.Paper == MockDocument.Board)
        {
            return old.Text.Length - next.Length;
        }

        var prefixLength = old.Text.AsSpan().CommonPrefixLength(next);
        var suffixLength = old.Text[prefixLength..].Reverse()
            .Zip(next[prefixLength..].Reverse())
            .TakeWhile(pair => pair.First == pair.Second)
            .Count();
        return old.Text.Length - prefixLength - suffixLength;
    }
}
