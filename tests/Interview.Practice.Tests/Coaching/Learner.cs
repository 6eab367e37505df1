using Interview.Practice.Coaching;

namespace Interview.Practice.Tests.Coaching;

/// <summary>
/// A simulated learner who follows the plan, and misses every third answer and two stages of a timed design.
/// </summary>
internal sealed class Learner(Goal goal)
{
    public static readonly DateOnly Monday = new(2026, 6, 1);

    private readonly List<DayAnswer> _answers = [];
    private readonly List<StudyAction> _deeds = [];
    private readonly List<StudyGap> _gaps = [];
    private readonly Dictionary<DateOnly, DayVisits> _visits = [];
    private int _asked;

    public Goal Goal { get; set; } = goal;

    public Syllabus Syllabus { get; init; } = SavedSyllabus.Syllabus;

    public IReadOnlyList<DayAnswer> Answers => _answers;

    /// <summary>
    /// Creates a goal that starts on Monday, with the interview after the given days, or no date if null.
    /// </summary>
    public static Goal For(int? days, int level = 3, int minutes = 90) =>
        new(Monday, days is { } count ? [Monday.AddDays(count)] : [], level, minutes);

    /// <summary>Creates a learner who has ten days for a round of 30 topics, with few designs.</summary>
    public static Learner InRound(int minutes, int days = 10) =>
        new(For(days, minutes: minutes) with { IsDesignRound = false }) { Syllabus = SavedSyllabus.WithRound };

    public static DateOnly Date(int day) => Monday.AddDays(day - 1);

    /// <summary>Returns the plan for a one-based day.</summary>
    public CoachedDay On(int day) => new(
        Syllabus,
        Goal,
        new StudyHistory([.. _answers], [.. _deeds], [.. _gaps]) { Visits = GetVisits(day) },
        Date(day));

    /// <summary>Completes a day's items and returns the day's final state.</summary>
    public CoachedDay Study(int day)
    {
        foreach (var item in On(day).List.Left)
        {
            Do(day, item);
        }

        return On(day);
    }

    public void Do(int day, DayItem item)
    {
        if (item.Action is { } action)
        {
            Did(day, action, item.Subjects.FirstOrDefault() ?? "");
            _gaps.AddRange(Enumerable.Range(0, item.Activity == Activity.TimedDesign ? 2 : 0).Select(stage =>
                new StudyGap(Date(day), GapKind.Stage, $"{item.Subjects[0]}/{stage}")));
        }
        else if (item.Activity == Activity.Exam)
        {
            TakeExam(day);
        }
        else
        {
            var today = On(day);
            while (GetVisits(day).Open is not null || today.Planner.HasSittingLeft(GetVisits(day)))
            {
                Sit(today, () => ++_asked % 3 != 0);
            }
        }
    }

    /// <summary>Does one sitting, and names its steps. A second try's question ends with an apostrophe.</summary>
    /// <param name="results">A + or - for each answer. When they run out, answers are right.</param>
    public string Sit(int day, string results = "")
    {
        var left = new Queue<char>(results);
        return string.Join(' ', Sit(On(day), () => !left.TryDequeue(out var result) || result == '+'));
    }

    public void Begin(int day) => _visits[Date(day)] = On(day).Planner.BeginSitting(GetVisits(day));

    public void TeachFirst(int day) => _visits[Date(day)] = On(day).Planner.TeachFirst(GetVisits(day));

    public void Did(int day, StudyActionKind kind, string subject = "") =>
        _deeds.Add(new StudyAction(Date(day), kind, subject));

    public void Answer(int day, string question, bool isRight) => Take(new DayAnswer(Date(day), question, isRight));

    public void AnswerInQuiz(int day, string topic, bool isRight) =>
        Take(new DayAnswer(Date(day), $"{topic}#0", isRight) { IsInQuiz = true });

    public void Take(DayAnswer answer) => _answers.Add(answer);

    private DayVisits GetVisits(int day) => _visits.GetValueOrDefault(Date(day), DayVisits.None);

    private List<string> Sit(CoachedDay today, Func<bool> isRight)
    {
        var (planner, steps) = (today.Planner, new List<string>());
        var visits = _visits.GetValueOrDefault(today.Date, DayVisits.None);
        visits = visits.Open is null ? planner.BeginSitting(visits) : visits;
        while (visits.Open is { Step: { } step } visit)
        {
            var name = step.Question.Length > 0 ? step.Question : $"{step.Kind}";
            steps.Add(visit.Reason == VisitReason.SecondTry ? $"{name}'" : name);
            if (!planner.Steps.CanFinish(visit))
            {
                var answer = new DayAnswer(today.Date, step.Question, isRight());
                Take(step.Kind == StepKind.Explain ? answer with { IsDecision = true, Topic = visit.Subject } : answer);
                today.Progress.Apply(_answers[^1]);
            }

            if (planner.Steps.FindAction(visit) is { } action)
            {
                _deeds.Add(new StudyAction(today.Date, action, visit.Subject));
                today.Progress.Apply(_deeds[^1]);
            }

            visits = planner.FinishStep(visits);
        }

        _visits[today.Date] = visits;
        return steps;
    }

    /// <summary>Answers 30 topics, round-robin by subject with new topics first. The first answers are wrong.</summary>
    private void TakeExam(int day)
    {
        var asked = _answers.Select(answer => answer.Question).ToHashSet();
        var questions = SavedSyllabus.Subjects
            .SelectMany(topicSubject => topicSubject
                .Select(topic => topic.QuestionsFor(Goal.Level).Select(question => question.Id).ToList())
                .OrderBy(ids => ids.Exists(asked.Contains))
                .Index())
            .OrderBy(topic => topic.Index)
            .Select(topic => topic.Item.MinBy(asked.Contains)!);
        _answers.AddRange(questions.Take(30).Select((question, index) =>
            new DayAnswer(Date(day), question, index >= 10) { IsInExam = true }));
    }
}
