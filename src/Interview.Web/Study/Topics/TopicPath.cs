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
/// <param name="now">When the page is shown: a question that it links to is asked afresh.</param>
internal sealed class TopicPath(
    TopicOutline outline,
    TopicStatus? status,
    IReadOnlyDictionary<string, SavedItem> saved,
    IReadOnlyDictionary<string, SkillRecord> skills,
    DateTimeOffset now)
{
    public TopicOutline Outline => outline;

    public TopicStanding Standing => status?.Standing ?? TopicStanding.New;

    public bool IsRead => IsMarked(StudyActionKind.Read);

    /// <summary>The steps that the topic has, in order.</summary>
    public IReadOnlyList<TopicStep> Steps => field ??= [.. ListSteps()];

    public IEnumerable<TopicStep> OpenSteps => Steps.Where(step => !step.IsDone);

    /// <summary>Finds the first unfinished step, then a new question, or else null.</summary>
    /// <param name="isRead">Whether Read counts as done, as it does on the topic's page.</param>
    public TopicMove? FindNext(bool isRead = false)
    {
        if (OpenSteps.FirstOrDefault(step => !isRead || step.Kind != StepKind.Read) is not { } next)
        {
            return FindNewQuestionUrl() is { } url ? new TopicMove(url, "more questions") : null;
        }

        return new TopicMove(next.Url, next.Kind switch
        {
            StepKind.Read => "read it",
            StepKind.Break => "break it",
            StepKind.Answer => "answer",
            _ => "explain it",
        });
    }

    private static string Format(double minutes) => $"{Numbers.Format(minutes)} min";

    private IEnumerable<TopicStep> ListSteps()
    {
        if (outline.Guide is not null)
        {
            yield return CreateMarked(StepKind.Read, StudyActionKind.Read, outline.Url);
        }

        if (outline.Steps?.Break is not null)
        {
            var url = TopicUrls.GetStep(outline.Slug, StepKind.Break);
            yield return CreateMarked(StepKind.Break, StudyActionKind.Broke, url);
        }

        if (outline.StepQuestions.Count > 0)
        {
            yield return CreateAnswer();
        }

        if (outline.Situations.Count > 0)
        {
            yield return CreateExplain();
        }
    }

    private TopicStep CreateMarked(StepKind kind, StudyActionKind action, string url)
    {
        var isDone = IsMarked(action);
        return new TopicStep(kind, url, isDone ? "Done" : Format(VisitSteps.LessonMinutes), isDone);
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

        var results = status?.Answers.StepResults ?? [];
        var note = results.IsEmpty ? "Done" : $"{results.Count(isRight => isRight)} of {results.Length} correct";
        return new TopicStep(StepKind.Answer, FindNewQuestionUrl() ?? $"{outline.Url}#questions", note, IsDone: true);
    }

    private TopicStep CreateExplain()
    {
        var worked = status?.Answers.LastDecision;
        var note = worked switch
        {
            null => $"{Format(VisitSteps.ExplainMinutes)}, aloud",
            true => "Your decision worked",
            false => "Your decision didn't work",
        };
        return new TopicStep(StepKind.Explain, ExplainUrls.Get(outline.Slug), note, IsDone: worked is not null)
        {
            IsFailed = worked == false,
        };
    }

    private string? FindNewQuestionUrl() =>
        outline.Questions.Where(question => outline.Situations.All(script => script.Id != question.Id))
            .FirstOrDefault(question => question is not CodeQuestion && !skills.ContainsKey(question.Id))
            is { } next
            ? GetUrl(next, QuestionStatus.New)
            : null;

    private string GetUrl(Question question, QuestionStatus filter) =>
        QuestionUrls.GetInList(question, QuestionUrls.GetList(outline.Slug, filter), number: 1, now);
}
