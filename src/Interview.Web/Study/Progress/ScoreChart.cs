using System.Globalization;
using Interview.Practice.Scoring;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Scores;

namespace Interview.Web.Study.Progress;

/// <summary>Lays out the bars of a learner's latest days. Positions are in widths of a pale bar.</summary>
internal sealed class ScoreChart
{
    /// <summary>Earlier days are in the list.</summary>
    private const int MaxDays = 30;

    /// <summary>With fewer days, the bars are wide, and the next one is suggested.</summary>
    private const int ManyDays = 5;

    /// <summary>Beyond this span, weekdays repeat, so days get their dates.</summary>
    private const int WeekdaySpan = 7;

    private const double TestWidth = 1.6;
    private const double BarGap = 0.08;
    private const double DayGap = 0.3;
    private const double FewDaysGap = 0.9;

    /// <summary>Keeps a few bars from filling the whole card.</summary>
    private const double MinWidth = 8.5;

    private const double MaxWidthForLabels = 11;

    private readonly ProgressReport _report;
    private readonly bool _hasFewDays;
    private readonly bool _showsWeekdays;
    private double _end;

    private ScoreChart(ProgressReport report, List<ScoreDay> days)
    {
        _report = report;
        _hasFewDays = days.Count < ManyDays;
        _showsWeekdays = report.Day.Date.DayNumber - days[0].Date.DayNumber <= WeekdaySpan;
        foreach (var (index, day) in days.Index())
        {
            var startsMonth = index == 0 || days[index - 1].Date.Month != day.Date.Month;
            AddDay([.. day.Bars.Select(bar => CreateBar(day.Date, bar))], FormatDay(day.Date, startsMonth));
        }

        if (_hasFewDays && !report.Scores.Rows.Any(row => row.Kind == ScoreKind.Exam))
        {
            AddDay([SuggestNext()], ("Next", null));
        }
    }

    public List<ChartBar> Bars { get; } = [];

    public List<(double Center, string Name, string? Month)> Days { get; } = [];

    public double Width => Math.Max(MinWidth, _end + Gap);

    /// <summary>Whether a phone has no room for all labels.</summary>
    public bool IsDense => Width > MaxWidthForLabels;

    public (Score Before, Score After)? Rise => _report.Scores.Trend.Rise;

    private double Gap => _hasFewDays ? FewDaysGap : DayGap;

    /// <summary>Returns null without a bar.</summary>
    public static ScoreChart? Create(ProgressReport report)
    {
        var days = report.Scores.Days.Where(day => day.Bars.Any()).Take(MaxDays).Reverse().ToList();
        return days.Count == 0 ? null : new ScoreChart(report, days);
    }

    /// <summary>Formats a position as a percentage of the chart's width, with the bars centered in it.</summary>
    public string FormatX(double position) => FormatWidth(position + ((Width - _end - Gap) / 2));

    public string FormatWidth(double width) => (100 * width / Width).ToString(@"0.##\%", CultureInfo.InvariantCulture);

    private static string GetName(ScoreRow test) => test switch
    {
        { IsUnfinished: true } => "Partial",
        { IsRetake: true } => "Retake",
        _ => $"{test.Kind}",
    };

    private void AddDay(List<ChartBar> bars, (string Name, string? Month) label)
    {
        var start = _end + Gap;
        var left = start;
        foreach (var bar in bars)
        {
            var width = _hasFewDays || bar.Name is not null ? TestWidth : 1;
            Bars.Add(bar with { Left = left, Width = width });
            _end = left + width;
            left = _end + BarGap;
        }

        Days.Add(((start + _end) / 2, label.Name, label.Month));
    }

    private ChartBar CreateBar(DateOnly date, ScoreBar bar)
    {
        var day = _report.Text.FormatDay(date);
        var score = $"{ScoreText.Format(bar.Score)}, {bar.Score.Percent}%";
        if (bar.Test is not { } test)
        {
            return new ChartBar("practice", bar.Score, $"{day}, practice: {score}");
        }

        var name = string.Join(", ", ScoreText.ListRemarks(test).Prepend($"{test.Kind}")).ToLowerInvariant();
        return new ChartBar(test.IsRetake ? "retake" : "test", bar.Score, $"{day}, {name}: {score}")
        {
            Name = GetName(test),
            Url = _report.Text.FindUrl(test),
        };
    }

    private ChartBar SuggestNext()
    {
        var bar = new ChartBar("next", Score: null, Description: null);
        return _report.Latest is null
            ? bar with { Name = "Quiz", Url = MainQuiz.Url }
            : bar with { Name = ExamGenerator.Title, Url = $"/quiz/{ExamGenerator.Slug}" };
    }

    private (string Name, string? Month) FormatDay(DateOnly date, bool startsMonth)
    {
        var culture = CultureInfo.InvariantCulture;
        if (_showsWeekdays)
        {
            return (date == _report.Day.Date ? "Today" : date.ToString("ddd", culture), null);
        }

        return (date.Day.ToString(culture), startsMonth ? date.ToString("MMM", culture) : null);
    }
}

/// <summary>A bar of the chart, or the outline of the one to earn next.</summary>
/// <param name="Style">The bar's CSS class.</param>
/// <param name="Score">Null for the outline, as is <paramref name="Description"/>.</param>
internal sealed record ChartBar(string Style, Score? Score, string? Description)
{
    /// <summary>What a quiz, exam, or mock is called above its bar.</summary>
    public string? Name { get; init; }

    public string? Url { get; init; }

    public double Left { get; init; }

    public double Width { get; init; }

    public double Center => Left + (Width / 2);
}
