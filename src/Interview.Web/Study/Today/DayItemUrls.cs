using Interview.Mocks.Rounds;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Mocks;
using Interview.Web.Library.Designs;
using Interview.Web.Library.Questions;
using Interview.Web.Library.Speaking;
using Interview.Web.Library.Topics;
using Interview.Web.Study.InterviewDay;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Study.Today;

/// <summary>The URLs of the pages where a list's items are done.</summary>
internal sealed class DayItemUrls(QuestionBank bank, SpokenQuestions spoken, DayText words)
{
    /// <summary>A guided design with fewer minutes gets shorter timers.</summary>
    private const int FullDesignMinutes = 45;

    /// <summary>Gets the page to continue on, or null if it's a session that has to be started.</summary>
    public string? FindNextUrl(DailyPlan day, DayItem item) => item.Activity switch
    {
        Activity.StillOpen when item.Gap!.Kind == GapKind.Asked => $"/questions/{item.Gap.Subject}",
        Activity.StillOpen when spoken.FindStage(item.Gap.Subject) is var (mock, stage) =>
            SpokenQuestions.GetUrl(mock, stage, isShort: true),
        Activity.StillOpen or Activity.CatchUp or Activity.Reading =>
            item.ToRead is [var topic, ..] ? FindGuideUrl(topic) : null,
        Activity.Run => $"/scenarios/{item.Subjects[0]}",
        Activity.Code => QuestionUrls.Get(bank.FindExercise(item.Subjects[0])!),
        Activity.Speaking => GetSpeakingUrl(item.Subjects[0], day),
        Activity.ReadDesign => DesignUrls.GetPageUrl(words.GetDesign(item)),
        Activity.GuidedDesign => GetNextStageUrl(words.GetDesign(item), day, item.Minutes < FullDesignMinutes),
        Activity.Exam => $"/quiz/{ExamGenerator.Slug}",
        Activity.DayPage => CheatSheet.Url,
        _ => null,
    };

    /// <summary>Lists the URL prefixes of all of an item's pages.</summary>
    public IEnumerable<string> ListUrlPrefixes(DailyPlan day, DayItem item)
    {
        var pages = item.Activity switch
        {
            Activity.GuidedDesign => [SpokenQuestions.GetUrl(words.GetDesign(item))],
            Activity.Reading or Activity.CatchUp => item.Subjects.Select(FindGuideUrl),
            Activity.StillOpen when item.Gap!.IsRead => [FindGuideUrl(item.Gap.Subject)],
            _ => [FindNextUrl(day, item)?.Split('?')[0]],
        };
        return pages.Append(day.Log.FindSessionUrl(day.Date, item)).OfType<string>();
    }

    /// <summary>Gets the URL of a topic's guide, or null if it has none.</summary>
    public string? FindGuideUrl(string topic) =>
        bank.FindTopic(topic) is { } found ? ChapterSection.GetUrl(found) : null;

    /// <summary>Returns the URL of a design's first stage that the learner hasn't answered aloud.</summary>
    private static string GetNextStageUrl(MockInterview mock, DailyPlan day, bool isShort)
    {
        var skills = day.Learner.Record.Skills;
        var next = mock.Stages.MinBy(stage => skills.ContainsKey(StageIds.GetQuestionId(mock, stage)))!;
        return SpokenQuestions.GetUrl(mock, next, isShort);
    }

    /// <summary>An open question that's new as of today, or else the page with the topic's easiest one.</summary>
    private string GetSpeakingUrl(string topic, DailyPlan day) => spoken.ListOpenQuestions(topic)
        .Where(question => !question.IsBackground && question.Level <= day.Goal.Level + 1)
        .FirstOrDefault(question =>
            !(day.Learner.Answers.Questions.GetValueOrDefault(question.Id)?.FirstReviewedOn < day.Date)) is { } open
            ? $"/questions/{open.Id}"
            : SpokenQuestions.GetUrl(bank.FindTopic(topic)!);
}
