using System.Globalization;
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

    /// <summary>Gets the path of the page on which a visit's step is done.</summary>
    public static string GetPath(Visit visit) => visit.Step!.Kind switch
    {
        StepKind.Answer => $"/questions/{visit.Step.Question}",
        StepKind.Explain => ExplainUrls.Get(visit.Subject),
        var kind => TopicUrls.GetStep(visit.Subject, kind),
    };

    /// <summary>Gets the URL of a visit's step. A family of questions has other values every day.</summary>
    /// <param name="start">When the step began. A second try doesn't show the answer from before that.</param>
    public string GetUrl(Visit visit, DateOnly day, DateTimeOffset start)
    {
        var query = QueryString.Empty;
        if (visit.Step is { Kind: StepKind.Answer } step && bank.Find(step.Question)?.Family is not null)
        {
            query = query.Add("variant", day.DayNumber.ToString(CultureInfo.InvariantCulture));
        }

        if (visit.Reason == VisitReason.SecondTry)
        {
            query = query.Add("since", start.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture));
        }

        return GetPath(visit) + query.Value;
    }

    /// <summary>Gets the page to continue on, or null for the topics, and for a mock that has to be started.</summary>
    public string? FindNextUrl(DailyPlan day, DayItem item) => item.Activity switch
    {
        Activity.StillOpen => FindGapUrl(item.Gap!),
        Activity.Lookup => $"/lookup/{item.Subjects[0]}",
        Activity.Code => QuestionUrls.Get(bank.FindExercise(item.Subjects[0])!),
        Activity.ReadDesign => DesignUrls.GetPageUrl(words.GetDesign(item)),
        Activity.GuidedDesign => GetNextStageUrl(words.GetDesign(item), day, item.Minutes < FullDesignMinutes),
        Activity.Exam => $"/quiz/{ExamGenerator.Slug}",
        Activity.DayPage => CheatSheet.Url,
        _ => null,
    };

    /// <summary>Lists the URL prefixes of all of an item's pages.</summary>
    public IEnumerable<string> ListUrlPrefixes(DailyPlan day, DayItem item)
    {
        var prefixes = new List<string>();
        if (item.Activity == Activity.GuidedDesign)
        {
            prefixes.Add(SpokenQuestions.GetUrl(words.GetDesign(item)));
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

    /// <summary>Returns the URL of a design's first stage that the learner hasn't answered aloud.</summary>
    private static string GetNextStageUrl(MockInterview mock, DailyPlan day, bool isShort)
    {
        var skills = day.Learner.Answers.Skills;
        var unanswered = mock.Stages.FirstOrDefault(stage => !skills.ContainsKey(StageIds.GetQuestionId(mock, stage)));
        return SpokenQuestions.GetUrl(mock, unanswered ?? mock.Stages[0], isShort);
    }

    /// <summary>Gets the page of a topic, an interview's question, or a design's stage, or null for a redo.</summary>
    private string? FindGapUrl(StudyGap gap)
    {
        if (gap.Kind == GapKind.Asked)
        {
            return $"/questions/{gap.Subject}";
        }

        if (gap.IsRead)
        {
            return TopicUrls.GetStep(gap.Subject, StepKind.Read);
        }

        if (spoken.FindStage(gap.Subject) is not { } found)
        {
            return null;
        }

        var (mock, stage) = found;
        return SpokenQuestions.GetUrl(mock, stage, isShort: true);
    }
}
