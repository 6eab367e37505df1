using System.Globalization;
using AngleSharp.Dom;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Study.Progress.Agreement;

/// <summary>Compares the figures on each page with the model, and so with those on every other page.</summary>
internal sealed class PageAssertions(HttpClient browser, QuestionBank bank, LearnerModel model)
{
    public required bool HasPlan { get; init; }

    /// <summary>The topics that Today and Progress count.</summary>
    private IEnumerable<string> CountedTopics => HasPlan
        ? bank.Ranking.Where(entry => entry.Rounds.Contains(RoundKind.Distributed)).Select(entry => entry.Topic)
        : model.Topics.Keys;

    public async Task CheckAll(DailyPlan day)
    {
        CheckReturns(day);
        await CheckQuestionsAndSearch(day.DueQuestions.Count);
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

    /// <summary>No topic is back early, and none is left out while the day has three minutes for it.</summary>
    private void CheckReturns(DailyPlan day)
    {
        var back = day.DueQuestions.Select(GetTopic).ToList();
        Assert.Distinct(back);
        Assert.All(back, topic => Assert.True(
            model.Topics[topic] is { Standing: "Shaky", WasPracticed: false }
                || model.Topics[topic].BackOn <= model.Today,
            topic));
        var expected = model.Topics
            .Where(topic => topic.Value is { WasPracticed: true, Standing: not "Solid" })
            .Where(topic => topic.Value.BackOn <= model.Today && LearnerModel.ListAskable(topic.Key).Any())
            .Select(topic => topic.Key);
        if (back.Count < day.Goal.Minutes / 3)
        {
            Assert.Empty(expected.Except(back, StringComparer.Ordinal));
        }
    }

    private async Task CheckQuestionsAndSearch(int backCount)
    {
        var page = await browser.Page("/questions");
        (string Status, int Count)[] expected =
        [
            ("solved", model.Correct.Count()),
            ("missed", model.Missed.Count()),
            ("due", backCount),
            ("new", bank.Questions.Length - model.Correct.Count() - model.Missed.Count()),
        ];
        foreach (var (status, count) in expected)
        {
            Assert.Equal((status, count), (status, ReadCount(page, $".chip[href$='status={status}']")));
            var search = await browser.Page($"/search?status={status}");
            Assert.Equal((status, count), (status, ReadCount(search, "#results .count")));
        }
    }

    private async Task CheckPractice()
    {
        var page = await browser.Page("/practice");
        Assert.Equal(model.Missed.Any(), page.QuerySelector(".lead a[href$='status=missed']") is not null);
    }

    private async Task CheckProgress()
    {
        var page = await browser.Page("/progress");
        Assert.Equal(
            CountedTopics.Select(topic => $"{topic} {model.GetStanding(topic)}").Order(StringComparer.Ordinal),
            page.ReadStandings().Select(topic => $"{topic.Key} {topic.Value}").Order(StringComparer.Ordinal));
        Assert.Equal(model.Topics.Count, page.QuerySelectorAll("#subjects li").Length);
        foreach (var (slug, topic) in model.Topics)
        {
            var row = page.QuerySelector($"#subjects li:has([href='/guides/{slug}'])")!;
            Assert.Equal((slug, topic.Standing), (slug, ReadStanding(row)));
            Assert.Equal(
                topic.Answers.Select(answer => answer.IsCorrect),
                row.QuerySelectorAll(".marks i").Select(mark => !mark.HasAttribute("data-missed")));
        }

        page.AssertAgreesWithItself();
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
            Assert.Equal(model.ReadTopics.Contains(topic), row.QuerySelector(".step-marks i")!.HasAttribute("data-on"));
            Assert.Equal(model.GetStanding(topic), ReadStanding(row));
        }
    }

    private async Task CheckToday()
    {
        var page = await browser.Page("/");
        if (page.QuerySelector(".day") is not { } list)
        {
            return;
        }

        Assert.Equal(
            CountedTopics.CountBy(model.GetStanding, StringComparer.Ordinal)
                .Select(count => $"{count.Key} {count.Value}")
                .Order(StringComparer.Ordinal),
            page.QuerySelectorAll(".counts .standing")
                .Select(count => $"{count.GetAttribute("data-standing")} {ReadText(count).Split(' ')[0]}")
                .Order(StringComparer.Ordinal));

        // Besides topics, the test does only the day's exercise.
        var isCoded = model.MorningList[Activity.Code] is { } code && model.DoneExercises.Contains(code.Subjects[0]);
        var done = list.QuerySelectorAll("li[data-done]").Select(ReadText)
            .Where(title => !title.StartsWith("Your topics", StringComparison.Ordinal));
        Assert.Equal(isCoded ? 1 : 0, done.Count());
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
