namespace Interview.Practice.Coaching;

/// <summary>The work on one topic in an item of a day's list: a mistake, the guide, a question, or several.</summary>
/// <param name="Subject">The topic, or one of the learner's own questions.</param>
/// <param name="HasGuide">Whether the guide is read first.</param>
/// <param name="Question">The question to answer, if any.</param>
public sealed record Lesson(string Subject, bool HasGuide, string? Question)
{
    /// <summary>The time that it takes to look at a mistake again.</summary>
    private const double MistakeMinutes = 1;

    /// <summary>The missed answer that's shown first, if any.</summary>
    public DayAnswer? Mistake { get; private init; }

    public double Minutes { get; init; }

    public bool IsQuestionOnly => !HasGuide && Mistake is null;

    public bool NeedsReading { get; init; } = HasGuide;

    public bool NeedsAnswer { get; init; } = Question is not null;

    internal static Lesson ForNewTopic(SyllabusTopic topic, StudyProgress progress) =>
        new(topic.Slug, HasGuide: true, DrawQuestion(topic.Slug, progress, followsGuide: true))
        {
            Minutes = topic.FirstReadingMinutes + progress.Pace.QuestionMinutes,
        };

    internal static Lesson ForReview(string subject, StudyProgress progress) =>
        new(subject, HasGuide: false, DrawQuestion(subject, progress)) { Minutes = progress.Pace.QuestionMinutes };

    internal static Lesson ForMiss(string topic, StudyProgress progress)
    {
        var needsGuide = progress.NeedsGuide(topic);
        var lesson = new Lesson(topic, needsGuide, DrawQuestion(topic, progress, followsGuide: needsGuide));
        var guideMinutes = lesson.HasGuide ? progress.Syllabus.FindTopic(topic)!.GuideMinutes : 0;
        var minutes = guideMinutes + progress.Pace.QuestionMinutes;
        var miss = progress.Answers[topic].Last;

        // If the topic has no other question, the mistake would give the answer away. A drill's is in its report.
        if (miss.Question == lesson.Question || miss.DrillTopic is not null)
        {
            return lesson with { Minutes = minutes };
        }

        return lesson with { Mistake = miss, Minutes = minutes + MistakeMinutes };
    }

    /// <summary>
    /// Draws an unseen question, or else the least recent one. It prefers one that runs or draws, and then one on a
    /// misconception that the learner holds.
    /// </summary>
    /// <param name="followsGuide">Whether the guide comes right before it, and so has to prepare for it.</param>
    internal static string DrawQuestion(string subject, StudyProgress progress, bool followsGuide = false)
    {
        var topic = progress.Syllabus.FindTopic(subject);
        if (topic is null)
        {
            // Without a list of questions, the last one comes back.
            var last = progress.Answers.GetValueOrDefault(subject)?.Last ?? progress.Cards[subject].Last;
            return last.Question;
        }

        var question = topic.QuestionsFor(progress.Goal.Level)
            .OrderBy(candidate => followsGuide && candidate.IsBeyondGuide)
            .ThenBy(candidate => progress.SeenOn.GetValueOrDefault(candidate.Id))
            .ThenByDescending(candidate => candidate.GetPreference(progress.Goal.Level) != AnswerDisplay.Text)
            .ThenByDescending(candidate => candidate.Misconceptions.Any(progress.HoldsMisconception))
            .First();
        return question.Id;
    }
}
