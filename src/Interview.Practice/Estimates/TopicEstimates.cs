namespace Interview.Practice.Estimates;

/// <summary>Each topic's standing, and the learner's chance of answering a new question on it correctly.</summary>
/// <remarks>content/docs/study-reference.md has the rules, and src/docs/benchmarks.md their accuracy.</remarks>
public sealed class TopicEstimates
{
    /// <summary>How often a blind guess is correct, averaged over the bank.</summary>
    internal const double UsualGuessChance = 0.2;

    internal const double SolidFrom = 0.75;

    private const int MinCorrectForSolid = 3;
    private const double TopicFade = 1.0 / 4;
    private const double LevelFade = 1.0 / 30;

    /// <summary>In every topic, the overall level counts as this many answers.</summary>
    private const double LevelWeight = 2.5;

    private const double StartLevel = 0.6;
    private const double StartWeight = 5;

    private Dictionary<string, Topic> _topics = [with(StringComparer.Ordinal)];
    private FadingTally _overall;

    /// <summary>The learner's chance over all topics.</summary>
    public double Level => _overall.Estimate(StartLevel, StartWeight);

    internal TopicEstimates Copy() => new() { _topics = new(_topics, StringComparer.Ordinal), _overall = _overall };

    /// <summary>Applies an answer or a decision.</summary>
    /// <param name="guessChance">The chance that a blind guess would have been correct.</param>
    internal void Record(DateOnly day, string slug, bool isRight, double guessChance, Familiarity familiarity)
    {
        if (familiarity == Familiarity.SeenToday)
        {
            return;
        }

        var topic = _topics.GetValueOrDefault(slug) ?? new Topic();
        if (familiarity == Familiarity.New)
        {
            // A correct answer counts for less when it was easy to guess.
            var weight = isRight ? (1 - guessChance) / (1 - UsualGuessChance) : 1;
            _overall = _overall.Add(isRight, weight, LevelFade);
            topic = topic with { Tally = topic.Tally.Add(isRight, weight, TopicFade) };
        }
        else if (isRight && topic.Tally.Right < topic.Tally.Asked * Level)
        {
            // A repeat proves little. It only lets old misses fade, so a topic without new questions can recover.
            topic = topic with { Tally = topic.Tally.Fade(TopicFade) };
        }

        if (isRight && familiarity != Familiarity.SeenEarlier)
        {
            topic = topic.AddCorrect(day);
        }

        var standing = isRight ? GetStandingAfterCorrect(topic) : TopicStanding.Shaky;
        _topics[slug] = standing == topic.Standing ? topic : topic with { Standing = standing, Since = day };
    }

    /// <summary>Gets the chance of answering a new question on a topic correctly.</summary>
    public double GetChance(string slug) => _topics.TryGetValue(slug, out var topic) ? GetChance(topic) : Level;

    /// <summary>Gets a topic's standing. It changes only with an answer on that topic.</summary>
    public TopicStanding GetStanding(string slug) => _topics.GetValueOrDefault(slug)?.Standing ?? TopicStanding.New;

    /// <summary>Finds the day on which a topic got its standing, or returns null if it's new.</summary>
    internal DateOnly? FindStandingDay(string slug) => _topics.GetValueOrDefault(slug)?.Since;

    private double GetChance(Topic topic) => topic.Tally.Estimate(Level, LevelWeight);

    private TopicStanding GetStandingAfterCorrect(Topic topic)
    {
        var isProven = topic is { CorrectCount: >= MinCorrectForSolid, HasSecondDay: true }
            && GetChance(topic) >= SolidFrom;
        return isProven || topic.Standing == TopicStanding.Solid ? TopicStanding.Solid : TopicStanding.Started;
    }

    private sealed record Topic
    {
        public FadingTally Tally { get; init; }
        public TopicStanding Standing { get; init; }

        /// <summary>The day on which it got that standing.</summary>
        public DateOnly Since { get; init; }

        /// <summary>The number of correct answers that count toward Solid.</summary>
        public int CorrectCount { get; private init; }

        /// <summary>Whether those answers are from more than one day.</summary>
        public bool HasSecondDay { get; private init; }

        private DateOnly? FirstCorrectOn { get; init; }

        public Topic AddCorrect(DateOnly day) => this with
        {
            CorrectCount = CorrectCount + 1,
            HasSecondDay = HasSecondDay || FirstCorrectOn < day,
            FirstCorrectOn = FirstCorrectOn ?? day,
        };
    }
}
