using Interview.Practice.Coaching;
using Interview.Practice.Scoring;
using Interview.Questions;
using Interview.Web.Shared.Forms;
using Interview.Web.Study.Scores;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Study.Today;

/// <summary>Loads a finished day's scores, and words its lines.</summary>
public sealed partial class DayCompleteSummary(QuestionBank bank)
{
    private ScoreDay _today = null!;
    private PracticeTrend _trend = null!;

    [CascadingParameter] private DailyPlan Day { get; set; } = null!;

    [Inject] private ScoreReader Reader { get; set; } = null!;
    [Inject] private DayNavigator Navigator { get; set; } = null!;

    /// <summary>The next day within a week that has something to do, if any.</summary>
    private DayList? NextDay => Day.Coached.SimulateNextDays().Take(7).FirstOrDefault(list => !list.Items.IsEmpty);

    private ScoreText Text => field ??= new ScoreText(bank, Day);

    private bool IsLastDay => Day.Interview is not null && !Day.Coached.Countdown.Days.Any(day => day > Day.Date);

    /// <summary>The rows besides the main score. Without a test, the day's questions are that score.</summary>
    private List<ScoreRow> OtherRows => field ??=
    [
        .. _today.ShownRows.Where(row => _today.MainTest is { } test ? row != test : !row.IsPractice),
    ];

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        var scores = await Reader.Load(Day);
        _today = scores.GetDay(Day.Date);
        _trend = scores.Trend;
    }

    private string GetTitle(ScoreRow row)
    {
        var title = row.IsPractice || row.Kind == ScoreKind.Explain ? ScoreText.GetLabel(row.Kind) : Text.GetTitle(row);
        return string.Join(" · ", ScoreText.ListRemarks(row).Prepend(title));
    }

    private string GetHeading()
    {
        if (Day.Interview == Day.Date.AddDays(1))
        {
            return "Your interview is tomorrow";
        }

        if (!Day.List.Items.IsEmpty)
        {
            return $"Day {Day.Coached.Number} is done";
        }

        return Day.Goal.IsOff(Day.Date) ? "You have today off" : "Nothing comes back today";
    }

    private async Task<Result<NextPage>> KeepGoing() => new NextPage(await Navigator.KeepGoing(Day));
}
