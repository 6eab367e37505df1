using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Teams.Leaks;

/// <summary>Caches how often a team has asked each question, until an attempt starts or is deleted.</summary>
internal sealed class ExposureCounts : IDisposable
{
    private const int MaxCachedQuestions = 50_000;

    private readonly MemoryCache _teams = new(new MemoryCacheOptions { SizeLimit = MaxCachedQuestions });

    public async Task<IReadOnlyDictionary<string, int>> Load(
        TeamContext work, IQueryable<SessionRow> attempts, CancellationToken cancel)
    {
        // Grouping by a constant computes both aggregates in one query.
        var version = await attempts.GroupBy(_ => 1)
            .Select(all => new SessionsVersion(all.Count(), all.Max(session => session.StartedAt)))
            .SingleOrDefaultAsync(cancel);
        if (_teams.Get<Entry>(work.Organization) is { } cached && cached.Version == version)
        {
            return cached.Counts;
        }

        var counts = await attempts
            .Join(work.Db.SessionItems, session => session.Id, item => item.SessionId, (_, item) => item.QuestionId)
            .GroupBy(id => id, (id, asked) => new { Id = id, Count = asked.Count() })
            .ToDictionaryAsync(entry => entry.Id, entry => entry.Count, StringComparer.Ordinal, cancel);
        var options = new MemoryCacheEntryOptions { Size = counts.Count + 1 };
        _teams.Set(work.Organization, new Entry(version, counts), options);
        return counts;
    }

    public void Dispose() => _teams.Dispose();

    private sealed record SessionsVersion(int Count, DateTimeOffset LastStartedAt);

    private sealed record Entry(SessionsVersion? Version, Dictionary<string, int> Counts);
}
