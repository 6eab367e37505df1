using System.Globalization;
using AngleSharp.Dom;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Progress;

/// <summary>A test's own count of a learner's first tries, by the manual's rules and without the app's.</summary>
internal sealed class ScoreTally
{
    private readonly List<Entry> _answers = [];

    /// <summary>The number of quizzes that were left open.</summary>
    public int Unfinished { get; set; }

    private List<(DateOnly Day, string Kind, int Correct, int Total)> Rows
    {
        get
        {
            var counted = _answers.Where(answer => answer.Sitting is not null || !_answers.Exists(earlier =>
                earlier.Question == answer.Question && earlier.At < answer.At && earlier.Day >= answer.Day));
            var rows = counted.OrderBy(answer => answer.At)
                .GroupBy(answer => (answer.Kind, answer.Sitting, Day: answer.Sitting is null ? answer.Day : default))
                .Select(row => (row.Last().Day, row.Key.Kind, row.Count(answer => answer.IsCorrect), row.Count()));
            return [.. rows];
        }
    }

    /// <summary>Records an answer. Later tries at the same item aren't answers.</summary>
    /// <param name="sitting">The kind and ID of its quiz or exam, if any.</param>
    public void Add(
        Question question, bool isCorrect, DateTimeOffset at, DateOnly day, (string Kind, Guid Id)? sitting = null)
    {
        if (question is not OpenQuestion)
        {
            _answers.Add(new Entry(question.Id, sitting?.Kind ?? "Questions", sitting?.Id, at, day, isCorrect));
        }
    }

    /// <summary>Compares the rows, their tries, the totals, and the chart of a list that fits on one page.</summary>
    public void AssertMatches(IParentNode progress)
    {
        var rows = Rows;
        var days = rows.GroupBy(row => row.Day).OrderByDescending(day => day.Key).ToList();
        Assert.Equal(
            days.Select(day => Join(day.Select(row => $"{row.Kind} {Format(row.Correct, row.Total)}"))),
            progress.QuerySelectorAll(".score-days > li").Select(day => Join(
                day.QuerySelectorAll(".score-row:not([data-kind=Explain])")
                    .Select(row => $"{row.GetAttribute("data-kind")} {row.Read(".figure")}"))));
        foreach (var opened in progress.QuerySelectorAll(".score-days details:has(.tries)"))
        {
            var tries = opened.QuerySelectorAll(".tries a");
            var correct = tries.Count(link => !link.HasAttribute("data-missed"));
            Assert.Equal(opened.Read(".figure"), Format(correct, tries.Length));
        }

        AssertTotals(progress, rows);
        var bars = days.SelectMany(day => day.Where(row => row.Total > 0)
            .GroupBy(row => row.Kind == "Questions" ? Guid.Empty : Guid.NewGuid())
            .Select(bar => Format(bar.Sum(row => row.Correct), bar.Sum(row => row.Total)))).ToList();
        var drawn = progress.QuerySelectorAll(".score-chart li").Select(bar => bar.TextContent.Split(": ")[1]);
        Assert.Equal(Join(bars), Join(drawn.Select(bar => bar.Split(',')[0])));
    }

    private void AssertTotals(IParentNode progress, List<(DateOnly, string Kind, int Correct, int Total)> rows)
    {
        if (progress.QuerySelector(".totals") is null)
        {
            Assert.All(rows, row => Assert.Equal("Quiz", row.Kind));
            return;
        }

        var tests = Count("finished", Unfinished, "Quiz", "Exam", "Mock");
        string[] expected = [tests, Sum("Questions"), "None yet", "None yet", "None yet"];
        Assert.Equal(expected, progress.QuerySelectorAll(".totals > *").Select(total => total.Read("span")));

        string Count(string verb, int leftOut, params string[] kinds)
        {
            var count = rows.Count(row => kinds.Contains(row.Kind, StringComparer.Ordinal));
            return count == 0 ? "None yet" : $"{count - leftOut} {verb}";
        }

        string Sum(string kind)
        {
            var own = rows.FindAll(row => row.Kind == kind);
            return own.Count == 0 ? "None yet" : Format(own.Sum(row => row.Correct), own.Sum(row => row.Total));
        }
    }

    private static string Format(int correct, int total) =>
        total == 0 ? "Solved" : string.Create(CultureInfo.InvariantCulture, $"{correct} of {total}");

    private static string Join(IEnumerable<string> items) => string.Join("; ", items.Order(StringComparer.Ordinal));

    private sealed record Entry(
        string Question, string Kind, Guid? Sitting, DateTimeOffset At, DateOnly Day, bool IsCorrect);
}
