using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Manages the links through which candidates share a mock interview's report.</summary>
public sealed class MockShareLinks(ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>Shares an interview's report. Sharing it again keeps the link.</summary>
    /// <returns>The link's key.</returns>
    public Task<Result<string>> Share(Guid candidate, Guid id, CancellationToken cancel = default)
    {
        var newKey = MockSessions.CreateKey();
        return transactions.Run<Result<string>>(async db =>
        {
            db.MarkLearnerChanged(candidate);
            var own = LearnerMocks.QueryAsCandidate(db, candidate).Where(row => row.Id == id);
            var changed = await own.ExecuteUpdateAsync(rows =>
                rows.SetProperty(row => row.ShareKey, row => row.ShareKey ?? newKey));
            if (changed == 0)
            {
                return MockRefusal.Missing;
            }

            return await own.Select(row => row.ShareKey!).SingleAsync();
        }, cancel);
    }

    /// <summary>Makes the link to an interview's report stop working.</summary>
    public Task<Result<Done>> Revoke(Guid candidate, Guid id, CancellationToken cancel = default) =>
        transactions.Run<Result<Done>>(async db =>
        {
            db.MarkLearnerChanged(candidate);
            var changed = await LearnerMocks.QueryAsCandidate(db, candidate).Where(row => row.Id == id)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ShareKey, (string?)null));
            return changed == 0 ? MockRefusal.Missing : new Done();
        }, cancel);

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
