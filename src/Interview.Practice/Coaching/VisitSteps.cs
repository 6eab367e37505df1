using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>Decides what a visit to one topic does next.</summary>
public sealed class VisitSteps(DateOnly day, StudyProgress progress)
{
    /// <summary>The minutes of Read, and of Break it.</summary>
    public const double LessonMinutes = 1;

    /// <summary>A decision takes two minutes, and then the pushback or the fix takes two more.</summary>
    public const double ExplainMinutes = 2 * DecisionMinutes;

    private const double DecisionMinutes = 2;
    private const double SecondTryMinutes = 0.5;

    /// <summary>A topic's situations after this many are its harder ones.</summary>
    private const int FirstSituations = 2;

    /// <summary>After this many wrong answers in a row, visits start with the lesson.</summary>
    private const int MissesBeforeLessons = 2;

    /// <summary>Whether an open visit's step can end: it's no question, or it has its answer.</summary>
    public bool CanFinish(Visit visit) => visit switch
    {
        _ when IsGone(visit) => true,
        { Reason: VisitReason.SecondTry } => progress.WasRepeated(visit.Step!.Question, day),
        { Step.Kind: StepKind.Answer or StepKind.Explain } => WasAnsweredToday(visit.Step.Question),
        _ => true,
    };

    /// <summary>Whether an open visit's topic was set aside, or what it asks no longer exists.</summary>
    public bool IsGone(Visit visit)
    {
        var topic = progress.Syllabus.FindTopic(visit.Subject);
        var isSkipped = visit.Reason is VisitReason.Missed or VisitReason.New or VisitReason.Known
            && progress.HasDone(StudyActionKind.Skipped, visit.Subject);
        return isSkipped || progress.IsExcluded(visit.Subject) || visit.Step!.Kind switch
        {
            StepKind.Answer => progress.Syllabus.TopicOf(visit.Step.Question) is null,
            StepKind.Explain => FindSituation(visit) is null,
            StepKind.Break => topic is not { HasChallenge: true },
            _ => topic is null,
        };
    }

    /// <summary>Gets what the learner has done by finishing an open visit's step, besides answering.</summary>
    public StudyActionKind? FindAction(Visit visit) => visit.Step!.Kind switch
    {
        _ when IsGone(visit) => null,
        StepKind.Read => StudyActionKind.Read,
        StepKind.Break => StudyActionKind.Broke,
        StepKind.Explain when HasBrokenRun(visit) => StudyActionKind.Read,
        _ => null,
    };

    /// <summary>Chooses a question that wasn't answered today: an unseen one, or else the oldest.</summary>
    /// <param name="followsLesson">Whether the 30-second answer comes right before it.</param>
    public string? FindQuestion(string subject, bool followsLesson = false)
    {
        if (progress.Syllabus.FindTopic(subject) is not { } topic)
        {
            // Without a list of questions, the last one comes back.
            var last = progress.Cards.GetValueOrDefault(subject)?.Last.Question ?? "";
            return progress.Syllabus.TopicOf(last) is null || WasAnsweredToday(last) ? null : last;
        }

        var level = progress.Goal.Level;
        var withinReach = topic.QuestionsFor(level).ToList();
        var prepared = topic.StepQuestions.Take(TopicAnswers.StepLength).ToList();
        return withinReach.Union(topic.Questions)
            .Where(question => !WasAnsweredToday(question.Id))
            .OrderBy(question => progress.SeenOn.GetValueOrDefault(question.Id))
            .ThenBy(question => !withinReach.Contains(question))
            .ThenBy(question => topic.Situations.Any(situation => situation.Id == question.Id))
            .ThenBy(question => followsLesson && !prepared.Contains(question.Id))
            .ThenBy(question => followsLesson && question.IsBeyondGuide)
            .ThenByDescending(question => question.GetPreference(level) != AnswerDisplay.Text)
            .ThenByDescending(question => question.Misconceptions.Any(progress.HoldsMisconception))
            .FirstOrDefault()?.Id;
    }

    /// <summary>Begins a visit, or returns null if the topic has nothing left to ask today.</summary>
    internal Visit? Begin(string subject, VisitReason reason)
    {
        var visit = new Visit(subject, reason, progress.GetStanding(subject));
        var topic = progress.Syllabus.FindTopic(subject);
        var question = Ask(visit);
        var needsLesson = visit.Before == TopicStanding.Shaky || !progress.HasDone(StudyActionKind.Read, subject);
        if (topic is not null && question is not null && needsLesson && progress.MissesInARow >= MissesBeforeLessons)
        {
            return visit with { Step = new VisitStep(StepKind.Read) };
        }

        var followsDecision = progress.Answers.GetValueOrDefault(subject) is { Last.IsDecision: true };
        var situation = topic is null ? null : FindNewSituation(topic);
        var step = situation is null || followsDecision ? question : new VisitStep(StepKind.Explain, situation.Id);
        return step is null ? null : visit with { Step = step };
    }

    /// <summary>Begins the second try at the question that left a topic shaky today, or returns null.</summary>
    internal Visit? BeginSecondTry(string topic)
    {
        if (progress.Answers.GetValueOrDefault(topic)?.Last is not { IsRight: false, Topic: null } last
            || last.Day < day
            || progress.WasRepeated(last.Question, day)
            || progress.IsExcluded(topic))
        {
            return null;
        }

        return new Visit(topic, VisitReason.SecondTry, TopicStanding.Shaky)
        {
            Step = new VisitStep(StepKind.Answer, last.Question),
        };
    }

    /// <summary>Finishes an open visit's step, and chooses the next one from its result.</summary>
    internal Visit Finish(Visit visit)
    {
        if (IsGone(visit))
        {
            return visit with { Step = null };
        }

        var taught = visit with { HasTaught = true };
        var lesson = NeedsLesson(visit) ? new VisitStep(StepKind.Read) : null;
        var (next, minutes) = visit.Step!.Kind switch
        {
            _ when visit.Reason == VisitReason.SecondTry => (visit with { Step = null }, SecondTryMinutes),
            StepKind.Answer => (visit with { Step = lesson }, progress.Pace.QuestionMinutes),
            StepKind.Explain when HasBrokenRun(visit) => (taught with { Step = Ask(taught) }, ExplainMinutes),
            StepKind.Explain => (visit with { Step = lesson }, lesson is null ? ExplainMinutes : DecisionMinutes),
            StepKind.Read when NeedsBreak(visit) => (taught with { Step = new(StepKind.Break) }, LessonMinutes),
            _ => (taught with { Step = Ask(taught) }, LessonMinutes),
        };
        return next with { Minutes = visit.Minutes + minutes };
    }

    /// <summary>The harder situations wait until the topic is solid, or has no new question left.</summary>
    private SyllabusSituation? FindNewSituation(SyllabusTopic topic)
    {
        var isReady = progress.GetStanding(topic.Slug) == TopicStanding.Solid
            || topic.Questions.All(question => progress.SeenOn.ContainsKey(question.Id));
        return topic.Situations
            .Take(isReady ? topic.Situations.Length : FirstSituations)
            .FirstOrDefault(situation => !progress.SeenOn.ContainsKey(situation.Id));
    }

    private VisitStep? Ask(Visit visit) =>
        FindQuestion(visit.Subject, visit.HasTaught) is { } question ? new VisitStep(StepKind.Answer, question) : null;

    private bool WasAnsweredToday(string question) => progress.SeenOn.GetValueOrDefault(question) >= day;

    private bool NeedsLesson(Visit visit) =>
        !visit.HasTaught
        && progress.IsMistake(visit.Step!.Question)
        && progress.Syllabus.FindTopic(visit.Subject) is not null;

    /// <summary>A learner gets their hands on a topic's system once. Fixing a run that broke counts as that.</summary>
    private bool NeedsBreak(Visit visit) =>
        progress.Syllabus.FindTopic(visit.Subject) is { HasChallenge: true } topic
        && !progress.HasDone(StudyActionKind.Broke, topic.Slug)
        && !topic.Situations.Any(situation => situation.HasRun && progress.IsMistake(situation.Id));

    private bool HasBrokenRun(Visit visit) =>
        FindSituation(visit) is { HasRun: true } situation && progress.IsMistake(situation.Id);

    private SyllabusSituation? FindSituation(Visit visit) => progress.Syllabus.FindTopic(visit.Subject)?.Situations
        .FirstOrDefault(situation => situation.Id == visit.Step!.Question);
}
