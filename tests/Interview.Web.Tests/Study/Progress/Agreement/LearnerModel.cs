using Interview.Architecture.Tests;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Code;

namespace Interview.Web.Tests.Study.Progress.Agreement;

/// <summary>
/// The manual's definitions, applied to what the test did. Only the estimate's formula and the list come from the
/// app: each morning's list, and the one that a quiz's misses lead to.
/// </summary>
internal sealed class LearnerModel
{
    private readonly Dictionary<string, bool> _isCorrect = [with(StringComparer.Ordinal)];
    private readonly List<(DateOnly Day, string Topic)> _answers = [];
    private readonly Dictionary<(string Question, string Prompt), DateOnly> _seenOn = [];
    private readonly TopicEstimates _estimates = new();
    private readonly HashSet<string> _lastMissedInQuiz = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, DateOnly> _markedOn = [with(StringComparer.Ordinal)];

    public DayList MorningList { get; set; } = new(default, []);

    public List<ExpectedSession> Sessions { get; } = [];

    public HashSet<string> DoneExercises { get; } = [with(StringComparer.Ordinal)];

    public IEnumerable<string> Correct => _isCorrect.Keys.Where(question => _isCorrect[question]);

    public IEnumerable<string> Missed => _isCorrect.Keys.Where(question => !_isCorrect[question]);

    public IEnumerable<string> Due => MorningList.Items
        .Where(item => item.Activity == Activity.Reviews)
        .SelectMany(item => item.Lessons)
        .Where(lesson => !WasAnsweredToday(lesson.Question!) || StillNeedsQuestion(lesson))
        .Select(lesson => lesson.Question!);

    /// <summary>The guides that are read and the scenarios that were seen, such as <c>scenario/quorum</c>.</summary>
    public IEnumerable<string> Marks => _markedOn.Keys;

    /// <summary>Whether answers are being crammed, which leaves reviews alone.</summary>
    public bool IsCramming { get; set; }

    public bool IsInQuiz { get; set; }

    /// <summary>The word for each answered topic, by slug.</summary>
    public Dictionary<string, string> Standings => _estimates.Topics
        .ToDictionary(topic => topic, GetStandingWord, StringComparer.Ordinal);

    private static QuestionBank Bank => ShippedContent.Bank;

    public void StartDay(DayList list) => MorningList = list;

    /// <summary>Records an answer, and returns whether it's correct.</summary>
    /// <param name="question">The question, with the values that it was asked with.</param>
    public bool Answer(Question question, double firstTryCredit, int hints = 0)
    {
        var isCorrect = firstTryCredit >= 1;
        _isCorrect[question.Id] = isCorrect;
        if (question is CodeQuestion)
        {
            return isCorrect;
        }

        Estimate(question, isCorrect, hints);
        if (!IsCramming)
        {
            _answers.Add((MorningList.Day, question.Topic));
            _lastMissedInQuiz.Remove(question.Topic);
            if (IsInQuiz && !isCorrect)
            {
                _lastMissedInQuiz.Add(question.Topic);
            }
        }

        return isCorrect;
    }

    public void Solve(CodeQuestion exercise)
    {
        Answer(exercise, firstTryCredit: 1);
        DoneExercises.Add(exercise.Name);
    }

    /// <summary>The item whose page shows this one. Several topics can share a guide.</summary>
    public static string GetPageItem(QuestionBank bank, string item) =>
        bank.Guides.FirstOrDefault(guide => item == $"guide/{guide.Topic}")?.CoveredBy is { } main
            ? $"guide/{main.Topic}"
            : item;

    public void Mark(string item) => _markedOn[item] = MorningList.Day;

    public void Unmark(string item) => _markedOn.Remove(item);

    /// <summary>The test never designs or speaks, so those items stay undone.</summary>
    public bool IsDone(DayItem item) => item.Activity switch
    {
        Activity.Reviews or Activity.NewTopics => item.ToAnswer.All(WasAnsweredToday)
            && !item.Lessons.Any(StillNeedsQuestion)
            && item.ToRead.All(topic => WasMarkedToday($"guide/{topic}")),
        Activity.Drill => _isCorrect.ContainsKey(item.Subjects[0]),
        Activity.Run => WasMarkedToday($"scenario/{item.Subjects[0]}"),
        Activity.Code => DoneExercises.Contains(item.Subjects[0]),
        Activity.Exam => Sessions.Exists(session => session.IsExam && session.Day == MorningList.Day),
        _ => false,
    };

    private void Estimate(Question question, bool isCorrect, int hints)
    {
        var key = (question.Id, question.Prompt.Plain);
        var familiarity = Familiarity.New;
        if (_seenOn.TryGetValue(key, out var day))
        {
            familiarity = day == MorningList.Day ? Familiarity.SeenToday : Familiarity.SeenEarlier;
        }

        _seenOn[key] = MorningList.Day;
        if (!IsCramming || familiarity == Familiarity.New)
        {
            var guessChance = Math.Max(QuestionKinds.Get(question).ComputeGuessChance(question), hints > 0 ? 0.5 : 0);
            _estimates.Record(MorningList.Day, question.Topic, isCorrect, guessChance, familiarity);
        }
    }

    private string GetStandingWord(string topic) => _estimates.GetStanding(topic) switch
    {
        TopicStanding.Solid => "Solid",
        TopicStanding.Shaky or TopicStanding.Weak => "Shaky",
        _ => "New",
    };

    /// <summary>A quiz's miss doesn't count as the question that follows a mistake or a guide.</summary>
    private bool StillNeedsQuestion(Lesson lesson) =>
        lesson is { IsQuestionOnly: false, NeedsAnswer: true } && _lastMissedInQuiz.Contains(lesson.Subject);

    private bool WasAnsweredToday(string question) =>
        _answers.Exists(answer => answer.Day == MorningList.Day && answer.Topic == Bank.Find(question)!.Topic);

    private bool WasMarkedToday(string item) => _markedOn.GetValueOrDefault(item) == MorningList.Day;
}

/// <summary>A finished session, with the status of each question. Retries don't count.</summary>
internal sealed record ExpectedSession(string Url, DateOnly Day, bool IsExam)
{
    public List<string> Questions { get; } = [];
}
