using System.Globalization;
using AngleSharp.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Today;

internal sealed partial class PlanTally
{
    /// <summary>The rows of mocks and code.</summary>
    private readonly List<(DateOnly Day, string Kind, int Correct, int Total)> _otherRows = [];

    private int? _tomorrowMinutes;

    private List<(DateOnly Day, string Kind, int Correct, int Total)> Rows =>
    [
        .. answers.Answers.GroupBy(answer => (answer.Day, answer.Kind))
            .Select(row => (row.Key.Day, row.Key.Kind, row.Count(answer => answer.IsRight), row.Count())),
        .. _otherRows,
    ];

    public void AddRow(string kind, int total = 0) => _otherRows.Add((_day, kind, 0, total));

    public void CheckDayEnd(IParentNode page)
    {
        var rows = Rows.FindAll(row => row.Day == _day);
        var lead = new[] { "Exam", "Mock", "Quiz", "Questions" }
            .SelectMany(kind => rows.Where(row => row.Kind == kind)).Take(1).ToList();
        Assert.Equal(_number == 10 ? "Your interview is tomorrow" : $"Day {_number} is done", page.Read("h1"));
        Assert.Equal(_number, page.QuerySelectorAll(".plan-dots [data-done]").Length);
        Assert.Equal(lead.Select(Format), page.QuerySelectorAll(".day-end .score").Select(Read));
        Assert.Equal(
            rows.Except(lead).Select(Format).Order(StringComparer.Ordinal),
            page.QuerySelectorAll(".day-end .card .figure").Select(Read).Order(StringComparer.Ordinal));
        var newlySolid = bank.Topics.Count(topic =>
            answers.GetStanding(topic.Slug) == "Solid" && _morning.GetValueOrDefault(topic.Slug) != "Solid");
        Assert.Equal(newlySolid, ReadNumber(page, ".day-end h2:contains('became solid')"));
        _tomorrowMinutes = ReadNumber(page, ".tomorrow");
        CheckRise(page, ".day-end .verdict-line:contains('up from')");
    }

    public void CheckProgress(IParentNode page)
    {
        Assert.StartsWith(
            $"Your {planTopics.Count} topics · {11 - _number} day", page.Read("#headline"), StringComparison.Ordinal);
        Assert.Equal($"{Count("Solid")} solid, {Count("Started")} started", page.Read(".standings"));
        Assert.Equal(ListCounts(), page.QuerySelectorAll("#topics h2").Select(Read));
        Assert.Equal(
            planTopics.Select(topic => $"/guides/{topic} {answers.GetStanding(topic)}").Order(StringComparer.Ordinal),
            page.QuerySelectorAll("#topics a")
                .Select(link => $"{link.GetAttribute("href")} {link.Closest("section")!.GetAttribute("data-standing")}")
                .Order(StringComparer.Ordinal));
        CheckSubjects(page);
        CheckScores(page);
        CheckRise(page, ".score-chart figcaption span");
    }

    private static string Read(IElement element) =>
        string.Join(' ', element.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static string Format((DateOnly Day, string Kind, int Correct, int Total) row) =>
        row.Total == 0 ? "Solved" : $"{row.Correct} of {row.Total}{(row.Kind == "Explain" ? " worked" : "")}";

    private static string Sum(IEnumerable<AnswerTally.Entry> entries) =>
        $"{entries.Count(answer => answer.IsRight)} of {entries.Count()}";

    private static string Join(IEnumerable<string> items) => string.Join("; ", items.Order(StringComparer.Ordinal));

    private void CheckSubjects(IParentNode page)
    {
        Assert.Equal(
            Join(answers.Answers.GroupBy(answer => bank.FindTopic(answer.Topic)!.Subject.Title, StringComparer.Ordinal)
                .Select(subject => $"{subject.Key} {Sum(subject)} correct")),
            Join(page.QuerySelectorAll("#subjects summary").Select(row => $"{row.Read("b")} {row.Read(".figure")}")));
        foreach (var row in page.QuerySelectorAll("#subjects li"))
        {
            var topic = row.QuerySelector("a")!.GetAttribute("href")!["/guides/".Length..];
            Assert.Equal($"{topic} {answers.GetStanding(topic)}", $"{topic} {row.Read(".standing")}");
            Assert.Equal(
                answers.Answers.Where(answer => answer.Topic == topic).Select(answer => answer.IsRight),
                row.QuerySelectorAll(".marks i").Select(mark => !mark.HasAttribute("data-missed")));
        }
    }

    private void CheckScores(IParentNode page)
    {
        var rows = Rows;
        Assert.Equal(
            rows.GroupBy(row => row.Day).OrderByDescending(day => day.Key)
                .Select(day => Join(day.Select(row => $"{row.Kind} {Format(row)}"))),
            page.QuerySelectorAll(".score-days > li").Select(day => Join(
                day.QuerySelectorAll(".score-row:not(.takes *)")
                    .Select(row => $"{row.GetAttribute("data-kind")} {row.Read(".figure")}"))));
        Assert.Equal(
            Join(rows.Where(row => row is { Total: > 0, Kind: not "Explain" }).Select(Format)),
            Join(page.QuerySelectorAll(".score-chart li").Select(bar => bar.TextContent.Split(": ")[1].Split(',')[0])));
        var solved = rows.Count(row => row.Kind == "Code");
        Assert.Equal(
            [
                $"{rows.Count(row => row.Kind is "Quiz" or "Exam" or "Mock")} finished",
                Sum(answers.Answers.FindAll(answer => answer.Kind == "Questions")),
                Sum(answers.Answers.FindAll(answer => answer.Kind == "Explain")),
                "None yet",
                solved == 0 ? "None yet" : $"{solved} solved",
            ],
            page.QuerySelectorAll(".totals > *").Select(total => total.Read("span")));
    }

    /// <summary>A page that reports a rise compares the first 40 new questions with the last 40.</summary>
    private void CheckRise(IParentNode page, string selector)
    {
        if (page.QuerySelector(selector) is null)
        {
            return;
        }

        var results = answers.Answers.Where(answer => answer.Kind != "Explain")
            .DistinctBy(answer => answer.Id, StringComparer.Ordinal)
            .Where(answer => !answer.IsInTest).Select(answer => answer.IsRight ? 100 : 0).ToList();
        var shown = page.Read(selector).Split(' ').Where(word => word.Contains('%', StringComparison.Ordinal))
            .Select(word => int.Parse(word.TrimEnd('.', '%'), CultureInfo.InvariantCulture))
            .ToList();
        Assert.Equal(results.TakeLast(40).Average(), shown[0], tolerance: 0.5);
        Assert.Equal(results.Take(40).Average(), shown[1], tolerance: 0.5);
    }
}
