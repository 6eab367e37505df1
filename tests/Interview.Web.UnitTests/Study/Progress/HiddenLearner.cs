using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.UnitTests.Study.Progress;

/// <summary>Takes the quiz, and then studies for ten days. The planner sees answers, but not knowledge.</summary>
/// <param name="isWholePlan">
/// Whether to follow the whole list. Otherwise, the round's topics get all the time besides the exam and the mock.
/// </param>
internal sealed class HiddenLearner(HiddenLearner.Kind kind, int minutes, bool isWholePlan, int seed)
    : PlanFollower(isWholePlan ? Syllabuses.WithOwnQuestions([]) : OnlyRound, CreateGoal(minutes), seed)
{
    public static readonly Kind Guesser = new(Mean: 0, Spread: 0, Learns: false, Memory: 1);
    public static readonly Kind Beginner = new(Mean: 0.05, Spread: 0.05);
    public static readonly Kind Middling = new(Mean: 0.5, Spread: 0.3, Learns: false);
    public static readonly Kind Weak = new(Mean: 0.35, Spread: 0.3);
    public static readonly Kind Strong = new(Mean: 0.88, Spread: 0.1, Gaps: 3);
    public static readonly Kind Expert = new(Mean: 0.97, Spread: 0.03);

    private const int ExamDay = 7;

    private readonly Dictionary<string, HiddenTopic> _topics = [with(StringComparer.Ordinal)];
    private int _missesInARow;

    /// <summary>The round's topics after the last night.</summary>
    public List<(HiddenTopic Hidden, bool IsSolid)> Results { get; } = [];

    /// <summary>The presses of buttons within visits. Choosing an option isn't one.</summary>
    public double ClicksPerDay { get; private set; }

    /// <summary>The minutes spent on those of the round's topics that were known at the time.</summary>
    public double MinutesOnKnown { get; private set; }

    public double VisitMinutes { get; private set; }

    public int MostMissesInARow { get; private set; }

    private static Syllabus OnlyRound => field ??= CreateOnlyRound();

    public HiddenLearner Study()
    {
        var gaps = Round.OrderBy(_ => Random.Next()).Take(kind.Gaps).ToList();
        foreach (var topic in Bank.Topics.Select(topic => topic.Slug))
        {
            var start = gaps.Contains(topic) ? 0.1 : kind.Mean + (kind.Spread * ((2 * Random.NextDouble()) - 1));
            _topics[topic] = new HiddenTopic(start, kind.Learns);
        }

        for (var day = 0; day <= Days; day++)
        {
            Study(day, Plan(Start.AddDays(day - 1)));
            _topics.Values.ToList().ForEach(topic => topic.Sleep());
        }

        var progress = Plan(Start.AddDays(Days)).Progress;
        Results.AddRange(Round.Select(topic => (_topics[topic], progress.GetStanding(topic) == TopicStanding.Solid)));
        return this;
    }

    protected override bool Decide(string topic, DayAnswer answer, DateOnly? seenOn)
    {
        var knows = _topics[topic].GetChanceOfKnowing(answer.Day, answer.IsDecision);
        if (seenOn is { } day)
        {
            knows += (1 - knows) * Math.Pow(kind.Memory, answer.Day.DayNumber - day.DayNumber + 0.5);
        }

        var isRight = Random.NextDouble() < (0.95 * knows) + ((1 - knows) * answer.GuessChance);
        var length = answer.IsDecision ? 2 : 1.5;
        var isSecondTry = seenOn == answer.Day && !answer.IsInTest;
        Spend(topic, isSecondTry ? 0.5 : length, answer.IsInTest ? 0 : 2, worth: seenOn is null ? 1 : 0.5);
        if (isRight && answer.IsDecision)
        {
            // The interviewer pushes back.
            Spend(topic, length: 2, clicks: 2);
        }

        _missesInARow = isRight || answer.IsInTest ? 0 : _missesInARow + 1;
        MostMissesInARow = Math.Max(MostMissesInARow, _missesInARow);
        return isRight;
    }

    protected override void Learn(DateOnly day, string topic, StepKind step)
    {
        if (step != StepKind.Break)
        {
            Spend(topic, length: 1, clicks: 1);
            _topics[topic].Lessons.Add(day);
        }

        if (step != StepKind.Read)
        {
            Spend(topic, length: 1, clicks: 2);
        }
    }

    private static Syllabus CreateOnlyRound()
    {
        var whole = Syllabuses.WithOwnQuestions([]);
        return new Syllabus([.. whole.Topics.Where(topic => topic.IsInRound)], [], whole.TopicOf);
    }

    private void Study(int day, CoachedDay today)
    {
        if (day == 0)
        {
            Bank.FindQuiz(MainQuiz.Slug)!.Questions.ToList().ForEach(asked => Answer(today, asked, isInQuiz: true));
        }
        else if (isWholePlan)
        {
            Follow(today);
        }
        else
        {
            if (day == ExamDay)
            {
                TakeExam(today);
            }

            var left = day switch { ExamDay => minutes - 45, ExamDay + 1 => minutes - 35, Days => 40, _ => minutes };
            VisitTopics(today, new VisitPlanner(today.Date, today.Progress, today.Countdown, () => left));
        }
    }

    /// <summary>Practices a topic, and counts the time and the clicks.</summary>
    /// <param name="clicks">Zero in the quiz and the exam, which teach but aren't measured.</param>
    private void Spend(string topic, double length, int clicks, double worth = 1)
    {
        if (clicks > 0)
        {
            ClicksPerDay += (double)clicks / Days;
            VisitMinutes += length;
            MinutesOnKnown += _topics[topic].IsKnown && Syllabus.IsInRound(topic) ? length : 0;
        }

        _topics[topic].Practice(length, worth);
    }

    /// <summary>What a kind of learner knows and remembers.</summary>
    /// <param name="Mean">The average knowledge at the start.</param>
    /// <param name="Spread">How far a topic can be from that.</param>
    /// <param name="Gaps">How many of the round's topics start at 10% instead.</param>
    /// <param name="Memory">The chance of remembering a question's answer for a day.</param>
    internal sealed record Kind(double Mean, double Spread, int Gaps = 0, bool Learns = true, double Memory = 0.8);
}
