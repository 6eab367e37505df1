using System.Globalization;
using AngleSharp.Dom;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Progress.Agreement;

/// <summary>Compares the figures on each page with the model, and so with those on every other page.</summary>
internal sealed class PageAssertions(HttpClient browser, QuestionBank bank, LearnerModel model)
{
    public async Task CheckAll()
    {
        await CheckQuestionsAndSearch();
        await CheckPractice();
        await CheckProgress();
        await CheckSubject();
        await CheckToday();
        await CheckLatestResult();
    }

    private static string ReadText(IElement? element) => string.Join(
        ' ', (element?.TextContent ?? "").Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static string ReadStanding(IElement row) =>
        row.QuerySelector(".standing")?.GetAttribute("data-standing") ?? "";

    /// <summary>Reads the first number in an element. Pages omit some counts of zero.</summary>
    private static int ReadCount(IParentNode parent, string selector) => ReadText(parent.QuerySelector(selector))
        .Split(' ')
        .Where(word => word is [>= '0' and <= '9', ..])
        .Select(word => int.Parse(word, NumberStyles.AllowThousands, CultureInfo.InvariantCulture))
        .FirstOrDefault();

    private static string FormatScore(ExpectedSession session) =>
        $"{session.Questions.Count(status => status == "correct")} of {session.Questions.Count}";

    private async Task CheckQuestionsAndSearch()
    {
        var page = await browser.Page("/questions");
        (string Status, int Count)[] expected =
        [
            ("solved", model.Correct.Count()),
            ("missed", model.Missed.Count()),
            ("due", model.Due.Count()),
            ("new", bank.Questions.Length - model.Correct.Count() - model.Missed.Count()),
        ];
        foreach (var (status, count) in expected)
        {
            Assert.Equal((status, count), (status, ReadCount(page, $".chip[href$='status={status}']")));
            var search = await browser.Page($"/search?status={status}");
            Assert.Equal((status, count), (status, ReadCount(search, "#results .count")));
        }

        Assert.Equal(model.ReviewCount, ReadCount(page, "header .due"));
    }

    private async Task CheckPractice()
    {
        var page = await browser.Page("/practice");
        Assert.Equal(model.Missed.Count(), ReadCount(page, ".lead a[href$='status=missed']"));
        Assert.Equal(model.ReviewCount, ReadCount(await browser.Page("/practice/due"), ".due"));
    }

    private async Task CheckProgress()
    {
        var page = await browser.Page("/progress?show=topics");
        var standings = page.QuerySelectorAll(".subject li a:has(.standing)").Select(link => KeyValuePair.Create(
            link.GetAttribute("href")!["/guides/".Length..], ReadStanding(link)));

        // While the main quiz is all there is, its parts stand in for the subjects.
        if (page.QuerySelector(".totals") is not null)
        {
            Assert.Equal(
                model.Standings.OrderBy(topic => topic.Key, StringComparer.Ordinal),
                standings.OrderBy(topic => topic.Key, StringComparer.Ordinal));
        }

        Assert.Equal(model.DoneExercises.Count, page.QuerySelectorAll(".score-row[data-kind=Code]").Length);
        var quizzes = model.Sessions.Where(
            session => !session.Url.StartsWith("/quiz/practice/", StringComparison.Ordinal));
        foreach (var session in quizzes.Where(session => session.Questions.Exists(status => status != "unanswered")))
        {
            var row = page.QuerySelector($".score-row[href='{session.Url}/result']");
            Assert.Equal(FormatScore(session), ReadText(row?.QuerySelector(".figure")));
        }
    }

    private async Task CheckSubject()
    {
        var subject = bank.FindTopic(GetTopic(model.Missed.LastOrDefault(bank.Questions[0].Id)))!.Subject;
        var page = await browser.Page($"/guides/{subject.Slug}");
        foreach (var topic in bank.Topics.Where(topic => topic.Subject == subject).Select(topic => topic.Slug))
        {
            var row = page.QuerySelector($".topic-row:has([href='/guides/{topic}'])")!;
            Assert.Equal(model.HasRead(topic), row.QuerySelector(".step-marks i")!.HasAttribute("data-on"));
            Assert.Equal(model.Standings.GetValueOrDefault(topic, "New"), ReadStanding(row));
        }
    }

    private async Task CheckToday()
    {
        var page = await browser.Page("/");
        var items = model.MorningList.Items;
        if (items.All(model.IsDone))
        {
            Assert.NotNull(page.QuerySelector(".day-end"));
            return;
        }

        var rows = page.QuerySelectorAll(".day li");
        Assert.Equal(items.Length, rows.Length);
        foreach (var (item, row) in items.Zip(rows))
        {
            Assert.Equal((item.Key, model.IsDone(item)), (item.Key, row.GetAttribute("data-state") == "done"));
            if (item.Activity == Activity.Reviews)
            {
                var left = model.ReviewCount;
                Assert.Equal(left, ReadCount(row, left < item.Subjects.Length ? "p" : ".mark + *"));
            }
        }
    }

    private async Task CheckLatestResult()
    {
        if (model.Sessions is not [.., var session])
        {
            return;
        }

        var page = await browser.Page($"{session.Url}/result");
        Assert.Equal(FormatScore(session), ReadText(page.QuerySelector("h1")));
        var marks = page.QuerySelectorAll(".score-marks i").Select(mark => mark.GetAttribute("data-state"));
        Assert.Equal(session.Questions.Order(StringComparer.Ordinal), marks.Order(StringComparer.Ordinal));
    }

    private string GetTopic(string question) => bank.Find(question)!.Topic;
}
