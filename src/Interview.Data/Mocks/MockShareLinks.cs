using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Manages the links through which candidates share a mock interview's report.</summary>
public sealed class MockShareLinks(ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>Shares an interview's report, or revokes its link. Sharing it again keeps the link.</summary>
    /// <returns>The link's key, or null if the link was revoked.</returns>
    public Task<MockCommandResult<string>> Share(
        Guid candidate, Guid id, bool isShared, CancellationToken cancel = default)
    {
        var newKey = MockSessions.CreateKey();
        return transactions.Run<MockCommandResult<string>>(async db =>
        {
            db.MarkLearnerChanged(candidate);
            var own = db.MockSessions.Where(row => row.Id == id && row.CandidateId == candidate);
            var changed = await own.ExecuteUpdateAsync(rows =>
                rows.SetProperty(row => row.ShareKey, row => isShared ? row.ShareKey ?? newKey : null));
            if (changed == 0)
            {
                return new(MockOutcome.NotFound);
            }

            return new(MockOutcome.Succeeded, await own.Select(row => row.ShareKey).SingleAsync());
        }, cancel);
    }

    /// <summary>
    /// Returns the interview for a report's share key, or null unless its candidate can see the report.
    /// </summary>
    public async Task<MockSession?> FindShared(string shareKey, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var row = await db.MockSessions.SingleOrDefaultAsync(row => row.ShareKey == shareKey, cancel);
        if (row?.CandidateId is null)
        {
            return null;
        }

        var session = await MockSessionStore.Load(db, row.CandidateId.Value, row.Id, cancel);
        return session is { ShowsReport: true } ? session : null;
    }
}
