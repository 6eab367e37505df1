using Interview.Data.Learning;
using Interview.Data.Mocks;
using Interview.Practice.Coaching;
using Interview.Web.Library.Answering;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Today;

/// <summary>Shows a missed answer on the quiz's review screen: in a topic's review, or at the day's end.</summary>
public sealed partial class MistakePage(AnswerLog log, ShortInterviews interviews)
{
    private QuestionCardState? _card;
    private Lesson? _lesson;
    private int _position;
    private int _count;
    private string? _heading;
    private string? _nextText;
    private string? _nextUrl;

    /// <summary>The one-based position among today's mistakes. It's null in a topic's review.</summary>
    [Parameter] public int? Number { get; set; }
    [Parameter] public string? Module { get; set; }
    [Parameter] public string? Name { get; set; }
    [Inject] private VisitorDay VisitorDay { get; set; } = null!;

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (await VisitorDay.Day is not { } day)
        {
            return;
        }

        var selected = Number is { } number ? await SelectTodaysMistake(day, number) : SelectLesson(day);
        if (selected is not { } mistake)
        {
            return;
        }

        if (await log.FindResponse(day.User, mistake.Question, mistake.At, mistake.IsInExam) is { } found)
        {
            var item = QuestionCardState.CreateItem(found.Question);
            var wasAnswered = found.Response.Length > 0;
            _card = QuestionCardState.ForReview(wasAnswered ? item.WithTry(found.Response, mistake.At) : item);
            var action = wasAnswered ? "chose this" : "asked for the answer";
            _heading = $"{FormatDay(mistake.Day, day.Date)} you {action}";
        }
    }

    private static string GetUrl(int number) => $"{DayItemUrls.MistakesUrl}/{number}";

    private static string FormatDay(DateOnly day, DateOnly today) => (today.DayNumber - day.DayNumber) switch
    {
        <= 0 => "Today",
        1 => "Yesterday",
        var days => $"{days} days ago,",
    };

    private DayAnswer? SelectLesson(DailyPlan day)
    {
        var lessons = day.List[Activity.Reviews]?.Lessons.Where(lesson => !lesson.IsQuestionOnly).ToList() ?? [];
        _lesson = lessons.Find(lesson => lesson.Subject == $"{Module}/{Name}");
        if (_lesson is null)
        {
            return null;
        }

        _position = lessons.IndexOf(_lesson) + 1;
        _count = lessons.Count + day.List[Activity.Reviews]!.SessionQuestions.Length;
        _nextText = _lesson switch
        {
            { NeedsReading: true } => "Read the guide",
            { NeedsAnswer: false } => "Next",
            _ when day.Coached.Progress.SeenOn.ContainsKey(_lesson.Question!) => "Try another",
            _ => "Try a new one",
        };
        return _lesson.Mistake;
    }

    private async Task<DayAnswer?> SelectTodaysMistake(DailyPlan day, int number)
    {
        var result = new DayResult(day, await interviews.ListForUser(day.User));
        var questions = result.MissedQuestions;
        if (number < 1 || number > questions.Count)
        {
            return null;
        }

        _position = number;
        _count = result.Score!.Missed;
        (_nextText, _nextUrl) = result.MissedDrillUrl switch
        {
            _ when number < questions.Count => ("Next", GetUrl(number + 1)),
            { } url => ("Next: your interview", url),
            _ => ("Done", "/"),
        };
        return questions[number - 1];
    }
}
