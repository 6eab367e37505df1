using Interview.Data.Learning;
using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Library.Answering;
using Interview.Web.Study.Scores;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Today;

/// <summary>Shows a missed answer on the quiz's review screen: in a topic's review, or among a day's.</summary>
public sealed partial class MistakePage(AnswerLog log, QuestionBank bank)
{
    private QuestionCardState? _card;
    private Lesson? _lesson;
    private int _position;
    private string? _heading;
    private string? _nextText;
    private DayMistakes? _mistakes;

    /// <summary>Whether the day's frame is around it. That's gone once the learner has ended the day.</summary>
    private bool _isInDay;

    /// <summary>Whether this is the last step, which lists the mistakes that other pages explain.</summary>
    private bool _showsGroups;

    /// <summary>The one-based number of the step in the day's review. It's null in a topic's review.</summary>
    [Parameter] public int? Number { get; set; }
    [Parameter] public string? Module { get; set; }
    [Parameter] public string? Name { get; set; }
    /// <summary>The date of the mistakes, if they were opened on Progress.</summary>
    [SupplyParameterFromQuery] private string? Day { get; set; }

    [Inject] private VisitorDay VisitorDay { get; set; } = null!;

    [Inject] private ScoreReader Reader { get; set; } = null!;

    private string CloseUrl => _mistakes?.OriginUrl ?? "/";

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        if (await VisitorDay.Day is not { } day)
        {
            return;
        }

        _isInDay = await VisitorDay.FindStep($"{DayItemUrls.MistakesUrl}/{Module}/{Name}") is not null;
        var selected = Number is { } number ? await SelectMistake(day, number) : SelectLesson(day);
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

    private static string FormatDay(DateOnly day, DateOnly today) => (today.DayNumber - day.DayNumber) switch
    {
        <= 0 => "Today",
        1 => "Yesterday",
        var days => $"{days} days ago,",
    };

    private static string GetNextText(DayMistakes mistakes, int number)
    {
        if (number < mistakes.Answers.Count)
        {
            return "Next";
        }

        var rest = mistakes.Count - number;
        return rest == 0 ? "Done" : $"Next: {Numbers.Pluralize(rest, "more mistake")}";
    }

    private DayAnswer? SelectLesson(DailyPlan day)
    {
        _lesson = day.List[Activity.Reviews]?.Lessons.FirstOrDefault(lesson => lesson.Subject == $"{Module}/{Name}");
        if (_lesson is null)
        {
            return null;
        }

        _nextText = _lesson switch
        {
            { NeedsReading: true } => "Read the guide",
            { NeedsAnswer: false } => "Next",
            _ when day.Coached.Progress.SeenOn.ContainsKey(_lesson.Question!) => "Try another",
            _ => "Try a new one",
        };
        return _lesson.Mistake;
    }

    private async Task<DayAnswer?> SelectMistake(DailyPlan day, int number)
    {
        var date = PlanLog.ParseDate(Day);
        var scores = (await Reader.Load(day)).GetDay(date ?? day.Date);
        if (date is not null)
        {
            // On Progress, a quiz, exam, or mock has a row of its own, which leads to its mistakes.
            scores = scores with { Rows = await Reader.LoadTries(day, [.. scores.Rows.Where(row => row.IsPractice)]) };
        }

        _mistakes = new DayMistakes(scores, new ScoreText(bank, day)) { ReturnsToProgress = date is not null };
        var answers = _mistakes.Answers;
        if (number < 1 || number > answers.Count)
        {
            _showsGroups = number == answers.Count + 1 && _mistakes.Groups.Count > 0;
            return null;
        }

        _nextText = GetNextText(_mistakes, number);
        _position = number;
        var miss = answers[number - 1];
        return new DayAnswer(miss.Day, miss.Question, IsRight: false) { At = miss.At, IsInExam = miss.IsTimed };
    }
}
