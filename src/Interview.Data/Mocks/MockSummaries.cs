using System.Collections.Immutable;
using Interview.Data.Model;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>Lists a user's mock interviews and their grades.</summary>
public sealed class MockSummaries(IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>Lists summaries of a user's interviews, newest first.</summary>
    public async Task<ImmutableArray<MockSummary>> ListForUser(Guid? user, CancellationToken cancel = default)
    {
        if (user is not { } person)
        {
            return [];
        }

        await using var db = await contexts.CreateDbContextAsync(cancel);
        var rows = await MockSeats.QueryForUser(db, person)
            .OrderByDescending(row => row.Id)
            .Select(row => new
            {
                Session = row,
                IsStarted = db.MockEvents.Any(
                    eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Started),
                EndedAt = db.MockEvents
                    .Where(eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended)
                    .Min(eventRow => (DateTimeOffset?)eventRow.At),
            })
            .ToListAsync(cancel);
        var snapshots = await MockSnapshots.Load(db, rows.Select(row => row.Session), cancel);
        var summaries = rows.Select(row => new MockSummary(
            row.Session.Id,
            row.Session.Mock,
            row.Session.Level,
            row.Session.Minutes,
            row.Session.CandidateId == person ? MockRole.Candidate : MockRole.Interviewer,
            row.Session.ScheduledFor,
            row.Session.CreatedAt,
            row.IsStarted,
            row.EndedAt is not null)
        {
            EndedAt = row.EndedAt,
            Snapshot = snapshots.GetValueOrDefault(row.Session.Id),
            IsGradedWithFriend = row.Session is { InviteKey: not null, MatchId: null, FrozenReport: null },
            IsFrozen = row.Session.FrozenReport is not null,
        });
        return [.. summaries];
    }

    /// <summary>
    /// Returns the grade and result events of a user's finished interviews, in order, by interview ID.
    /// </summary>
    public async Task<ILookup<Guid, MockEvent>> ListGrades(Guid person, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var finishedSessions = MockSeats.QueryForUser(db, person)
            .Where(
                row => db.MockEvents.Any(
                    eventRow => eventRow.SessionId == row.Id && eventRow.Kind == MockEventKind.Ended));
        var grades = await finishedSessions
            .Join(db.MockEvents, row => row.Id, eventRow => eventRow.SessionId, (_, eventRow) => eventRow)
            .Where(eventRow => eventRow.Kind == MockEventKind.Marked
                || (eventRow.Kind == MockEventKind.Reviewed && eventRow.Text.StartsWith(MockEventFormat.ResultPrefix)))
            .OrderBy(eventRow => eventRow.Number)
            .ToListAsync(cancel);
        return grades.ToLookup(eventRow => eventRow.SessionId, eventRow => eventRow.ToEvent());
    }
}
