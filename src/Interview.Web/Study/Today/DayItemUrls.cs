using Interview.Mocks.Sessions;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Web.Library.Designs;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Speaking;
using Interview.Web.Library.Topics;
using Interview.Web.Study.Explain;
using Interview.Web.Study.InterviewDay;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Study.Today;

/// <summary>The URLs of the pages where a list's items are done.</summary>
internal sealed class DayItemUrls(QuestionBank bank, SpokenQuestions spoken, DayText words)
{
    public const string MistakesUrl = "/today/mistakes";

    /// <summary>A guided design with fewer minutes gets shorter timers.</summary>
    private const int FullDesignMinutes = 45;

    /// <summary>Gets the page to continue on, or null if it's a mock that has to be started.</summary>
    public string? FindNextUrl(DailyPlan day, DayItem item) => item.Activity switch
    {
        Activity.StillOpen => FindGapUrl(item.Gap!) ?? FindNextStepUrl(day, item),
        Activity.Reviews or Activity.Explain or Activity.NewTopics => FindNextStepUrl(day, item),
        Activity.Lookup => $"/lookup/{item.Subjects[0]}",
        Activity.Code => QuestionUrls.Get(bank.FindExercise(item.Subjects[0])!),
        Activity.ReadDesign => DesignUrls.GetPageUrl(words.GetDesign(item)),
        Activity.GuidedDesign => GetNextStageUrl(words.GetDesign(item), day, item.Minutes < FullDesignMinutes),
        Activity.Exam => $"/quiz/{ExamGenerator.Slug}",
        Activity.DayPage => CheatSheet.Url,
        _ => null,
    };

    /// <summary>Lists the steps of an item's lessons.</summary>
    public IEnumerable<DayStep> ListSteps(DailyPlan day, DayItem item) =>
        from lesson in item.Lessons
        from step in lesson.Steps
        select new DayStep(lesson.Subject, step.Kind, GetPath(lesson, step), step.IsDone)
        {
            Query = step.Question is null ? "" : GetVariantQuery(day, step.Question),
        };

    /// <summary>Lists the URL prefixes of all of an item's pages.</summary>
    public IEnumerable<string> ListUrlPrefixes(DailyPlan day, DayItem item)
    {
        var prefixes = new List<string>();
        if (item.Activity == Activity.GuidedDesign)
        {
            prefixes.Add(SpokenQuestions.GetUrl(words.GetDesign(item)));
        }
        else if (!item.Lessons.IsEmpty)
        {
            prefixes.AddRange(ListSteps(day, item).Select(step => step.Path));
        }
        else if (FindNextUrl(day, item) is { } url)
        {
            prefixes.Add(url.Split('?')[0]);
        }

        if (item.Activity == Activity.TimedDesign && day.Log.FindSessionUrl(day.Date, item) is { } sessionUrl)
        {
            prefixes.Add(sessionUrl);
        }

        return prefixes;
    }

    private static string GetPath(Lesson lesson, LessonStep step) => step.Kind switch
    {
        StepKind.Mistake => $"{MistakesUrl}/{lesson.Mistake!.Value.Question}",
        StepKind.Answer => $"/questions/{step.Question}",
        StepKind.Explain => ExplainUrls.Get(lesson.Subject),
        _ => TopicUrls.GetStep(lesson.Subject, step.Kind),
    };

    /// <summary>A family's review has other values than the last time.</summary>
    private string GetVariantQuery(DailyPlan day, string question)
    {
        var skill = day.Learner.Answers.Skills.GetValueOrDefault(question);
        return skill is not null && bank.Find(question)?.Family is not null ? $"?variant={skill.Answers}" : "";
    }

    /// <summary>Returns the URL of a design's first stage that the learner hasn't answered aloud.</summary>
    private static string GetNextStageUrl(MockInterview mock, DailyPlan day, bool isShort)
    {
        var skills = day.Learner.Answers.Skills;
        var unanswered = mock.Stages.FirstOrDefault(stage => !skills.ContainsKey(StageIds.GetQuestionId(mock, stage)));
        return SpokenQuestions.GetUrl(mock, unanswered ?? mock.Stages[0], isShort);
    }

    /// <summary>Gets the page of an interview's question or a design's stage. Returns null for other gaps.</summary>
    private string? FindGapUrl(StudyGap gap)
    {
        if (gap.Kind == GapKind.Asked)
        {
            return $"/questions/{gap.Subject}";
        }

        if (spoken.FindStage(gap.Subject) is not { } found)
        {
            return null;
        }

        var (mock, stage) = found;
        return SpokenQuestions.GetUrl(mock, stage, isShort: true);
    }

    private string? FindNextStepUrl(DailyPlan day, DayItem item) =>
        ListSteps(day, item).FirstOrDefault(step => !step.IsDone)?.Url;
}
