namespace Interview.Practice.Coaching;

/// <summary>A learner's accumulated progress: topics covered, questions missed, and work done.</summary>
internal sealed class StudyProgress(Syllabus syllabus, Goal goal)
{
    private readonly HashSet<string> _core =
        [.. syllabus.Topics.Where(topic => topic.IsCore).Select(topic => topic.Slug)];

    private Dictionary<string, Card> _cards = new(StringComparer.Ordinal);
    private HashSet<string> _awaitingRetry = new(StringComparer.Ordinal);
    private Dictionary<(StudyActionKind, string), DateOnly> _didOn = [];
    private Dictionary<(GapKind, string), Gap> _gaps = [];
    private Dictionary<string, bool> _rightBeforePlan = new(StringComparer.Ordinal);
    private Dictionary<string, bool> _rightAtFirstTry = new(StringComparer.Ordinal);
    private SortedSet<DateOnly> _studiedOn = [];

    public Syllabus Syllabus => syllabus;

    public Goal Goal => goal;

    public Pace Pace { get; private init; } = new();

    public DateOnly? LastExamOn { get; private set; }

    /// <summary>The questions that were answered, by id.</summary>
    public IReadOnlyDictionary<string, Card> Cards => _cards;

    /// <summary>The days on which the learner did anything since the plan began.</summary>
    public IReadOnlyCollection<DateOnly> StudiedOn => _studiedOn;

    /// <summary>The open knowledge gaps, in no particular order.</summary>
    public IEnumerable<Gap> Gaps => _gaps.Select(pair => pair.Value).Where(gap => !IsClosed(gap));

    /// <summary>The core topics, in order.</summary>
    public IEnumerable<SyllabusTopic> Core => syllabus.Topics.Where(topic => topic.IsCore);

    /// <summary>The core topics that the learner has neither tested out of nor read after a miss.</summary>
    public IEnumerable<SyllabusTopic> UncoveredCore =>
        Core.Where(topic => !HasMet(topic.Slug) || IsUnreadCore(topic.Slug));

    /// <summary>Computes a learner's progress from the selected days of their history.</summary>
    public static StudyProgress Of(Syllabus syllabus, Goal goal, StudyHistory history, Predicate<DateOnly> days)
    {
        var standing = history.Checkpoint?.Copy(syllabus, goal) ?? new StudyProgress(syllabus, goal);
        standing.Apply(history, days);
        return standing;
    }

    /// <summary>Creates an independent copy.</summary>
    public StudyProgress Copy() => Copy(syllabus, goal);

    /// <summary>A copy for a syllabus and a goal under which the answers so far have the same effect.</summary>
    public StudyProgress Copy(Syllabus newSyllabus, Goal newGoal) => new(newSyllabus, newGoal)
    {
        _cards = new(_cards, StringComparer.Ordinal),
        _awaitingRetry = new(_awaitingRetry, StringComparer.Ordinal),
        _didOn = new(_didOn),
        _gaps = new(_gaps),
        _rightBeforePlan = new(_rightBeforePlan, StringComparer.Ordinal),
        _rightAtFirstTry = new(_rightAtFirstTry, StringComparer.Ordinal),
        _studiedOn = [.. _studiedOn],
        Pace = Pace.Copy(),
        LastExamOn = LastExamOn,
    };

    public void Apply(StudyHistory history, Predicate<DateOnly> days)
    {
        foreach (var answer in history.Answers.Where(answer => days(answer.Day)))
        {
            Apply(answer);
        }

        history.Deeds.Where(action => days(action.Day)).ToList().ForEach(Apply);
        history.Gaps.Where(gap => days(gap.Day)).OrderBy(gap => gap.Day).ToList().ForEach(Apply);
    }

    public void Apply(DayAnswer answer)
    {
        if (syllabus.TopicOf(answer.Question) is not { } topic)
        {
            return;
        }

        var before = _cards.GetValueOrDefault(answer.Question);
        _cards[answer.Question] = Card.After(before, answer, goal.Schedule);
        if (before is null)
        {
            Pace.RecordQuestion(answer);
        }
        else if (before.ReviewedOn < answer.Day)
        {
            Pace.RecordReview(answer);
        }

        LastExamOn = answer.IsInExam ? answer.Day : LastExamOn;
        _awaitingRetry.Remove(answer.Question);
        if (answer.Day >= goal.First)
        {
            _studiedOn.Add(answer.Day);
        }

        if (topic.Length > 0)
        {
            RecordTopic(topic, answer, isNew: before is null);
        }
    }

    public void Apply(StudyAction action)
    {
        if (!(FindActionDate(action.Kind, action.Subject) > action.Day))
        {
            _didOn[(action.Kind, action.Subject)] = action.Day;
        }

        if (action.Day >= goal.First)
        {
            _studiedOn.Add(action.Day);
        }
    }

    public void Apply(Gap gap) => _gaps[(gap.Kind, gap.Subject)] = gap;

    /// <summary>Returns the last day on which an action was done, or null if it never was.</summary>
    public DateOnly? FindActionDate(StudyActionKind kind, string subject = "") =>
        _didOn.TryGetValue((kind, subject), out var day) ? day : null;

    /// <summary>Whether a topic needs no lesson: it was tried within the plan, or known before it.</summary>
    public bool HasMet(string topic) =>
        _rightAtFirstTry.ContainsKey(topic)
        || _rightBeforePlan.GetValueOrDefault(topic)
        || (_core.Contains(topic) && MissedBeforePlan(topic) && FindActionDate(StudyActionKind.Read, topic) is not null)
        || FindActionDate(StudyActionKind.Closed, topic) is not null;

    public bool MissedBeforePlan(string topic) => !_rightBeforePlan.GetValueOrDefault(topic, true);

    public Gap? FindTopicGap(string topic) => _gaps.GetValueOrDefault((GapKind.Topic, topic));

    public bool IsClosed(Gap gap)
    {
        if (!gap.IsRead)
        {
            return FindActionDate(StudyActionKind.Said, gap.Subject) >= gap.Day;
        }

        var isDismissed = FindActionDate(StudyActionKind.Closed, gap.Subject) >= gap.Day && !IsUnreadCore(gap.Subject);
        return isDismissed || (!NeedsReading(gap) && !NeedsAnswer(gap));
    }

    /// <summary>Whether a gap's guide is unread since the day of the miss.</summary>
    public bool NeedsReading(Gap gap) => !(FindActionDate(StudyActionKind.Read, gap.Subject) >= gap.Day);

    /// <summary>Whether a gap's question has yet to be retried. After that, it's an ordinary review.</summary>
    public bool NeedsAnswer(Gap gap) => gap.Kind == GapKind.Topic && _awaitingRetry.Contains(gap.Missed.Question);

    private bool IsUnreadCore(string topic) => _core.Contains(topic)
        && !_rightAtFirstTry.GetValueOrDefault(topic, true)
        && FindActionDate(StudyActionKind.Read, topic) is null;

    private void RecordTopic(string topic, DayAnswer answer, bool isNew)
    {
        if (answer.Day < goal.First)
        {
            _rightBeforePlan[topic] = answer.IsRight;
            return;
        }

        // Reviewing a miss from before the plan doesn't replace the topic's lesson. A core topic may have no new
        // questions left, so any answer counts for it.
        var isFirstTry = (isNew || answer.IsInExam || _core.Contains(topic)) && !HasMet(topic);
        if (isFirstTry)
        {
            _rightAtFirstTry[topic] = answer.IsRight;
        }

        if (isFirstTry && !answer.IsInExam)
        {
            Pace.RecordTopic(answer.IsRight);
        }

        if (!answer.IsRight && (isFirstTry || answer.IsInExam))
        {
            _awaitingRetry.Add(answer.Question);
            Apply(new Gap(answer.Day, GapKind.Topic, topic) { Missed = answer });
        }
    }
}
