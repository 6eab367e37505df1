using Interview.Data.Learning;
using Interview.Practice.Coaching;
using Interview.Web.Library.Answering;
using Interview.Web.Study.Scores;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Today;

/// <summary>Shows a missed answer on the quiz's review screen: in a topic's review, or from Progress.</summary>
public sealed partial class MistakePage(AnswerLog log)
{
    private QuestionCardState? _card;
    private string? _heading;

    /// <summary>Whether the day's frame is around it. That's gone once the learner has ended the day.</summary>
    private bool _isInDay;

    [Parameter] public string? SubjectSlug { get; set; }
    [Parameter] public string? Name { get; set; }
    /// <summary>The date of the answer, if it was opened on Progress.</summary>
    [SupplyParameterFromQuery] private string? Day { get; set; }

    [Inject] private VisitorDay VisitorDay { get; set; } = null!;

    [Inject] private ScoreReader Reader { get; set; } = null!;

    private string CloseUrl => Day is null ? "/" : "/progress#scores";

    private string QuestionId => $"{SubjectSlug}/{Name}";

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (await VisitorDay.Day is not { } day)
        {
            return;
        }

        _isInDay = Day is null && await VisitorDay.FindStep($"{DayItemUrls.MistakesUrl}/{QuestionId}") is not null;
        if (await FindMistake(day) is not { } mistake)
        {
            return;
        }

        if (await log.FindResponse(day.User, mistake.Question, mistake.At, mistake.IsInExam) is { } found)
        {
            var item = QuestionCardState.CreateItem(found.Question);
            var wasAnswered = found.Response.Length > 0;
            var card = QuestionCardState.ForReview(wasAnswered ? item.WithTry(found.Response, mistake.At) : item);
            _card = card with { Learner = day.User };
            var action = wasAnswered ? "chose this" : "asked for the answer";
            _heading = $"{FormatDay(mistake.Day, day.Date)} you {action}";
        }
    }

    private static string FormatDay(DateOnly day, DateOnly today) => (today.DayNumber - day.DayNumber) switch
    {
        <= 0 => "Today",
        1 => "Yesterday",
        var days => $"{days} days ago,",
    };

    private async Task<DayAnswer?> FindMistake(DailyPlan day)
    {
        if (PlanLog.ParseDate(Day) is not { } date)
        {
            var lessons = day.List[Activity.Reviews]?.Lessons ?? [];
            return lessons.FirstOrDefault(lesson => lesson.Mistake?.Question == QuestionId)?.Mistake;
        }

        var rows = (await Reader.Load(day)).GetDay(date).Rows.Where(row => row.IsPractice);
        var miss = (await Reader.LoadTries(day, [.. rows])).SelectMany(row => row.Tries)
            .FirstOrDefault(answer => answer.Question == QuestionId && !answer.IsCorrect);
        return miss is null
            ? null
            : new DayAnswer(date, QuestionId, IsRight: false) { At = miss.At, IsInExam = miss.IsTimed };
    }
}
