using Interview.Data.Bookmarks;
using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Topics;
using Interview.Web.Study.Explain;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Topics;

/// <summary>How far a learner has come through a topic's steps, and what comes next.</summary>
/// <param name="status">Null if the topic is new.</param>
/// <param name="mistakes">The learner's mistakes on this topic.</param>
/// <param name="now">When the page is shown: a question that it links to is asked afresh.</param>
internal sealed class TopicPath(
    TopicOutline outline,
    TopicStatus? status,
    IReadOnlyDictionary<string, SavedItem> saved,
    IReadOnlyDictionary<string, SkillRecord> skills,
    IReadOnlyList<Question> mistakes,
    DateTimeOffset now)
{
    public TopicOutline Outline => outline;

    public TopicStatus? Status => status;

    public TopicStanding Standing => status?.Standing ?? TopicStanding.New;

    public bool CanExplain => status?.CanExplain == true;

    public int MistakeCount => mistakes.Count;

    public bool IsRead => IsMarked(StudyActionKind.Read);

    /// <summary>The steps that the topic has, in order.</summary>
    public IReadOnlyList<TopicStep> Steps => field ??= [.. ListSteps()];

    /// <summary>The steps that can be finished today. A failed take has to wait until the next one counts.</summary>
    public IEnumerable<TopicStep> OpenSteps =>
        Steps.Where(step => !step.IsDone && (step.Kind != StepKind.Explain || status?.WouldTakeCount != false));

    /// <summary>Finds the first unfinished step, then the mistakes, then a new question, or else null.</summary>
    /// <param name="isRead">Whether Read counts as done, as it does on the topic's page.</param>
    public TopicMove? FindNext(bool isRead = false)
    {
        if (OpenSteps.FirstOrDefault(step => !isRead || step.Kind != StepKind.Read) is { } next)
        {
            return ToMove(next);
        }

        if (mistakes.Count > 0)
        {
            var count = Numbers.Pluralize(mistakes.Count, "mistake");
            return new TopicMove(GetUrl(mistakes[0], QuestionStatus.Missed), $"review {count}", $"Review {count}");
        }

        return FindNewQuestionUrl() is { } url ? new TopicMove(url, "more questions", "More questions") : null;
    }

    public static TopicMove ToMove(TopicStep step) => step.Kind switch
    {
        StepKind.Read => new(step.Url, "read it", $"Read, {step.Note}"),
        StepKind.Break => new(step.Url, "break it", $"Break it, {step.Note}"),
        StepKind.Answer => new(step.Url, "answer", $"Answer, {step.Note}"),
        _ => new(step.Url, step.IsFailed ? "explain it again" : "explain it", $"Explain, {Format(LessonStep.Explain)}"),
    };

    private static string Format(LessonStep step) => $"{Numbers.Format(step.Minutes)} min";

    private IEnumerable<TopicStep> ListSteps()
    {
        if (outline.Guide is not null)
        {
            yield return CreateMarked(LessonStep.Read, StudyActionKind.Read, outline.Url);
        }

        if (outline.Steps?.Break is not null)
        {
            var url = TopicUrls.GetStep(outline.Slug, StepKind.Break);
            yield return CreateMarked(LessonStep.Break, StudyActionKind.Broke, url);
        }

        if (outline.StepQuestions.Count > 0)
        {
            yield return CreateAnswer();
        }

        if (outline.HasExplain)
        {
            yield return CreateExplain();
        }
    }

    private TopicStep CreateMarked(LessonStep step, StudyActionKind action, string url)
    {
        var isDone = IsMarked(action);
        return new TopicStep(step.Kind, url, isDone ? "Done" : Format(step), isDone);
    }

    private bool IsMarked(StudyActionKind action) =>
        StepMarks.ListItems(action, outline.Slug).Any(item => saved.GetValueOrDefault(item) is { IsRead: true });

    private TopicStep CreateAnswer()
    {
        var left = TopicAnswers.ListLeft(outline.StepQuestions, status?.Answers, skills.ContainsKey).ToList();
        if (left.Count > 0)
        {
            var url = $"/questions/{left[0]}?{TopicUrls.TopicKey}={outline.Slug}";
            return new TopicStep(StepKind.Answer, url, Numbers.Pluralize(left.Count, "question"), IsDone: false);
        }

        var results = status?.Answers?.StepResults ?? [];
        var note = results.IsEmpty ? "Done" : $"{results.Count(isRight => isRight)} of {results.Length} correct";
        return new TopicStep(StepKind.Answer, FindNewQuestionUrl() ?? $"{outline.Url}#questions", note, IsDone: true);
    }

    private TopicStep CreateExplain()
    {
        var take = status?.LastTake;
        var note = take switch
        {
            null => $"{Format(LessonStep.Explain)}, aloud",
            { Held: true, IsPassed: false } => $"You checked off {take.Said} of {take.Points} points",
            _ => TakeText.FormatVerdict(take),
        };
        return new TopicStep(StepKind.Explain, ExplainUrls.Get(outline.Slug), note, CanExplain)
        {
            IsFailed = take is { IsPassed: false },
        };
    }

    private string? FindNewQuestionUrl() =>
        outline.Questions.FirstOrDefault(question => question is not CodeQuestion && !skills.ContainsKey(question.Id))
            is { } next
            ? GetUrl(next, QuestionStatus.New)
            : null;

    private string GetUrl(Question question, QuestionStatus filter) =>
        QuestionUrls.GetInList(question, QuestionUrls.GetList(outline.Slug, filter), number: 1, now);
}
