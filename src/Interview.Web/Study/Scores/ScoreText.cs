using Interview.Data.Questions;
using Interview.Playback.Drawing;
using Interview.Playback.Formatting;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Web.Interviews.Report;
using Interview.Web.Interviews.Room;
using Interview.Web.Library.Questions;
using Interview.Web.Shared.Controls;
using Interview.Web.Study.Explain;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Scores;

/// <summary>The words and links for a learner's scores.</summary>
internal sealed class ScoreText(QuestionBank bank, DailyPlan day)
{
    private const string MissingTitle = "A question that isn't in the bank";

    public static string Format(Score score) =>
        $"{Numbers.FormatCount(score.Correct)} of {Numbers.FormatCount(score.Total)}";

    /// <summary>Formats a row's score, or what it has instead of one.</summary>
    public static string FormatResult(ScoreRow row)
    {
        if (row.Score.Total > 0)
        {
            return Format(row.Score);
        }

        return row.Note ?? (row.Kind == ScoreKind.Explain ? "Not scored" : "Solved");
    }

    /// <summary>Says what a past result lost, such as <c>8 wrong, 3 blank</c>. It's empty if that's nothing.</summary>
    public static string FormatLost(int wrong, int blank) => (wrong, blank) switch
    {
        (0, 0) => "",
        (_, 0) => $"{wrong} wrong",
        (0, _) => $"{blank} blank",
        _ => $"{wrong} wrong, {blank} blank",
    };

    public static string GetLabel(ScoreKind kind) => kind switch
    {
        ScoreKind.Challenge => "Scenario",
        ScoreKind.Code => "Exercise",
        ScoreKind.Explain => "Decisions",
        _ => $"{kind}",
    };

    public static string GetIcon(ScoreKind kind) => kind switch
    {
        ScoreKind.Exam or ScoreKind.Quiz => "flag",
        ScoreKind.Mock => "clock",
        ScoreKind.Explain => "talk",
        ScoreKind.Questions => "list",
        ScoreKind.Challenge => "play",
        _ => "code",
    };

    /// <summary>Lists what has to be said beside a row's score, such as that it's a retake.</summary>
    public static IEnumerable<string> ListRemarks(ScoreRow row)
    {
        if (row is { Kind: ScoreKind.Quiz, Sitting.IsTimed: true })
        {
            yield return "Timed";
        }

        if (row is { Note: { } note, Score.Total: > 0 })
        {
            yield return note;
        }

        if (row.IsRetake)
        {
            yield return row.Kind == ScoreKind.Explain ? "Repeat" : "Retake";
        }

        if (row.IsUnfinished)
        {
            yield return "Unfinished";
        }
    }

    public static string GetInterviewUrl(InterviewDrill drill) =>
        ExplainUrls.GetShortMockUrl(drill.Topic, drill.Number);

    /// <summary>Formats a study day as "Today", "Yesterday", or its date.</summary>
    public string FormatDay(DateOnly date)
    {
        if (date == day.Date)
        {
            return "Today";
        }

        if (date == day.Date.AddDays(-1))
        {
            return "Yesterday";
        }

        return date.Year == day.Date.Year ? TimeText.FormatShortDate(date) : TimeText.FormatDate(date);
    }

    /// <summary>Gets the title that follows a row's kind. A day's questions have none.</summary>
    public string GetTitle(ScoreRow row)
    {
        if (row.Kind == ScoreKind.Code)
        {
            return FindQuestion(row.Id)?.Title ?? MissingTitle;
        }

        var prefix = $"{ExamGenerator.Title}: ";
        if (row.Kind == ScoreKind.Exam && row.Title.StartsWith(prefix, StringComparison.Ordinal))
        {
            var subject = row.Title[prefix.Length..];
            return Prose.Capitalize(subject);
        }

        return row.Title;
    }

    public string GetTitle(LearnerAnswer answer) =>
        answer.Interview?.Title ?? FindQuestion(answer.Question)?.Title ?? MissingTitle;

    /// <summary>Gets the page with a row's result, or with its next question while it runs.</summary>
    public string? FindUrl(ScoreRow row) => row switch
    {
        { Sitting: { EndedAt: null } running } => $"/quiz/{running.Quiz}/{running.Id}",
        { Sitting: { } ended } => SessionLinks.GetResultUrl(ended.Quiz, ended.Id),
        { Kind: ScoreKind.Mock, IsUnfinished: true } => RoomEndpoints.GetUrl(Guid.Parse(row.Id)),
        { Kind: ScoreKind.Mock } => MockReportPage.GetUrl(Guid.Parse(row.Id)),
        { Kind: ScoreKind.Explain, Id: not "" } => row.Id,
        { Kind: ScoreKind.Challenge } => $"/scenarios/{row.Id.Split('/')[1]}",
        { Kind: ScoreKind.Code } => FindQuestionUrl(row.Id),
        _ => null,
    };

    /// <summary>Gets the page of a first try's question or interview, or null if it no longer has one.</summary>
    public string? FindUrl(LearnerAnswer answer) =>
        answer.Interview is { } drill ? GetInterviewUrl(drill) : FindQuestionUrl(answer.Question);

    private string? FindQuestionUrl(string id) => FindQuestion(id) is { } question ? QuestionUrls.Get(question) : null;

    private Question? FindQuestion(string id) =>
        OwnQuestions.IsOwn(id) ? day.Own.FirstOrDefault(own => own.Id == id) : bank.Find(id);
}
