using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Sets;
using Interview.Practice.Hiring;
using Interview.Practice.Statistics;

namespace Interview.Data.Teams.Lines;

/// <summary>Compares attempts with the passing score, allowing for error. Colleagues' trials are excluded.</summary>
internal sealed class CohortScores
{
    private readonly Dictionary<string, double> _ease;

    /// <summary>Computes the scores from the fully scored attempts.</summary>
    public CohortScores(StoredAttempts stored, List<GradedAttempt> attempts, StoredEstimates estimates)
    {
        var slots = stored.Slots;
        TypedPassingScore = TypedPassingScores.FindTyped(stored);
        var passingScore = TypedPassingScore is { } typed
            ? new CutScore(typed, Error: 0, [])
            : estimates.ComputePassingScore(slots);
        var scored = attempts.FindAll(attempt => attempt is { IsTrial: false, IsScored: true });
        MaxPoints = slots.Sum(slot => slot.Points);
        Test = ComputeStatistics(slots, scored);
        Precision = Precision.Compute(slots.Select(slot => slot.Points), Test, passingScore);
        _ease = DrawBalancing.ComputeEase([.. scored.SelectMany(ComputeScoreDeltas)]);
    }

    /// <summary>The maximum possible points.</summary>
    public double MaxPoints { get; }

    public double? TypedPassingScore { get; }

    public TestStatistics Test { get; }

    public Precision Precision { get; }

    /// <summary>
    /// Computes statistics per slot. A drawn slot is one column, regardless of which question filled it.
    /// </summary>
    public static TestStatistics ComputeStatistics(ImmutableArray<SetSlot> slots, List<GradedAttempt> attempts) =>
        TestStatistics.Of(
            [.. slots.Select(slot => slot.Points)],
            attempts.ConvertAll<IReadOnlyList<double>>(attempt => ListPointsBySlot(slots, attempt)));

    /// <summary>
    /// Returns the points added for drawing harder questions than other candidates, or subtracted for easier ones.
    /// </summary>
    public double ComputeAdjustment(GradedAttempt attempt) =>
        -attempt.Items.Sum(item => item.IsDrawn ? item.Points * _ease.GetValueOrDefault(item.ContentHash) : 0);

    /// <summary>Returns the score group, or null if there is no passing score or an answer is still unscored.</summary>
    public ScoreGroup? FindGroup(GradedAttempt attempt)
    {
        if (!attempt.IsScored)
        {
            return null;
        }

        return Compare(attempt) switch
        {
            null => null,
            > 0 => ScoreGroup.Above,
            0 => ScoreGroup.Close,
            _ => ScoreGroup.Below,
        };
    }

    private static List<double> ListPointsBySlot(ImmutableArray<SetSlot> slots, GradedAttempt attempt)
    {
        // An excluded drawn question is given the attempt's average score.
        var maxPoints = attempt.MaxPoints;
        var averageShare = maxPoints > 0 ? Math.Min(1, attempt.Points / maxPoints) : 0;
        var shares = new double[slots.IsEmpty ? 0 : slots[^1].Number + 1];
        Array.Fill(shares, averageShare);
        foreach (var item in attempt.Items.Where(item => item is { IsLeftOut: false, Slot: not null }))
        {
            shares[item.Slot!.Number] = item.Score ?? 0;
        }

        return [.. slots.Select(slot => shares[slot.Number] * slot.Points)];
    }

    /// <summary>
    /// Returns how much higher each drawn answer scored than the answers to the questions that everyone got.
    /// </summary>
    private static IEnumerable<(string, double)> ComputeScoreDeltas(GradedAttempt attempt)
    {
        var commonMaxPoints = attempt.Items.Sum(item => item.IsDrawn ? 0 : item.Points);
        var commonPoints = attempt.Items.Sum(item => item.IsDrawn ? 0 : item.Score!.Value * item.Points);
        var commonShare = commonMaxPoints > 0 ? commonPoints / commonMaxPoints : 0;
        return attempt.Items.Where(item => item is { IsDrawn: true, IsLeftOut: false })
            .Select(item => (item.ContentHash, item.Score!.Value - commonShare));
    }

    /// <summary>
    /// Compares an attempt with the passing score. A typed passing score may be within the margin of error of zero or
    /// of the maximum, so those two scores are compared without the margin.
    /// </summary>
    private int? Compare(GradedAttempt attempt)
    {
        if (TypedPassingScore is { } typed && IsZeroOrPerfect(attempt))
        {
            return Math.Round(attempt.Points, 2).CompareTo(typed);
        }

        return Precision.SideOf(attempt.Points + ComputeAdjustment(attempt));
    }

    private static bool IsZeroOrPerfect(GradedAttempt attempt) =>
        attempt.Points <= 0 || attempt.Points >= attempt.MaxPoints;
}
