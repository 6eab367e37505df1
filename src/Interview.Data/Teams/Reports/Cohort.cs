using System.Collections.Concurrent;
using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Lines;
using Interview.Data.Teams.Sets;

namespace Interview.Data.Teams.Reports;

/// <summary>A snapshot of an assessment's scored attempts, with all grades. Requests share it.</summary>
internal sealed class Cohort
{
    private const int MaxViews = 8;
    private const long BytesPerCohort = 10_000;
    private const long BytesPerAttempt = 3500;
    private const long BytesPerItem = 500;

    private readonly ConcurrentDictionary<CohortViewKey, CohortView> _views = new();
    private readonly ImmutableSortedDictionary<Guid, GradedAttempt> _bySession;

    /// <summary>Creates the next snapshot, which shares all unchanged attempts with the previous one.</summary>
    /// <param name="changed">The sessions that were added, changed, or removed.</param>
    /// <param name="stored">Those of them that are finished now.</param>
    public Cohort(Cohort? previous, IReadOnlySet<Guid> changed, StoredAttempts stored, StoredEstimates estimates)
    {
        var before = previous?._bySession ?? ImmutableSortedDictionary<Guid, GradedAttempt>.Empty;
        var removed = changed.Where(before.ContainsKey).Select(session => before[session]);
        var added = stored.Grade(drawsVariants: false);
        _bySession = before.RemoveRange(changed).AddRange(added.ToDictionary(attempt => attempt.Session));

        // Summing in the same order gives every node the same figures, to the last bit.
        var attempts = _bySession.Values.ToList();
        Attempts = attempts;
        Slots = stored.Slots;
        CohortScores = new CohortScores(stored, attempts, estimates);
        Scale = ScoreScale.Of(Slots, CohortScores, estimates);
        Trial = TrialGroup.Of(attempts, Scale.Line);
        AwaitingGrades = attempts.FindAll(attempt => attempt.AwaitsGrades);
        Contributors =
        [
            .. added.SelectMany(attempt => attempt.Metadata.Reviews, (_, review) => review.Reviewer)
                .Union(estimates.Judges.Select(judge => judge.Member))
                .Union(previous?.Contributors ?? []),
        ];
        EstimatedBytes =
            (previous?.EstimatedBytes ?? BytesPerCohort) + added.Sum(EstimateBytes) - removed.Sum(EstimateBytes);
    }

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
        var characters = (item.Response?.Length ?? 0) + (item.FailedCode?.Length ?? 0);
        return BytesPerItem + (sizeof(char) * characters);
    }
}

/// <summary>A cache key that's equal for users who see the same results.</summary>
/// <param name="BlindGrader">The reader, if some grades are hidden from them.</param>
/// <param name="HidesNames">Whether those candidates' names are hidden, too.</param>
/// <param name="Minutes">The time limit.</param>
internal sealed record CohortViewKey(Guid? BlindGrader, bool HidesNames, int Minutes);

/// <summary>The results for one <see cref="CohortViewKey"/>, each computed on first use.</summary>
internal sealed class CohortView
{
    public IReadOnlyList<RankedCandidate>? Ranking { get; set; }

    public AssessmentStatistics? Statistics { get; set; }
}
