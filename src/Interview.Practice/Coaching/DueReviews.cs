using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>Selects a day's reviews. The planner takes as many as fit.</summary>
internal sealed class DueReviews(DateOnly day, StudyProgress progress, Countdown countdown)
{
    /// <summary>The number of final days in which every missed topic is reviewed once more.</summary>
    public const int LastDays = 3;

    private readonly DateOnly _lastDaysStart = countdown.GetDaysLeft(day) <= LastDays
        ? countdown.Days[Math.Max(0, countdown.Days.Length - LastDays)]
        : DateOnly.MinValue;

    /// <summary>The due topics: the round's first, and in each group the weakest and longest waiting.</summary>
    private List<string> DueTopics => field ??=
    [
        .. progress.Estimates.ListDue(day, progress.AnsweredTopics, IsScheduled)
            .OrderByDescending(progress.Syllabus.IsInRound),
    ];

    /// <summary>Lists the topics whose last answer was missed in a quiz or an exam, confident misses first.</summary>
    public static IEnumerable<string> ListTestMisses(StudyProgress progress) => progress.Topics
        .Select(topic => topic.Slug)
        .Where(topic => progress.Answers.GetValueOrDefault(topic) is { Last.IsTestMiss: true })
        .Where(topic => !progress.HasDeclinedReading(topic))
        .OrderByDescending(topic => progress.Answers[topic].Last.Confidence == Confidence.High);

    /// <summary>Lists the topics whose last answer was missed: a test's first, and then the round's weakest.</summary>
    public IEnumerable<string> ListMissed() => ListTestMisses(progress).Union(
        DueTopics.Concat(progress.AnsweredTopics).Where(IsMissed).OrderByDescending(progress.Syllabus.IsInRound),
        StringComparer.Ordinal);

    /// <summary>Lists the subjects that get only a question or their line. Own questions alternate with them.</summary>
    public IEnumerable<string> ListToAsk()
    {
        // "I know this" skips the guide, but is checked.
        var skippedTopics = progress.Topics.Select(topic => topic.Slug)
            .Where(topic => progress.HasDone(StudyActionKind.Skipped, topic) && !progress.Answers.ContainsKey(topic));

        // An old mistake is asked again, even if the topic's later answers were right.
        var topics = progress.Topics.Select(topic => topic.Slug).Where(progress.HasMissedLine)
            .Concat(DueTopics.Where(topic => !CanWait(topic)))
            .Concat(progress.AnsweredTopics.Where(topic => progress.FindOpenMistake(topic) is not null))
            .Union(skippedTopics, StringComparer.Ordinal)
            .Where(topic => !IsMissed(topic))
            .OrderByDescending(progress.Syllabus.IsInRound);
        var ownQuestions = progress.Cards.Values
            .Where(card => !progress.Answers.ContainsKey(card.Subject) && IsScheduled(card.Subject))
            .OrderBy(card => card.DueOn)
            .Select(card => card.Subject);
        return Interleave(topics, ownQuestions);
    }

    private static IEnumerable<string> Interleave(IEnumerable<string> first, IEnumerable<string> second) =>
        first.Index().Concat(second.Index()).OrderBy(entry => entry.Index).Select(entry => entry.Item);

    private bool IsMissed(string topic) => progress.Estimates.WasMissedLast(topic)
        && progress.Syllabus.FindTopic(topic) is not null
        && !progress.HasDeclinedReading(topic);

    /// <summary>
    /// A topic rests for a day after its line. A shaky one without new questions would repeat the same ones every other
    /// day, to no effect.
    /// </summary>
    private bool CanWait(string topic)
    {
        if (progress.FindActionDate(StudyActionKind.Recalled, topic) >= day.AddDays(-1))
        {
            return true;
        }

        var isShaky = progress.Estimates.Classify(topic) == TopicStanding.Shaky && !progress.Estimates.IsUrgent(topic);
        if (!isShaky || IsScheduled(topic))
        {
            return false;
        }

        var questions = progress.Syllabus.FindTopic(topic)?.QuestionsFor(progress.Goal.Level) ?? [];
        return questions.All(question => progress.SeenOn.ContainsKey(question.Id));
    }

    private bool IsScheduled(string subject)
    {
        if (!progress.Cards.TryGetValue(subject, out var card))
        {
            return false;
        }

        var needsFinalReview = card.WasEverMissed && card.Last.Day < _lastDaysStart;
        return card.DueOn <= day || needsFinalReview;
    }
}
