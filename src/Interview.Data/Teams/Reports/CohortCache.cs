using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Lines;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Teams.Reports;

/// <summary>Keeps assessments' scored attempts, and rescores only those that changed in the database.</summary>
/// <remarks>Entries are immutable and checked on every read, so concurrent requests need no lock.</remarks>
public sealed class CohortCache(GradedAttempts attempts) : IDisposable
{
    private const long MaxBytes = 256L * 1024 * 1024;

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(30);

    private readonly MemoryCache _entries = new(new MemoryCacheOptions { SizeLimit = MaxBytes });

    internal async Task<Cohort> Load(TeamContext work, AssessmentRow assessment, CancellationToken cancel)
    {
        var cached = _entries.Get<Entry>(assessment.Id);
        var contributors = cached?.Cohort.Contributors ?? [];
        var version = await CohortVersion.Load(work, assessment, cached?.Version, contributors, cancel);
        if (cached?.Version.Rules != version.Rules)
        {
            cached = null;
        }

        var watched = cached?.Watched ?? [];
        var current = await AnswersVersion.List(work.Db, watched.ConvertAll(answers => answers.Session), cancel);
        var changed = watched.Except(current).Select(answers => answers.Session).ToHashSet();
        var entry = cached;
        if (entry?.Version != version || changed.Count > 0)
        {
            changed.UnionWith(await ListChanges(work, assessment.Id, version, cached, cancel));
            entry = await Refresh(work, assessment, version, cached, changed, cancel);

            // A correction may have been made since the version was read, and be undone before the next read.
            if (await CohortVersion.LoadCorrections(work.Db, assessment.Id, cancel) != version.Rules.Corrections)
            {
                return entry.Cohort;
            }
        }

        var stillWatched = entry.Watched.FindAll(answers =>
            entry.Cohort.Find(answers.Session) is { } attempt && answers.CanChange(attempt, work.Now));
        if (!ReferenceEquals(entry, cached) || stillWatched.Count < watched.Count)
        {
            Store(assessment.Id, entry with { Watched = stillWatched });
        }

        return entry.Cohort;
    }

    public void Dispose() => _entries.Dispose();

    private static async Task<List<Guid>> ListChanges(
        TeamContext work, Guid assessment, CohortVersion version, Entry? cached, CancellationToken cancel)
    {
        if (cached is null)
        {
            return await GradedAttempts.QueryFinishedIds(work.Db, assessment, work.Now).ToListAsync(cancel);
        }

        if (version.Continues(cached.Version)
            && await CohortChanges.ListSince(work, assessment, cached.Version, cancel) is { } sessions)
        {
            return sessions;
        }

        return await CohortChanges.CompareAll(work, assessment, cached.Cohort.Attempts, cancel);
    }

    private async Task<Entry> Refresh(
        TeamContext work,
        AssessmentRow assessment,
        CohortVersion version,
        Entry? cached,
        HashSet<Guid> changed,
        CancellationToken cancel)
    {
        var db = work.Db;
        var ids = changed.ToList();
        var watched = cached?.Watched.FindAll(answers => !changed.Contains(answers.Session)) ?? [];
        watched.AddRange(await AnswersVersion.List(db, ids, cancel));

        var finished = GradedAttempts.QueryFinishedSessions(db, work.Now)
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
}
