using Interview.Data.Deletions;
using Interview.Data.Model;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>
/// Stores a session's notes, estimates, drawing, and code. Anything saved after the session ends is stored separately.
/// </summary>
internal static class MockDocumentStore
{
    /// <summary>Covers saves in flight: while someone types, their page waits up to five seconds to save.</summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(10);

    /// <summary>Returns a document's latest text as a version that ends now, or null if none was saved.</summary>
    public static async Task<MockVersionRow?> FindLatest(
        InterviewDb db, Guid id, MockDocument document, DateTimeOffset now)
    {
        var row = await Query(db, id, document).SingleOrDefaultAsync();
        if (row is null)
        {
            return null;
        }

        return new()
        {
            SessionId = id,
            Paper = document,
            Number = row.Number,
            Text = row.LateText ?? row.Text,
            Until = now,
        };
    }

    /// <summary>Saves a document. The caller must hold the session's lock.</summary>
    public static async Task Save(
        InterviewDb db, Guid id, MockDocument document, DocumentText saved, DateTimeOffset now)
    {
        var isLate = document != MockDocument.Private && await IsFinal(db, id, now);
        var text = isLate ? null : saved.Text;
        var lateText = isLate ? saved.Text : null;
        var updated = await Query(db, id, document).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Text, row => text ?? row.Text)
            .SetProperty(row => row.LateText, lateText)
            .SetProperty(row => row.Number, saved.Number));
        if (updated == 0)
        {
            db.MockPapers.Add(
                new()
                {
                    SessionId = id,
                    Paper = document,
                    Text = text ?? "",
                    LateText = lateText,
                    Number = saved.Number,
                });
            await db.SaveChangesAsync();
        }

        // The other documents keep their earlier versions, so emptying one of them deletes nothing.
        if (document == MockDocument.Private)
        {
            await DeletionLog.Remove(db, DeletionKind.InterviewerNotes, id);
            if (string.IsNullOrWhiteSpace(saved.Text))
            {
                await DeletionLog.Add(db, DeletionKind.InterviewerNotes, id, now);
            }
        }
    }

    /// <summary>
    /// Determines whether the session's documents are final. A review ends the grace period early, because its stored
    /// result is based on them.
    /// </summary>
    private static Task<bool> IsFinal(InterviewDb db, Guid id, DateTimeOffset now)
    {
        var cutoff = now - GracePeriod;
        return db.MockEvents.Where(row => row.SessionId == id).AnyAsync(
            row => row.Kind == MockEventKind.Reviewed || (row.Kind == MockEventKind.Ended && row.At < cutoff));
    }

    private static IQueryable<MockPaperRow> Query(InterviewDb db, Guid id, MockDocument document) =>
        db.MockPapers.Where(row => row.SessionId == id && row.Paper == document);
}
