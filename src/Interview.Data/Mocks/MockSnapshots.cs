using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Mocks;

/// <summary>
/// Stores the mock or exercise that a session started with. Sessions with the same text share one row.
/// </summary>
/// <remarks>Events refer to prompts and rubric points by position, so they only make sense with that text.</remarks>
internal static class MockSnapshots
{
    private const int MaxCached = 200;

    // Keyed by content hash, so an entry is never stale.
    private static readonly ConcurrentDictionary<string, string> Cache = new(StringComparer.Ordinal);

    public static async Task Save(InterviewDb db, IQueryable<MockSessionRow> sessions, string mock, string snapshot)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(snapshot)));
        await db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO contents (hash, question_id, source, reader_version) VALUES ({hash}, {mock}, {snapshot}, 1)
            ON CONFLICT DO NOTHING
            """);
        await MockSeats.MarkParticipantsChanged(db, sessions);
        await sessions.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ContentHash, hash));
    }

    /// <summary>Returns the snapshots of some sessions, by session. Sessions without one are skipped.</summary>
    public static async Task<Dictionary<Guid, string>> Load(
        InterviewDb db, IEnumerable<MockSessionRow> sessions, CancellationToken cancel)
    {
        var snapshots = new Dictionary<Guid, string>();
        foreach (var session in sessions)
        {
            if (session.ContentHash is { } hash)
            {
                snapshots[session.Id] = Cache.GetValueOrDefault(hash) ?? await Read(db, hash, cancel);
            }
        }

        return snapshots;
    }

    private static async Task<string> Read(InterviewDb db, string hash, CancellationToken cancel)
    {
        if (Cache.Count >= MaxCached)
        {
            Cache.Clear();
        }

        var snapshot = await db.Contents.Where(row => row.Hash == hash).Select(row => row.Source).SingleAsync(cancel);
        return Cache.GetOrAdd(hash, snapshot);
    }
}
