using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>
/// Gives each started session of data formats 2 and 3 the snapshot that later sessions store themselves.
/// </summary>
/// <param name="bank">The content, which only a host without pages lacks.</param>
internal sealed class Step10MockSnapshots(QuestionBank? bank = null) : IUpgradeStep
{
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        if (bank is null)
        {
            return;
        }

        var sessions = db.MockSessions
            .Where(row => row.ContentHash == null)
            .Where(row => db.MockEvents.Any(start => start.SessionId == row.Id && start.Kind == MockEventKind.Started));

        var shippedFolder = Path.Combine(AppContext.BaseDirectory, "content");
        var snapshots = new LegacySnapshots(bank, shippedFolder);
        foreach (var mock in await sessions.Select(row => row.Mock).Distinct().ToListAsync(cancel))
        {
            if (snapshots.Find(mock) is { } snapshot)
            {
                await MockSnapshots.Save(db, sessions.Where(row => row.Mock == mock), mock, snapshot);
            }
        }
    }
}
