using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Practice.Hiring;

namespace Interview.Data.Hiring.PassingScores;

/// <summary>What one attempt contributes to <see cref="CohortScores"/>.</summary>
internal sealed class SlotScores
{
    private readonly double[] _shares;
    private readonly double _averageShare;

    public SlotScores(GradedAttempt attempt)
    {
        var counted = attempt.Items.RemoveAll(item => item.IsLeftOut || item.Slot is null);

        // An excluded drawn question is given the attempt's average score.
        _averageShare = attempt.Score.Share;
        _shares = new double[counted.IsEmpty ? 0 : counted.Max(item => item.Slot!.Number) + 1];
        Array.Fill(_shares, _averageShare);
        foreach (var item in counted)
        {
            _shares[item.Slot!.Number] = item.Score ?? 0;
        }

        Drawn =
        [
            .. counted.Where(item => item.IsDrawn)
                .Select(item => new DrawnAnswer(item.Slot!.Row, item.ContentHash, item.Points, item.Score ?? 0)),
        ];
    }

    public IReadOnlyList<DrawnAnswer> Drawn { get; }

    /// <summary>Returns the points earned in a slot, regardless of which question filled it.</summary>
    public double GetPoints(SetSlot slot) =>
        (slot.Number < _shares.Length ? _shares[slot.Number] : _averageShare) * slot.Points;
}
