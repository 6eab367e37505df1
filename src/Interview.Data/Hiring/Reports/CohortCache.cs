using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Hiring.Reports;

/// <summary>Keeps assessments' scored attempts, and rescores only those that changed in the database.</summary>
/// <remarks>Entries are immutable and checked on every read. Requests that find one outdated share a load.</remarks>
public sealed class CohortCache(GradedAttempts attempts) : IDisposable
{
    private const long MaxBytes = 256L * 1024 * 1024;

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(30);

    private readonly MemoryCache _entries = new(new MemoryCacheOptions { SizeLimit = MaxBytes });
    private readonly LoadQueue<Entry> _loads = new();

    internal async Task<Cohort> Load(TeamContext context, AssessmentRow assessment, CancellationToken cancel)
    {
        var check = await Check(context, assessment, _entries.Get<Entry>(assessment.Id), cancel);
        if (check.IsCurrent)
        {
            return Keep(context, assessment.Id, check.Cached!, check.Cached).Cohort;
        }

        var entry = await _loads.Run(assessment.Id, shared => Update(context, assessment, check, shared), cancel);
        return entry.Cohort;
    }

    public void Dispose() => _entries.Dispose();

    private static async Task<Freshness> Check(
        TeamContext context, AssessmentRow assessment, Entry? cached, CancellationToken cancel)
    {
        var contributors = cached?.Cohort.Contributors ?? [];
        var version = await CohortVersion.Load(context, assessment, cached?.Version, contributors, cancel);
        if (cached is null || cached.Version.Rules != version.Rules)
        {
            return new Freshness(Cached: null, version, []);
        }

        var sessions = cached.Watched.ConvertAll(answers => answers.Session);
        var current = await AnswersVersion.List(context.Db, sessions, cancel);
        return new Freshness(cached, version, [.. cached.Watched.Except(current).Select(answers => answers.Session)]);
    }

    private static async Task<List<Guid>> ListChanges(
        TeamContext context, Guid assessment, CohortVersion version, Entry? cached, CancellationToken cancel)
    {
        if (cached is null)
        {
            return await GradedAttempts.QueryFinishedIds(context.Db, assessment, context.Now).ToListAsync(cancel);
        }

        if (version.Continues(cached.Version)
            && await CohortChanges.ListSince(context, assessment, cached.Version, cancel) is { } sessions)
        {
            return sessions;
        }

        return await CohortChanges.CompareAll(context, assessment, cached.Cohort.Attempts, cancel);
    }

    /// <summary>It can't be canceled, because other requests may be waiting for its result.</summary>
    /// <param name="shared">What another request loaded while this one waited, even if it's too large to keep.</param>
    private async Task<Entry> Update(TeamContext context, AssessmentRow assessment, Freshness check, Entry? shared)
    {
        var cancel = CancellationToken.None;
        var id = assessment.Id;

        // The other request may have read the database before a write that this one has to see.
        if ((shared ?? _entries.Get<Entry>(id)) is { } latest && !ReferenceEquals(latest, check.Cached))
        {
            assessment = await context.Db.Assessments.SingleOrDefaultAsync(row => row.Id == id, cancel) ?? assessment;
            check = await Check(context, assessment, latest, cancel);
            if (check.IsCurrent)
            {
                return latest;
            }
        }

        var (cached, version, changed) = check;
        changed.UnionWith(await ListChanges(context, id, version, cached, cancel));
        var entry = await Refresh(context, assessment, version, cached, changed, cancel);

        // A correction may have been made since the version was read, and be undone before the next read.
        if (await CohortVersion.LoadCorrections(context.Db, id, cancel) != version.Keys.Corrections)
        {
            entry = entry with { Version = version with { Keys = default } };
        }

        return Keep(context, id, entry, cached);
    }

    /// <summary>Stops watching the attempts that can no longer change, and stores the entry if it's new.</summary>
    private Entry Keep(TeamContext context, Guid assessment, Entry entry, Entry? cached)
    {
        var stillWatched = entry.Watched.FindAll(answers =>
            entry.Cohort.Find(answers.Session) is { } attempt && answers.CanChange(attempt, context.Now));
        if (ReferenceEquals(entry, cached) && stillWatched.Count == entry.Watched.Count)
        {
            return entry;
        }

        var kept = entry with { Watched = stillWatched };
        Store(assessment, kept);
        return kept;
    }

    private async Task<Entry> Refresh(
        TeamContext context,
        AssessmentRow assessment,
        CohortVersion version,
        Entry? cached,
        HashSet<Guid> changed,
        CancellationToken cancel)
    {
        var db = context.Db;
        var ids = changed.ToList();
        var watched = cached?.Watched.FindAll(answers => !changed.Contains(answers.Session)) ?? [];
        watched.AddRange(await AnswersVersion.List(db, ids, cancel));

        var finished = GradedAttempts.QueryFinishedSessions(db, context.Now)
            .Select(row => row.Id).Where(id => EF.Parameter(ids).Contains(id));
        var stored = await attempts.LoadStored(db, assessment, finished, only: null, cancel);
        var estimates = await StoredEstimates.Load(db, assessment.Id, cancel);
        return new Entry(version, new Cohort(cached?.Cohort, changed, stored, estimates), watched);
    }

    private void Store(Guid assessment, Entry entry)
    {
        var size = entry.Cohort.EstimatedBytes;
        var options = new MemoryCacheEntryOptions { Size = size, SlidingExpiration = IdleTimeout };
        _entries.Set(assessment, entry, options);

        // A full MemoryCache rejects the new entry, and may never free enough for a large one.
        if (size <= MaxBytes && !_entries.TryGetValue(assessment, out _))
        {
            _entries.Clear();
            _entries.Set(assessment, entry, options);
        }
    }

    /// <summary>A cached cohort, and the versions that show whether it's still current.</summary>
    /// <param name="Watched">The attempts whose answers can still change, which every read checks.</param>
    private sealed record Entry(CohortVersion Version, Cohort Cohort, List<AnswersVersion> Watched);

    /// <summary>How an entry compares with the database.</summary>
    /// <param name="Cached">The entry, or null if none of it can be reused.</param>
    /// <param name="Changed">The watched attempts whose answers have changed.</param>
    private sealed record Freshness(Entry? Cached, CohortVersion Version, HashSet<Guid> Changed)
    {
        public bool IsCurrent => Cached?.Version == Version && Changed.Count == 0;
    }
}
