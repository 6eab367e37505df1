using Interview.Practice.Coaching;
using Interview.Questions.Kinds.Code;

namespace Interview.Web.Tests.Study.Progress.Agreement;

/// <summary>
/// The manual's five definitions, applied to what the test did. Only each morning's list comes from the app.
/// </summary>
internal sealed class LearnerModel
{
    private readonly Dictionary<string, bool> _isCorrect = new(StringComparer.Ordinal);
    private readonly List<(string Question, bool IsCorrect)> _answersToday = [];
    private readonly Dictionary<string, DateOnly> _markedOn = new(StringComparer.Ordinal);

    public DayList MorningList { get; set; } = new(default, []);

    public List<ExpectedSession> Sessions { get; } = [];

    public HashSet<string> DoneExercises { get; } = new(StringComparer.Ordinal);

    public IEnumerable<string> Correct => _isCorrect.Keys.Where(question => _isCorrect[question]);

    public IEnumerable<string> Missed => _isCorrect.Keys.Where(question => !_isCorrect[question]);

    public IEnumerable<string> Due =>
        (MorningList[Activity.Reviews]?.Subjects ?? []).Where(question => !WasAnsweredToday(question));

    /// <summary>The guides that are read and the scenarios that are done, such as <c>scenario/quorum</c>.</summary>
    public IEnumerable<string> Marks => _markedOn.Keys;

    public void StartDay(DayList list)
    {
        MorningList = list;
        _answersToday.Clear();
    }

    /// <summary>Records an answer, and returns whether it's correct.</summary>
    public bool Answer(string question, double firstTryCredit)
    {
        var isCorrect = firstTryCredit >= 0.8;
        _isCorrect[question] = isCorrect;
        _answersToday.Add((question, isCorrect));
        return isCorrect;
    }

    public void Solve(CodeQuestion exercise)
    {
        Answer(exercise.Id, firstTryCredit: 1);
        DoneExercises.Add(exercise.Name);
    }

    public void Mark(string item) => _markedOn[item] = MorningList.Day;

    public void Unmark(string item) => _markedOn.Remove(item);

    /// <summary>The test never designs or speaks, so those items stay undone.</summary>
    public bool IsDone(DayItem item) => item.Activity switch
    {
        Activity.Reviews or Activity.NewTopics => item.ToAnswer.All(WasAnsweredToday),
        Activity.CatchUp => item.ToAnswer.All(WasAnsweredToday)
            && item.ToRead.All(topic => WasMarkedToday($"guide/{topic}")),
        Activity.Reading => item.Lessons.All(lesson => WasAnsweredToday(lesson.Questions[0])) && IsReadingDone(item),
        Activity.Run => WasMarkedToday($"scenario/{item.Subjects[0]}"),
        Activity.Code => DoneExercises.Contains(item.Subjects[0]),
        Activity.Exam => Sessions.Exists(session => session.IsExam && session.Day == MorningList.Day),
        _ => false,
    };

    private bool IsReadingDone(DayItem item)
    {
        var missed = item.Lessons.Where(lesson => !ListAnswersToday(lesson.Questions[0])[0])
            .Take(item.MaxMisses).ToList();
        var guides = missed.Concat(item.Lessons.Where(lesson => lesson.Topic.IsAlwaysRead));
        return guides.All(lesson => WasMarkedToday($"guide/{lesson.Topic.Slug}"))
            && missed.TrueForAll(lesson =>
                ListAnswersToday(lesson.Questions[0]).Count > 1 && lesson.Questions.All(WasAnsweredToday));
    }

    private List<bool> ListAnswersToday(string question) =>
        [.. _answersToday.Where(answer => answer.Question == question).Select(answer => answer.IsCorrect)];

    private bool WasAnsweredToday(string question) => ListAnswersToday(question).Count > 0;

    private bool WasMarkedToday(string item) => _markedOn.GetValueOrDefault(item) == MorningList.Day;
}

/// <summary>A finished session, with the status and the points of each question. Retries don't count.</summary>
internal sealed record ExpectedSession(string Url, DateOnly Day, bool IsExam)
{
    public List<(string Status, double Points)> Questions { get; } = [];
}
