using Interview.Architecture.Tests;
using Interview.Mocks.Sessions;
using Interview.Practice.Coaching;
using Interview.Practice.Explain;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Today;

namespace Interview.Web.UnitTests.Study.Progress;

/// <summary>Follows the real plan for the default round: ten days of 90 minutes, on the shipped bank.</summary>
/// <param name="kind">One of <see cref="Kinds"/>.</param>
internal sealed class SimulatedLearner(string kind, int seed)
{
    public const string Guesser = "guesser";
    public const string Parrot = "parrot";
    public const string Diligent = "90%, every exercise on day 1";
    public const string Improving = "learns, from 30%";
    private const string Uneven = "90% in half, 30% in the rest";
    private const int Days = 10;

    private static readonly DateOnly Start = new(2026, 6, 1);
    private static readonly Syllabus Syllabus =
        new BankSyllabus(ShippedContent.Bank, new(ShippedContent.Bank)).WithOwnQuestions([]);
    private static readonly Goal Goal =
        new(Start, [Start.AddDays(Days)], Level: 3, Goal.UsualDay) { IsDesignRound = false };

    private readonly Random _random = new(seed);
    private readonly List<DayAnswer> _answers = [];
    private readonly List<StudyAction> _actions = [];
    private readonly List<PastTake> _takes = [];
    private readonly HashSet<string> _seen = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, bool> _isStrongTopic = [with(StringComparer.Ordinal)];

    public static string[] Kinds { get; } =
        [Guesser, Parrot, "35% right", "60% right", "85% right", Diligent, Uneven, Improving];

    public static List<string> Round { get; } =
        [.. Syllabus.Topics.Where(topic => topic.IsInRound).Select(topic => topic.Slug)];

    /// <summary>The progress on each evening.</summary>
    public List<StudyProgress> Evenings { get; } = [];

    /// <summary>For each evening with a forecast, whether an exam that didn't count scored within it.</summary>
    public List<bool> ExamsInRange { get; } = [];

    /// <summary>The questions of the exams that the plan scheduled.</summary>
    public List<Question> ExamQuestions { get; } = [];

    /// <summary>Every answer, oldest first.</summary>
    public IReadOnlyList<DayAnswer> Answers => _answers;

    private static QuestionBank Bank => ShippedContent.Bank;

    public SimulatedLearner Study()
    {
        if (kind == Diligent)
        {
            var exercises = Round.SelectMany(topic => Syllabus.FindTopic(topic)!.Questions);
            exercises.ToList().ForEach(question => Answer(Start, Bank.Find(question.Id)!));
        }

        foreach (var day in Enumerable.Range(0, Days).Select(Start.AddDays))
        {
            foreach (var item in Plan(day).List.Left)
            {
                Do(day, item);
            }

            var evening = Plan(day);
            Evenings.Add(evening.Progress);
            if (evening.ExamRange is var (from, to))
            {
                // As in the reference, every question of this exam is new, even if the bank has run out.
                var score = DrawExam().Count(question => _random.NextDouble() < GetChance(question));
                ExamsInRange.Add(score >= from && score <= to);
            }
        }

        return this;
    }

    private CoachedDay Plan(DateOnly day) =>
        Coach.Plan(Syllabus, Goal, new StudyHistory(_answers, _actions, []) { Takes = _takes }, day);

    private void Do(DateOnly day, DayItem item)
    {
        if (item.Activity == Activity.Exam)
        {
            var exam = DrawExam();
            ExamQuestions.AddRange(exam);
            exam.ForEach(question => Answer(day, question, isInExam: true));
            return;
        }

        if (item.Lessons.IsEmpty)
        {
            var action = CompletionChecker.GetActionKind(item.Activity);
            _actions.AddRange(item.Subjects.Select(subject => new StudyAction(day, action, subject)));
        }

        _actions.AddRange(
            from lesson in item.Lessons
            from step in lesson.Steps
            let action = LessonStep.FindAction(step.Kind)
            where action is not null
            select new StudyAction(day, action.Value, lesson.Subject));
        foreach (var id in item.ToAnswer)
        {
            Answer(day, Bank.Find(id)!);
        }

        foreach (var lesson in item.Lessons.Where(lesson => lesson.Has(StepKind.Explain)))
        {
            Explain(day, Syllabus.FindTopic(lesson.Subject)!);
        }
    }

    /// <summary>Everyone checks every point. A guess holds at most one time in three, which lint enforces.</summary>
    private void Explain(DateOnly day, SyllabusTopic topic)
    {
        var schedule = new TakeSchedule(topic.Situations, _takes.Where(take => take.Topic == topic.Slug));
        var (situation, counts) = schedule.Pick(day);
        var chance = kind is Guesser or Parrot ? 1.0 / 3 : GetChance(Bank.Find(topic.Questions[0].Id)!);
        _takes.Add(new PastTake(topic.Slug, situation, day, counts) { Held = _random.NextDouble() < chance, Said = 0 });
    }

    private List<Question> DrawExam() =>
        ExamGenerator.Draw(Bank, Round, InterviewLevel.Senior, id => _seen.Contains(id) ? 1 : 0, (ulong)_random.Next());

    /// <summary>Everyone but the guesser remembers the answer to a question that they've seen.</summary>
    private void Answer(DateOnly day, Question question, bool isInExam = false)
    {
        var isRemembered = !_seen.Add(question.Id) && kind != Guesser;
        var isRight = isRemembered || _random.NextDouble() < GetChance(question);
        _answers.Add(new DayAnswer(day, question.Id, isRight)
        {
            GuessChance = QuestionKinds.Get(question).ComputeGuessChance(question),
            IsInExam = isInExam,
        });
    }

    private double GetChance(Question question) => kind switch
    {
        Guesser or Parrot => QuestionKinds.Get(question).ComputeGuessChance(question),
        "35% right" => 0.35,
        "50% right" => 0.5,
        "60% right" => 0.6,
        "85% right" => 0.85,
        Diligent => 0.9,
        Uneven => IsStrongTopic(question.Topic) ? 0.9 : 0.3,
        _ => GetLearnedChance(question.Topic),
    };

    private bool IsStrongTopic(string topic)
    {
        _isStrongTopic.TryAdd(topic, _random.Next(2) == 0);
        return _isStrongTopic[topic];
    }

    /// <summary>Each reading of a topic's guide, and each answer on it, closes a quarter of the gap to 90%.</summary>
    private double GetLearnedChance(string topic)
    {
        var readings = _actions.Count(action => action.Kind == StudyActionKind.Read && action.Subject == topic);
        var answers = _answers.Count(answer => Syllabus.TopicOf(answer.Question) == topic);
        return 0.9 - (0.6 * Math.Pow(0.75, readings + answers));
    }
}
