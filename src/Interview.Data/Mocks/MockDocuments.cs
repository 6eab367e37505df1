using System.Collections.Immutable;
using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Reads and edits a mock interview's notes, estimates, whiteboard, and code.</summary>
public sealed class MockDocuments(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>The maximum length of a document, in characters (about 30,000 words).</summary>
    public const int MaxLength = MockRules.MaxDocumentLength;

    /// <summary>Saves a document. After the interview ends, only <see cref="DocumentText.LateText"/> changes.</summary>
    /// <param name="id">The interview.</param>
    /// <param name="text">The document's full new text.</param>
    /// <param name="basedOn">The version that was edited, or null to overwrite unconditionally.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    /// <returns>
    /// The document's current text, which differs from the given text after a conflicting edit.
    /// </returns>
    public async Task<Result<DocumentText>> Write(
        Guid user, Guid id, MockDocument paper, string text, int? basedOn, CancellationToken cancel = default)
    {
        if (text.Length > MaxLength)
        {
            return new MockRefusal.DocumentTooLong(MaxLength);
        }

        // Read the time before the transaction, so that waiting for the database doesn't make a save late.
        var now = time.GetNow();
        return await transactions.Run<Result<DocumentText>>(async db =>
        {
            if (await LockForWriting(db, user, id, paper) is Refusal refusal)
            {
                return refusal;
            }

            var before = await MockDocumentStore.FindLatest(db, id, paper, now);
            if (before is not null)
            {
                var isConflict = basedOn is not null && basedOn != before.Number;
                if (before.Text == text || isConflict)
                {
                    return new DocumentText(before.Text, before.Number);
                }

                await DocumentVersions.SaveIfSignificant(db, before, text);
            }

            return await SaveDocument(db, id, paper, text, now);
        }, cancel);
    }

    /// <summary>Lists up to 20 earlier versions of the user's notes, estimates, or whiteboard, newest first.</summary>
    /// <param name="session">The interview, as the person sees it.</param>
    /// <param name="paper">The document. Only its author can list its versions.</param>
    public async Task<ImmutableArray<DocumentVersion>> ListVersions(
        MockSession session, MockDocument paper, CancellationToken cancel = default)
    {
        if (!MockRules.CanWrite(session.Role, paper))
        {
            return [];
        }

        await using var db = await contexts.CreateDbContextAsync(cancel);
        var versions = await DocumentVersions.Query(db, session.Id, paper)
            .Select(row => new DocumentVersion(row.Number, row.Text, row.Until))
            .ToListAsync(cancel);
        return [.. versions];
    }

    /// <summary>Restores an earlier version of a document, and saves the current text as a version.</summary>
    /// <returns>The restored text.</returns>
    public Task<Result<DocumentText>> Restore(
        Guid user, Guid id, MockDocument paper, int version, CancellationToken cancel = default) =>
        transactions.Run<Result<DocumentText>>(async db =>
        {
            if (await LockForWriting(db, user, id, paper) is Refusal refusal)
            {
                return refusal;
            }

            var wanted = DocumentVersions.Query(db, id, paper).Where(row => row.Number == version);
            var text = await wanted.Select(row => row.Text).SingleOrDefaultAsync();
            if (text is null)
            {
                return MockRefusal.Missing;
            }

            var before = await MockDocumentStore.FindLatest(db, id, paper, time.GetNow());
            if (before is null)
            {
                return MockRefusal.Missing;
            }

            await DocumentVersions.Save(db, before);
            return await SaveDocument(db, id, paper, text, time.GetNow());
        }, cancel);

    /// <summary>Returns the documents that the viewer can read, omitting any that were never saved.</summary>
    /// <param name="session">The interview, as the person sees it.</param>
    /// <param name="after">The last change number seen. Only documents changed since then are returned.</param>
    public async Task<IReadOnlyDictionary<MockDocument, DocumentText>> Load(
        MockSession session, int after = 0, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var rows = await db.MockPapers
            .Where(row => row.SessionId == session.Id && row.Number > after)
            .ToListAsync(cancel);
        return rows.Where(row => MockRules.CanRead(session.Role, row.Paper))
            .ToDictionary(row => row.Paper, row => new DocumentText(row.Text, row.Number)
            {
                LateText = row.LateText == row.Text ? null : row.LateText,
            });
    }

    private static async Task<DocumentText> SaveDocument(
        InterviewDb db, Guid id, MockDocument paper, string text, DateTimeOffset now)
    {
        var lastChange = await MockSessionStore.GetLastChange(db, id);
        var saved = new DocumentText(text, lastChange + 1);
        await MockDocumentStore.Save(db, id, paper, saved, now);
        await MockSessionStore.SetLastChange(db, id, saved.Number);
        return saved;
    }

    /// <summary>Locks the interview, and checks that the user can edit the document.</summary>
    private static async Task<Result<Done>> LockForWriting(InterviewDb db, Guid user, Guid id, MockDocument paper)
    {
        if (!await MockSessionStore.TryLock(db, user, id))
        {
            return MockRefusal.Missing;
        }

        var isCandidate = await db.MockSessions.AnyAsync(row => row.Id == id && row.CandidateId == user);
        var role = isCandidate ? MockRole.Candidate : MockRole.Interviewer;
        return MockRules.CanWrite(role, paper) ? new Done() : new MockRefusal.WrongRole();
    }
}
