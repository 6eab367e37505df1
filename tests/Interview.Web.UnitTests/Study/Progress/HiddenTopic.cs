namespace Interview.Web.UnitTests.Study.Progress;

/// <summary>What a simulated learner really knows about a topic: their chance of being right without a guess.</summary>
internal sealed class HiddenTopic(double start, bool learns)
{
    private const double GainPerMinute = 0.1;

    /// <summary>After this many minutes on the topic in one day, a minute teaches 1 / e as much.</summary>
    private const double TiringMinutes = 10;

    /// <summary>The share of what was learned that a night takes, before dividing by the days of practice.</summary>
    private const double NightlyLoss = 0.1;

    private double _gain;
    private double _minutesToday;
    private int _daysPracticed;

    public double Knowledge => start + _gain;

    public bool IsKnown => Knowledge >= 0.7;

    public bool IsGap => start < 0.3;

    public List<DateOnly> Lessons { get; } = [];

    /// <summary>A lesson flatters the same day's answers, and a decision is harder than a question.</summary>
    public double GetChanceOfKnowing(DateOnly day, bool isDecision)
    {
        var chance = learns && Lessons.Contains(day) ? Knowledge + (0.3 * (1 - Knowledge)) : Knowledge;
        return isDecision ? Math.Pow(chance, 1.3) : chance;
    }

    /// <summary>Learns from some minutes of practice.</summary>
    /// <param name="worth">How much these minutes teach, compared with a new question's.</param>
    public void Practice(double minutes, double worth)
    {
        var attention = Math.Exp(-_minutesToday / TiringMinutes) - Math.Exp(-(_minutesToday + minutes) / TiringMinutes);
        _minutesToday += minutes;
        if (learns)
        {
            _gain += (1 - Knowledge) * (1 - Math.Exp(-GainPerMinute * worth * TiringMinutes * attention));
        }
    }

    public void Sleep()
    {
        _daysPracticed += _minutesToday > 0 ? 1 : 0;
        _minutesToday = 0;
        _gain *= 1 - (NightlyLoss / Math.Max(1, _daysPracticed));
    }
}
