using Interview.Data.Learning;
using Interview.Practice.Coaching;
using Interview.Web.Library.Answering;
using Interview.Web.Study.Scores;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Today;

/// <summary>Shows a missed answer from Progress, on the quiz's review screen.</summary>
public sealed partial class MistakePage(AnswerLog log)
{
    private const string CloseUrl = "/progress#scores";

    private QuestionCardState? _card;
    private string? _heading;

    [Parameter] public string? SubjectSlug { get; set; }
    [Parameter] public string? Name { get; set; }
    /// <summary>The date of the answer. By default, today.</summary>
    [SupplyParameterFromQuery] private string? Day { get; set; }

    [Inject] private VisitorDay VisitorDay { get; set; } = null!;

    [Inject] private ScoreReader Reader { get; set; } = null!;

    private string QuestionId => $"{SubjectSlug}/{Name}";

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (await VisitorDay.Day is not { } day)
        {
            return;
        }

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
        var date = PlanLog.ParseDate(Day) ?? day.Date;
        var rows = (await Reader.Load(day)).GetDay(date).Rows.Where(row => row.IsPractice);
        var miss = (await Reader.LoadTries(day, [.. rows])).SelectMany(row => row.Tries)
            .FirstOrDefault(answer => answer.Question == QuestionId && !answer.IsCorrect);
        return miss is null
            ? null
            : new DayAnswer(date, QuestionId, IsRight: false) { At = miss.At, IsInExam = miss.IsTimed };
    }
}
