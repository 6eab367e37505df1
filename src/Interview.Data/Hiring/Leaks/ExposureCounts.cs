using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Hiring.Leaks;

/// <summary>Caches how often a team has asked each question, and adds the attempts that start later.</summary>
public sealed class ExposureCounts : IDisposable
{
    private const int MaxCachedQuestions = 50_000;

    private readonly MemoryCache _teams = new(new MemoryCacheOptions { SizeLimit = MaxCachedQuestions });
    private readonly LoadQueue<IReadOnlyDictionary<string, int>> _loads = new();

    /// <summary>Returns the counts by question ID.</summary>
    /// <param name="sessions">All of the team's sessions, which an index is enough to count.</param>
    /// <param name="attempts">Those that aren't colleagues' trials.</param>
    internal Task<IReadOnlyDictionary<string, int>> Load(
        TeamContext context,
        IQueryable<SessionRow> sessions,
        IQueryable<SessionRow> attempts,
        CancellationToken cancel) =>
        _loads.Run(context.TeamId, _ => Update(context, sessions, attempts, cancel), cancel);

    public void Dispose() => _teams.Dispose();

    private async Task<IReadOnlyDictionary<string, int>> Update(
        TeamContext context, IQueryable<SessionRow> sessions, IQueryable<SessionRow> attempts, CancellationToken cancel)
    {
        var cached = _teams.Get<Entry>(context.TeamId);
        var times = sessions.Select(session => (DateTimeOffset?)session.StartedAt);
        var starts = await Watermark.Load(times, cached?.Starts, cancel);
        var anonymousCopies = await sessions.CountAsync(session => session.Deadline == session.StartedAt, cancel);
        var counts = new Dictionary<string, int>(StringComparer.Ordinal);
        var uncounted = attempts.Where(session => session.StartedAt <= starts.Latest);
        if (cached?.AnonymousCopies == anonymousCopies && starts.Continues(cached.Starts))
        {
            if (starts == cached.Starts)
            {
                return cached.Counts;
            }

            counts = new Dictionary<string, int>(cached.Counts, StringComparer.Ordinal);
            uncounted = uncounted.Where(session => session.StartedAt > cached.Starts.Latest);
        }

        var added = await uncounted
            .Join(context.Db.SessionItems, session => session.Id, item => item.SessionId, (_, item) => item.QuestionId)
            .GroupBy(id => id, (id, asked) => new { Id = id, Count = asked.Count() })
            .ToListAsync(cancel);
        foreach (var question in added)
        {
            counts[question.Id] = counts.GetValueOrDefault(question.Id) + question.Count;
        }

        var options = new MemoryCacheEntryOptions { Size = counts.Count + 1 };
        _teams.Set(context.TeamId, new Entry(starts, anonymousCopies, counts), options);
        return counts;
    }

    private sealed record Entry(Watermark Starts, int AnonymousCopies, Dictionary<string, int> Counts);
}
