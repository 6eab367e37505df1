using Interview.Practice.Coaching;

namespace Interview.Web.UnitTests.Study.Progress;

/// <summary>Follows the default round for ten days of 90 minutes, with a given chance at each new question.</summary>
/// <param name="kind">One of <see cref="Kinds"/>.</param>
internal sealed class SimulatedLearner(string kind, int seed)
    : PlanFollower(Syllabuses.WithOwnQuestions([]), CreateGoal(Goal.UsualDay), seed)
{
    public const string Guesser = "guesser";
    public const string Parrot = "parrot";
    public const string Diligent = "90%, every exercise on day 1";
    public const string Improving = "learns, from 30%";
    private const string Uneven = "90% in half, 30% in the rest";

    private readonly Dictionary<string, bool> _isStrongTopic = [with(StringComparer.Ordinal)];

    public static string[] Kinds { get; } =
        [Guesser, Parrot, "35% right", "60% right", "85% right", Diligent, Uneven, Improving];

    /// <summary>The progress on each evening.</summary>
    public List<StudyProgress> Evenings { get; } = [];

    /// <summary>For each evening with a forecast, whether an exam that didn't count scored within it.</summary>
    public List<bool> ExamsInRange { get; } = [];

    public SimulatedLearner Study()
    {
        if (kind == Diligent)
        {
            var first = Plan(Start);
            var exercises = Round.SelectMany(topic => Syllabus.FindTopic(topic)!.Questions);
            exercises.ToList().ForEach(question => Answer(first, Bank.Find(question.Id)!));
        }

        foreach (var today in Enumerable.Range(0, Days).Select(Start.AddDays).Select(Plan))
        {
            Follow(today);
            Evenings.Add(today.Progress);
            if (today.ExamRange is var (from, to))
            {
                // Every question of this exam counts as new, even if the bank has run out.
                var score = DrawExam(today)
                    .Count(question => Random.NextDouble() < GetChance(question.Topic, GetGuessChance(question)));
                ExamsInRange.Add(score >= from && score <= to);
            }
        }

        return this;
    }

    /// <summary>Everyone but the guesser remembers the answer to a question that they've seen.</summary>
    protected override bool Decide(string topic, DayAnswer answer, DateOnly? seenOn) =>
        (seenOn is not null && kind != Guesser) || Random.NextDouble() < GetChance(topic, answer.GuessChance!.Value);

    private double GetChance(string topic, double guessChance) => kind switch
    {
        Guesser or Parrot => guessChance,
        "35% right" => 0.35,
        "50% right" => 0.5,
        "60% right" => 0.6,
        "85% right" => 0.85,
        Diligent => 0.9,
        Uneven => IsStrongTopic(topic) ? 0.9 : 0.3,
        _ => GetLearnedChance(topic),
    };

    private bool IsStrongTopic(string topic)
    {
        _isStrongTopic.TryAdd(topic, Random.Next(2) == 0);
        return _isStrongTopic[topic];
    }

    /// <summary>Each reading of a topic's guide, and each answer on it, closes a quarter of the gap to 90%.</summary>
    private double GetLearnedChance(string topic)
    {
        var readings = Actions.Count(action => action.Kind == StudyActionKind.Read && action.Subject == topic);
        var answers = Answers.Count(answer => Syllabus.FindTopicSlug(answer) == topic);
        return 0.9 - (0.6 * Math.Pow(0.75, readings + answers));
    }
}
