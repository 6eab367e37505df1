using System.Collections.Concurrent;
using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Sets;

namespace Interview.Data.Hiring.Reports;

/// <summary>A snapshot of an assessment's scored attempts, with all grades. Requests share it.</summary>
internal sealed class Cohort
{
    private const int MaxViews = 8;
    private const long BytesPerCohort = 10_000;
    private const long BytesPerAttempt = 3500;
    private const long BytesPerItem = 600;

    private readonly ConcurrentDictionary<CohortViewKey, CohortView> _views = new();
    private readonly ImmutableSortedDictionary<Guid, GradedAttempt> _bySession;

    /// <summary>Creates the next snapshot, which shares all unchanged attempts with the previous one.</summary>
    /// <param name="changed">The sessions that were added, changed, or removed.</param>
    /// <param name="stored">Those of them that are finished now.</param>
    public Cohort(Cohort? previous, IReadOnlySet<Guid> changed, StoredAttempts stored, StoredEstimates estimates)
    {
        var before = previous?._bySession ?? ImmutableSortedDictionary<Guid, GradedAttempt>.Empty;
        var kept = before.RemoveRange(changed);
        Stored = stored.WithoutAnswers(previous?.Stored);
        if (previous is not null)
        {
            var rescored = Stored.Rescore(kept.Values, previous.Stored)
                .Where(attempt => !ReferenceEquals(attempt, kept[attempt.Session]));
            kept = kept.SetItems(rescored.ToDictionary(attempt => attempt.Session));
        }

        var added = stored.Grade(drawsVariants: false);
        _bySession = kept.AddRange(added.ToDictionary(attempt => attempt.Session));

        // Summing in the same order gives every node the same figures, to the last bit.
        var attempts = _bySession.Values.ToList();
        Attempts = attempts;
        Slots = stored.Slots;
        Estimates = estimates;
        CohortScores = new CohortScores(stored, attempts, estimates);
        Scale = ScoreScale.Of(Slots, CohortScores, estimates);
        Trial = TrialGroup.Of(attempts, Scale.PassingScore);
        AwaitingGrades = attempts.FindAll(attempt => attempt.AwaitsGrades);
        Contributors =
        [
            .. added.SelectMany(attempt => attempt.Metadata.Reviews, (_, review) => review.Reviewer)
                .Union(estimates.Judges.Select(judge => judge.Member))
                .Union(previous?.Contributors ?? []),
        ];
        var removed = changed.Where(before.ContainsKey).Select(session => before[session]);
        EstimatedBytes =
            (previous?.EstimatedBytes ?? BytesPerCohort) + added.Sum(EstimateBytes) - removed.Sum(EstimateBytes);
    }

    /// <summary>The set, texts, and corrections that score the attempts. It has no answers.</summary>
    public StoredAttempts Stored { get; }

    public StoredEstimates Estimates { get; }

    public IReadOnlyList<GradedAttempt> Attempts { get; }

    public IReadOnlyList<GradedAttempt> AwaitingGrades { get; }

    /// <summary>The members who graded or estimated, in this snapshot or an earlier one.</summary>
    public List<Guid> Contributors { get; }

    public ImmutableArray<SetSlot> Slots { get; }

    public CohortScores CohortScores { get; }

    public ScoreScale Scale { get; }

    public TrialGroup Trial { get; }

    public long EstimatedBytes { get; }

    public GradedAttempt? Find(Guid session) => _bySession.GetValueOrDefault(session);

    /// <summary>Returns the attempts with each candidate's own variant of some questions.</summary>
    /// <param name="hashes">The hashes of the questions' original texts.</param>
    public List<GradedAttempt> DrawVariants(IEnumerable<string> hashes)
    {
        // Only answers to an original text can lack their variant.
        var varying = hashes.Where(hash => Stored.Texts.GetValueOrDefault(hash)?.Family is not null)
            .ToHashSet(StringComparer.Ordinal);
        return varying.Count == 0 ? [.. Attempts] : Stored.Rescore(Attempts, varying, drawsVariants: true);
    }

    public int CountAwaitingGrade(Guid member) =>
        AwaitingGrades.Sum(attempt => attempt.ListAwaitingGrade(member).Count());

    public CohortView GetView(CohortViewKey key)
    {
        if (_views.Count >= MaxViews && !_views.ContainsKey(key))
        {
            _views.Clear();
        }

        return _views.GetOrAdd(key, _ => new CohortView());
    }

    private static long EstimateBytes(GradedAttempt attempt) => BytesPerAttempt + attempt.Items.Sum(EstimateItemBytes);

    private static long EstimateItemBytes(AttemptItem item)
    {
        var characters = (item.Saved.Response?.Length ?? 0) + (item.Saved.Draft?.Length ?? 0)
            + (item.FailedCode?.Length ?? 0);
        return BytesPerItem + (sizeof(char) * characters);
    }
}

/// <summary>A cache key that's equal for users who see the same results.</summary>
/// <param name="BlindGrader">The reader, if some grades are hidden from them.</param>
/// <param name="HidesNames">Whether those candidates' names are hidden, too.</param>
/// <param name="Minutes">The time limit.</param>
internal sealed record CohortViewKey(Guid? BlindGrader, bool HidesNames, int Minutes);

/// <summary>The results for one <see cref="CohortViewKey"/>, each computed once, on first use.</summary>
internal sealed class CohortView
{
    private IReadOnlyList<RankedCandidate>? _ranking;
    private AssessmentStatistics? _statistics;
    private object? _rankingLock;
    private object? _statisticsLock;

    public IReadOnlyList<RankedCandidate> GetRanking(Func<IReadOnlyList<RankedCandidate>> compute) =>
        LazyInitializer.EnsureInitialized(ref _ranking, ref _rankingLock, compute);

    public AssessmentStatistics GetStatistics(Func<AssessmentStatistics> compute) =>
        LazyInitializer.EnsureInitialized(ref _statistics, ref _statisticsLock, compute);
}
