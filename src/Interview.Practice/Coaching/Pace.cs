namespace Interview.Practice.Coaching;

/// <summary>How fast a learner is.</summary>
public sealed class Pace
{
    /// <summary>The minimum number of timed answers for using the learner's own median.</summary>
    private const int MinSamples = 20;

    private const int MaxSamples = 100;
    private const double DefaultMinutes = 1.5;
    private const double MinQuestionMinutes = 0.5;
    private const double MaxQuestionMinutes = 4;

    private Queue<double> _minutes = [];

    /// <summary>The median, clamped because explanations aren't timed and tabs can be left open.</summary>
    public double QuestionMinutes
    {
        get
        {
            if (_minutes.Count < MinSamples)
            {
                return DefaultMinutes;
            }

            var median = _minutes.Order().ElementAt(_minutes.Count / 2);
            return Math.Clamp(median, MinQuestionMinutes, MaxQuestionMinutes);
        }
    }

    internal void Record(DayAnswer answer)
    {
        if (answer.Took is { } took)
        {
            _minutes.Enqueue(took.TotalMinutes);
        }

        if (_minutes.Count > MaxSamples)
        {
            _minutes.Dequeue();
        }
    }

    internal Pace Copy() => new() { _minutes = new(_minutes) };
}
