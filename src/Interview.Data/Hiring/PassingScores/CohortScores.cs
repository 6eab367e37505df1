using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Practice.Hiring;
using Interview.Practice.Statistics;

namespace Interview.Data.Hiring.PassingScores;

/// <summary>Compares attempts with the passing score, allowing for error. Colleagues' trials are excluded.</summary>
internal sealed class CohortScores
{
    private readonly DrawLuck _luck;

    /// <summary>Computes the scores from the fully scored attempts.</summary>
    public CohortScores(StoredAttempts stored, IEnumerable<GradedAttempt> attempts, StoredEstimates estimates)
    {
        var slots = stored.Slots;
        TypedPassingScore = TypedPassingScores.FindTyped(stored);
        var passingScore = TypedPassingScore is { } typed
            ? new CutScore(typed, Error: 0, [])
            : estimates.ComputePassingScore(slots);
        var scored = attempts.Where(attempt => attempt is { IsTrial: false, IsScored: true })
            .Select(attempt => attempt.SlotScores)
            .ToList();
        MaxPoints = slots.Sum(slot => slot.Points);
        Test = ComputeReliability(slots, scored);
        Precision = Precision.Compute(slots.Select(slot => slot.Points), Test, passingScore);
        _luck = new DrawLuck(scored.ConvertAll(scores => scores.Drawn));
    }

    /// <summary>The maximum possible points.</summary>
    public double MaxPoints { get; }

    public double? TypedPassingScore { get; }

    public Reliability Test { get; }

    public Precision Precision { get; }

    /// <summary>
    /// Returns the points added for drawing harder questions than other candidates, or subtracted for easier ones.
    /// </summary>
    public double ComputeAdjustment(GradedAttempt attempt) => _luck.ComputeAdjustment(attempt.SlotScores.Drawn);

    /// <summary>Returns the score group, or null if there is no passing score or an answer is still unscored.</summary>
    public ScoreGroup? FindGroup(GradedAttempt attempt)
    {
        if (!attempt.IsScored)
        {
            return null;
        }

        return attempt.Score.CompareWithPassingScore(Precision, ComputeAdjustment(attempt), TypedPassingScore) switch
        {
            null => null,
            > 0 => ScoreGroup.Above,
            0 => ScoreGroup.Close,
            _ => ScoreGroup.Below,
        };
    }

    private static Reliability ComputeReliability(ImmutableArray<SetSlot> slots, List<SlotScores> attempts)
    {
        var columns = slots.Select(_ => new double[attempts.Count]).ToArray();
        var totals = new double[attempts.Count];
        for (var person = 0; person < attempts.Count; person++)
        {
            for (var slot = 0; slot < slots.Length; slot++)
            {
                var points = attempts[person].GetPoints(slots[slot]);
                columns[slot][person] = points;
                totals[person] += points;
            }
        }

        var samples = Array.ConvertAll(columns, column => new Sample(column));
        return Reliability.Of(attempts.Count, samples, new Sample(totals));
    }
}
