using Interview.Practice.Coaching;
using Interview.Practice.Explain;

namespace Interview.Practice.Tests.Coaching;

/// <summary>
/// A simulated learner who follows the plan, and misses every third question on a new topic, every tenth review, and
/// two stages of a timed design.
/// </summary>
internal sealed class Learner(Goal goal)
{
    public static readonly DateOnly Monday = new(2026, 6, 1);

    private readonly List<DayAnswer> _answers = [];
    private readonly List<StudyAction> _deeds = [];
    private readonly List<StudyGap> _gaps = [];
    private readonly List<PastTake> _takes = [];
    private int _topics;
    private int _reviews;

    public Goal Goal { get; set; } = goal;

    public Syllabus Syllabus { get; init; } = SavedSyllabus.Syllabus;

    public LessTime? LessTime { get; set; }

    public DateTimeOffset? StartedAt { get; set; }

    public IReadOnlyList<DayAnswer> Answers => _answers;

    /// <summary>
    /// Creates a goal that starts on Monday, with the interview after the given days, or no date if null.
    /// </summary>
    public static Goal For(int? days, int level = 3, int minutes = 90) =>
        new(Monday, days is { } count ? [Monday.AddDays(count)] : [], level, minutes);

    /// <summary>Returns the plan for a one-based day.</summary>
    public CoachedDay On(int day) => Coach.Plan(
        Syllabus,
        Goal,
        new StudyHistory(_answers, _deeds, _gaps) { LessTime = LessTime, Takes = _takes, StartedAt = StartedAt },
        Monday.AddDays(day - 1));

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
        switch (item.Activity)
        {
            case Activity.Reviews or Activity.NewTopics or Activity.Explain:
                item.Lessons.ToList().ForEach(lesson => Do(day, lesson, isNew: item.Activity == Activity.NewTopics));
                break;
            case Activity.Exam:
                TakeExam(day);
                break;
            default:
                Did(day, CompletionChecker.GetActionKind(item.Activity), item.Subjects.FirstOrDefault() ?? "");
                _gaps.AddRange(Enumerable.Range(0, item.Activity == Activity.TimedDesign ? 2 : 0).Select(stage =>
                    new StudyGap(Monday.AddDays(day - 1), GapKind.Stage, $"{item.Subjects[0]}/{stage}")));
                break;
        }
    }

    public void Do(int day, Lesson lesson, bool isNew)
    {
        foreach (var step in lesson.Steps.Where(step => !step.IsDone))
        {
            if (step.Question is { } question)
            {
                Answer(day, question, isNew ? ++_topics % 3 != 0 : ++_reviews % 10 != 0);
            }
            else if (step.Kind == StepKind.Explain)
            {
                Explain(day, lesson.Subject, holds: true);
            }
            else if (LessonStep.FindAction(step.Kind) is { } action)
            {
                Did(day, action, lesson.Subject);
            }
        }
    }

    public void Did(int day, StudyActionKind kind, string subject = "") =>
        _deeds.Add(new StudyAction(Monday.AddDays(day - 1), kind, subject));

    public void Explain(int day, string topic, bool holds)
    {
        var date = Monday.AddDays(day - 1);
        var earlier = _takes.Where(take => take.Topic == topic);
        var (situation, counts) = new TakeSchedule(Syllabus.FindTopic(topic)!.Situations, earlier).Pick(date);
        _takes.Add(new PastTake(topic, situation, date, counts) { Held = holds, Said = 4, Points = 4 });
    }

    public void Answer(int day, string question, bool isRight) =>
        Take(new DayAnswer(Monday.AddDays(day - 1), question, isRight));

    public void Take(DayAnswer answer) => _answers.Add(answer);

    /// <summary>Answers 30 topics, round-robin by subject with new topics first. The first answers are wrong.</summary>
    private void TakeExam(int day)
    {
        var asked = _answers.Select(answer => answer.Question).ToHashSet();
        var questions = SavedSyllabus.Subjects
            .SelectMany(topicSubject => topicSubject
                .Select(topic => topic.QuestionsFor(Goal.Level).Select(question => question.Id).ToList())
                .Where(ids => !ids.TrueForAll(asked.Contains))
                .OrderBy(ids => ids.Exists(asked.Contains))
                .Index())
            .OrderBy(topic => topic.Index)
            .Select(topic => topic.Item.First(id => !asked.Contains(id)));
        _answers.AddRange(questions.Take(30).Select((question, index) =>
            new DayAnswer(Monday.AddDays(day - 1), question, index >= 10) { IsInExam = true }));
    }
}
