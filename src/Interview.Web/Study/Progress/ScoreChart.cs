using System.Globalization;
using Interview.Data.Sessions;
using Interview.Web.Study.History;
using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Progress;

/// <summary>The latest sittings and the forecast, side by side on one scale.</summary>
/// <param name="Goal">The exam's goal, or null if there's neither an exam nor a forecast. A quiz has its own.</param>
internal sealed record ScoreChart(IReadOnlyList<ScoreColumn> Columns, int? Goal)
{
    /// <summary>More columns don't fit on a phone.</summary>
    private const int MaxColumns = 5;

    /// <summary>The room above and below the scores, for their labels.</summary>
    private const int Margin = 3;

    public string Description
    {
        get
        {
            var columns = string.Join(' ', Columns.Select(column => column.Description));
            return Goal is null ? columns : $"{columns} Exam goal: {Goal}.";
        }
    }

    private IEnumerable<int> Scores =>
        Columns.SelectMany(column => new[] { column.From, column.To }).Append(Goal ?? Columns[0].From);

    /// <summary>Returns null if there's only one score to show.</summary>
    /// <param name="sittings">The complete sittings of the main quiz and of exams, oldest first.</param>
    public static ScoreChart? Create(IReadOnlyList<HistoryEntry> sittings, DailyPlan day)
    {
        var columns = sittings.Select((sitting, index) => CreateColumn(sitting, sittings.Take(index), day)).ToList();
        if (day.Coached.ExamRange is { } range)
        {
            columns.Add(new ScoreColumn("Forecast", "Today", range.From, range.To, Sitting: null));
        }

        if (columns.Count < 2)
        {
            return null;
        }

        var shown = columns.TakeLast(MaxColumns).ToList();
        var hasExamOrForecast = shown.Exists(column => column.Sitting is not { Quiz: MainQuiz.Slug });
        return new ScoreChart(shown, hasExamOrForecast ? ExamGenerator.GetTargetScore(day.Level) : null);
    }

    /// <summary>Lists the pairs of columns that a line joins: exams that follow each other on one round.</summary>
    /// <remarks>A quiz and an exam ask different things, and a retake asks what the learner has seen.</remarks>
    public IEnumerable<(int From, int To)> ListLines()
    {
        var exams = Enumerable.Range(0, Columns.Count)
            .Where(index => Columns[index].Sitting is { Quiz: ExamGenerator.Slug })
            .ToList();
        return exams.Zip(exams.Skip(1))
            .Where(pair => CompleteRuns.AreComparable(Columns[pair.First].Sitting!, Columns[pair.Second].Sitting!));
    }

    /// <summary>Gets the center of a column, in percent from the left.</summary>
    public string FormatX(int column) => Format(100 * (column + 0.5) / Columns.Count);

    /// <summary>Gets the position of a score, in percent from the top.</summary>
    public string FormatY(int score)
    {
        var top = Scores.Max() + Margin;
        var bottom = Scores.Min() - Margin;
        return Format(100.0 * (top - score) / (top - bottom));
    }

    private static string Format(double percent) => percent.ToString("0.#", CultureInfo.InvariantCulture);

    private static ScoreColumn CreateColumn(HistoryEntry sitting, IEnumerable<HistoryEntry> earlier, DailyPlan day)
    {
        var date = ProgressText.FormatDay(day.Learner.Answers.GetDay(sitting.FinishedAt!.Value), day.Date);
        var column = new ScoreColumn(ExamGenerator.Title, date, sitting.Score!.Value, sitting.Score.Value, sitting);
        if (sitting.Quiz == ExamGenerator.Slug)
        {
            return column;
        }

        var isRetake = earlier.Any(other => other.Quiz == sitting.Quiz);
        return column with { Label = isRetake ? "Quiz again" : "Quiz", IsRetake = isRetake };
    }
}

/// <summary>A sitting's score, or the forecast's range.</summary>
/// <param name="Sitting">Null for the forecast.</param>
internal sealed record ScoreColumn(string Label, string Date, int From, int To, HistoryEntry? Sitting)
{
    public bool IsRetake { get; init; }

    public string Score => From == To ? $"{From}" : $"{From} to {To}";

    public string Description =>
        IsRetake ? $"{Label}, {Date}: {Score}, on questions seen before." : $"{Label}, {Date}: {Score}.";
}
