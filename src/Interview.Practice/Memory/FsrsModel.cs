namespace Interview.Practice.Memory;

/// <summary>The formulas of FSRS-6: how stability and difficulty change with a review.</summary>
/// <remarks>
/// open-spaced-repetition, "The Algorithm", section FSRS-6; the model began with J. Ye, J. Su, Y. Cao, "A Stochastic
/// Shortest Path Algorithm for Optimizing Spaced Repetition Scheduling", KDD 2022. What only depends on the parameters
/// is computed once.
/// </remarks>
internal sealed class FsrsModel(FsrsParameters parameters)
{
    private const double MinStability = 0.001;
    private const double MaxStability = 36500;
    private const double MinDifficulty = 1;
    private const double MaxDifficulty = 10;

    /// <summary>By definition, the recall probability when as many days have passed as the stability.</summary>
    private const double RetrievabilityAtStability = 0.9;

    private readonly double[] _w = [.. parameters.Weights];
    private readonly double _decay = -parameters.Weights[20];
    private readonly double _factor = Math.Pow(RetrievabilityAtStability, -1 / parameters.Weights[20]) - 1;
    private readonly double _growth = Math.Exp(parameters.Weights[8]);
    private readonly double _minLoss = Math.Exp(parameters.Weights[17] * parameters.Weights[18]);
    private readonly double _easiest = FirstDifficulty(parameters.Weights[4], parameters.Weights[5], Recall.Easy);

    /// <summary>Returns the recall probability, from 0 to 1.</summary>
    public double Retrievability(int days, double stability) => Math.Pow(1 + (_factor * days / stability), _decay);

    /// <summary>The days until the chance to remember has fallen to the retention, for a stability of 1.</summary>
    public double Interval(double retention) => (Math.Pow(retention, 1 / _decay) - 1) / _factor;

    public double FirstStability(Recall recall) => _w[(int)recall - 1];

    public double FirstDifficulty(Recall recall) =>
        Math.Clamp(FirstDifficulty(_w[4], _w[5], recall), MinDifficulty, MaxDifficulty);

    public double NextDifficulty(double difficulty, Recall recall)
    {
        // The change shrinks as the difficulty nears its maximum.
        var change = -_w[6] * StepsAboveGood(recall) * (MaxDifficulty - difficulty) / (MaxDifficulty - MinDifficulty);
        return Math.Clamp((_w[7] * _easiest) + ((1 - _w[7]) * (difficulty + change)), MinDifficulty, MaxDifficulty);
    }

    public double NextStability(double stability, double difficulty, int days, Recall recall)
    {
        var next = AfterReview(stability, difficulty, days, recall);
        return Math.Clamp(next, MinStability, MaxStability);
    }

    private static double FirstDifficulty(double w4, double w5, Recall recall) =>
        w4 - Math.Exp(w5 * ((int)recall - 1)) + 1;

    private static int StepsAboveGood(Recall recall) => (int)recall - (int)Recall.Good;

    private double AfterReview(double stability, double difficulty, int days, Recall recall)
    {
        if (days == 0)
        {
            return AfterSameDay(stability, recall);
        }

        var retrievability = Retrievability(days, stability);
        if (recall == Recall.Again)
        {
            return AfterForgetting(stability, difficulty, retrievability);
        }

        return AfterRecall(stability, difficulty, retrievability, recall);
    }

    private double AfterSameDay(double stability, Recall recall)
    {
        var increase = Math.Exp(_w[17] * (StepsAboveGood(recall) + _w[18])) * Math.Pow(stability, -_w[19]);
        if (recall != Recall.Again)
        {
            increase = Math.Max(1, increase);
        }

        return stability * increase;
    }

    private double AfterForgetting(double stability, double difficulty, double retrievability)
    {
        var next = _w[11] * Math.Pow(difficulty, -_w[12]) * (Math.Pow(stability + 1, _w[13]) - 1)
            * Math.Exp(_w[14] * (1 - retrievability));
        return Math.Min(next, stability / _minLoss);
    }

    private double AfterRecall(double stability, double difficulty, double retrievability, Recall recall)
    {
        var ease = recall switch
        {
            Recall.Hard => _w[15],
            Recall.Easy => _w[16],
            _ => 1,
        };
        var increase = _growth * (11 - difficulty) * Math.Pow(stability, -_w[9])
            * (Math.Exp(_w[10] * (1 - retrievability)) - 1) * ease;
        return stability * (1 + increase);
    }
}
