using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Lines;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Data.Teams.Reports;

/// <summary>Keeps assessments' scored attempts, and rescores only those that changed in the database.</summary>
/// <remarks>Entries are immutable and checked on every read, so concurrent requests need no lock.</remarks>
internal sealed class CohortCache(GradedAttempts attempts) : IDisposable
{
    private const long MaxBytes = 256L * 1024 * 1024;

    private static readonly TimeSpan IdleTimeout = TimeSpan.FromMinutes(30);

    private readonly MemoryCache _entries = new(new MemoryCacheOptions { SizeLimit = MaxBytes });

    public async Task<Cohort> Load(TeamContext work, AssessmentRow assessment, CancellationToken cancel)
    {
        var cached = _entries.Get<Entry>(assessment.Id);
        var version = await CohortVersion.Load(work, assessment, cached?.Cohort.Contributors ?? [], cancel);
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
            entry = await Refresh(work, assessment, version, cached, changed, cancel);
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

    private async Task<Entry> Refresh(
        TeamContext work,
        AssessmentRow assessment,
        CohortVersion version,
        Entry? cached,
        HashSet<Guid> changedAnswers,
        CancellationToken cancel)
    {
        var db = work.Db;
        var finished = await AttemptVersion.List(db, assessment.Id, work.Now, cancel);

        // Reuse the unchanged attempts from the cache, and load and score the others.
        var versions = finished
            .Where(attempt => cached?.Attempts.Contains(attempt) == true && !changedAnswers.Contains(attempt.Session))
            .ToHashSet();
        var scored = versions.ToDictionary(attempt => attempt.Session, attempt => cached!.Cohort.Find(attempt.Session));
        var stale = finished.Select(attempt => attempt.Session).Where(id => !scored.ContainsKey(id)).ToList();
        var watched = cached?.Watched.FindAll(answers => scored.ContainsKey(answers.Session)) ?? [];
        watched.AddRange(await AnswersVersion.List(db, stale, cancel));

        var sessions = db.Sessions.Select(row => row.Id).Where(id => EF.Parameter(stale).Contains(id));
        var stored = await attempts.LoadStored(db, assessment, sessions, only: null, cancel);
        foreach (var attempt in stored.Grade(drawsVariants: false))
        {
            scored[attempt.Session] = attempt;
            versions.Add(AttemptVersion.Of(attempt));
        }

        var ordered = finished.Select(attempt => scored.GetValueOrDefault(attempt.Session)).OfType<GradedAttempt>();
        var cohort = new Cohort(stored, [.. ordered], await StoredEstimates.Load(db, assessment.Id, cancel));

        // A correction may have been made since the version was read, and be undone before the next read.
        var hasSameRules = await CohortVersion.LoadCorrections(db, assessment.Id, cancel) == version.Rules.Corrections;
        return new Entry(version, cohort, hasSameRules ? versions : [], watched);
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
    /// <param name="Attempts">The versions of the attempts whose scores can be reused.</param>
    /// <param name="Watched">The attempts whose answers can still change, which every read checks.</param>
    private sealed record Entry(
        CohortVersion Version, Cohort Cohort, HashSet<AttemptVersion> Attempts, List<AnswersVersion> Watched);
}
