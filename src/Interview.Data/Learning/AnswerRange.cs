using Interview.Practice.Learning;
using Interview.Practice.Scoring;

namespace Interview.Data.Learning;

/// <summary>Merges attempts into answers, and finds how many of those can go into a checkpoint.</summary>
internal sealed class AnswerRange
{
    private readonly List<(DateTimeOffset First, DateTimeOffset Last)> _times = [];
    private readonly Dictionary<(Guid Session, int Index), (int Index, int LastTry)> _indexes = [];
    private readonly List<int> _firstTries = [];
    private DateTimeOffset? _firstUnsettled;

    /// <summary>The answers, oldest first.</summary>
    public List<PastAnswer> Answers { get; } = [];

    /// <summary>The quizzes and exams that have answers in the range, or that ended after its start.</summary>
    public IReadOnlyList<LoggedSitting> Sittings { get; init; } = [];

    /// <summary>The answers that have their first try in the range.</summary>
    public IEnumerable<PastAnswer> WholeAnswers => Answers.Where((_, index) => _firstTries[index] == 1);

    /// <summary>Whether an answer's first try may lie before the range.</summary>
    public bool LacksFirstTry { get; private set; }

    /// <summary>Notes an attempt that can still be revealed or replaced.</summary>
    public void MarkUnsettled(DateTimeOffset at) => _firstUnsettled ??= at;

    /// <summary>Adds an attempt at a standalone question.</summary>
    public void AddSingle(PastAnswer attempt, int tryNumber)
    {
        var index = tryNumber > 1 ? Answers.FindLastIndex(answer => answer.Question == attempt.Question) : -1;
        if (index < 0)
        {
            Append(attempt, tryNumber);
            return;
        }

        // Outside a session, only code doesn't move the review schedule. Its best score counts.
        var isCode = !attempt.MovesSchedule;
        if (isCode)
        {
            var best = Math.Max(Answers[index].Score, attempt.Score);
            Answers[index] = Answers[index] with { Score = best, FirstScore = best };
        }
        else
        {
            Answers[index] = Answers[index] with { Score = attempt.Score };
        }

        _times[index] = (_times[index].First, attempt.At);
    }

    /// <summary>Adds an attempt at a session's item. Tries arrive out of order if a clock was set back.</summary>
    public void AddInSession(PastAnswer attempt, int tryNumber, (Guid Session, int Index) item)
    {
        if (_indexes.TryAdd(item, (Answers.Count, tryNumber)))
        {
            Append(attempt, tryNumber);
            return;
        }

        var (index, lastTry) = _indexes[item];
        var answer = Answers[index];
        var isLatest = tryNumber > lastTry;
        if (FirstTry.Counts(tryNumber, isLatest, attempt.IsInExam))
        {
            Answers[index] = isLatest
                ? attempt with { At = answer.At, ChangedAt = attempt.At }
                : attempt with { Score = answer.Score };
        }
        else if (isLatest)
        {
            Answers[index] = answer with { Score = attempt.Score };
        }

        _times[index] = (_times[index].First, attempt.At);
        _firstTries[index] = Math.Min(_firstTries[index], tryNumber);
        _indexes[item] = (index, Math.Max(lastTry, tryNumber));
    }

    /// <summary>Finds the latest time that has only whole, settled answers before it, and counts them.</summary>
    public (DateTimeOffset End, int Count) FindSettled(DateTimeOffset limit)
    {
        var end = _firstUnsettled < limit ? _firstUnsettled.Value : limit;
        foreach (var (first, last) in Enumerable.Reverse(_times))
        {
            var hasTriesOnBothSides = first < end && last >= end;
            if (hasTriesOnBothSides)
            {
                end = first;
            }
        }

        return (end, _times.Count(times => times.First < end));
    }

    private void Append(PastAnswer attempt, int tryNumber)
    {
        LacksFirstTry |= tryNumber > 1;
        Answers.Add(attempt);
        _firstTries.Add(tryNumber);
        _times.Add((attempt.At, attempt.At));
    }
}
