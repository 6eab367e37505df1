namespace Interview.Practice.Coaching;

/// <summary>How fast a learner is, and how often they miss.</summary>
internal sealed class Pace
{
    /// <summary>The minimum number of timed answers for using the learner's own median.</summary>
    private const int MinSamples = 20;

    private const int MaxSamples = 100;
    private const double MinutesToRead = 3;

    private Queue<double> _questionMinutes = [];
    private Queue<double> _reviewMinutes = [];
    private (int Tried, int Missed) _topics;
    private (int Tried, int Missed) _reviews;

    public double QuestionMinutes => Median(_questionMinutes) ?? 2;

    public double ReviewMinutes => Median(_reviewMinutes) ?? 1;

    /// <summary>The miss rate for new topics, with a prior of one third.</summary>
    public double TopicsMissed => (_topics.Missed + 5.0) / (_topics.Tried + 15);

    /// <summary>The miss rate for reviews, with a prior of one tenth.</summary>
    public double ReviewsMissed => (_reviews.Missed + 2.0) / (_reviews.Tried + 20);

    /// <summary>The average minutes per new topic: one question, plus the guide and two more after a miss.</summary>
    public double TopicMinutes =>
        QuestionMinutes + ((MinutesToRead + (2 * QuestionMinutes)) * (_topics.Missed + 5) / (_topics.Tried + 15));

    public void RecordTopic(bool isRight) => _topics = (_topics.Tried + 1, _topics.Missed + (isRight ? 0 : 1));

    public void RecordQuestion(DayAnswer answer) => Measure(_questionMinutes, answer);

    public void RecordReview(DayAnswer answer)
    {
        _reviews = (_reviews.Tried + 1, _reviews.Missed + (answer.IsRight ? 0 : 1));
        Measure(_reviewMinutes, answer);
    }

    public Pace Copy() => new()
    {
        _questionMinutes = new(_questionMinutes),
        _reviewMinutes = new(_reviewMinutes),
        _topics = _topics,
        _reviews = _reviews,
    };

    private static void Measure(Queue<double> minutes, DayAnswer answer)
    {
        if (answer.Took is { } took)
        {
            minutes.Enqueue(took.TotalMinutes);
        }

        if (minutes.Count > MaxSamples)
        {
            minutes.Dequeue();
        }
    }

    /// <summary>Returns the median, clamped because explanations aren't timed and tabs can be left open.</summary>
    private static double? Median(Queue<double> minutes)
    {
        if (minutes.Count < MinSamples)
        {
            return null;
        }

        var sorted = minutes.ToArray();
        Array.Sort(sorted);
        return Math.Clamp(sorted[sorted.Length / 2], 0.5, 4);
    }
}
