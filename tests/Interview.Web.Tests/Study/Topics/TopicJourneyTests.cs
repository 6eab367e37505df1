using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Questions.Kinds.Drills;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Explain;
using Interview.Web.Tests.Study.Today;

namespace Interview.Web.Tests.Study.Topics;

/// <summary>From a missed question of the quiz to Progress, by answering and pressing the main button.</summary>
[Trait("Category", "Slow")]
public sealed class TopicJourneyTests(AppWithClock app, ITestOutputHelper output) : PlanTest(app)
{
    private readonly List<string> _presses = [];

    [Theory]
    [InlineData(2, "concurrency/race-condition")]
    [InlineData(3, "concurrency/distributed-lock")]
    [InlineData(4, "concurrency/lock-ttl-lease")]
    [InlineData(5, "concurrency/fencing-token")]
    [InlineData(6, "concurrency/optimistic-locking")]
    [InlineData(9, "replication/lag")]
    [InlineData(10, "replication/quorum")]
    [InlineData(16, "failures/split-brain")]
    [InlineData(17, "failures/cap")]
    [InlineData(18, "failures/majority-quorum")]
    [InlineData(25, "consensus/raft-election")]
    [InlineData(26, "consistency/linearizability")]
    public async Task Continue_leads_from_an_ideas_name_through_its_steps_to_Progress(int number, string topic)
    {
        var quiz = await TakeQuiz(wrong: 30);
        var url = Follow((await Browser.Page($"{quiz}/review/{number}")).QuerySelector(".answer-idea a")!);
        Assert.Equal($"/guides/{topic}", url);

        url = await Press(await Browser.Page(url), ".topic-header .primary");
        if (Bank.FindSteps(topic)?.Break is not null)
        {
            url = await Press(await Break(url, topic));
        }

        var correct = 0;
        for (var count = 0; count < 2; count++)
        {
            var question = Bank.FindAt(url);
            Assert.Equal(topic, question.Topic);
            url = await Press(await Browser.AnswerAt(url, question, isRight: true));
            correct += question is DrillQuestion ? 0 : 1; // The driver reveals a drill's answer.
        }

        Assert.Equal($"/explain/{topic}", url);
        Assert.Equal($"/guides/{topic}", await Browser.CompleteTake(url, Bank.FindSituations(topic)!, holds: true));
        var progress = await Browser.Page("/progress");
        Assert.Equal("0 solid, 1 started", progress.Read(".standings"));
        Assert.Equal($"{correct} of 2", progress.Read("[data-kind=Questions] .figure"));
        var steps = (await Browser.Page($"/guides/{topic}")).QuerySelectorAll(".topic-steps li");
        Assert.All(steps, step => Assert.True(step.HasAttribute("data-done"), Text(step)));
        Assert.Equal($"Answer {correct} of 2 correct", Text(steps[^2]));
        Assert.All(_presses[1..], text => Assert.Matches("^(Continue|Next)", text));
        output.WriteLine($"{topic}: {_presses.Count} clicks: {string.Join(" > ", _presses)}");
    }

    private string Follow(IElement link)
    {
        _presses.Add(Text(link));
        return link.GetAttribute("href")!.Split('#')[0];
    }

    private async Task<string> Press(IHtmlDocument page, string selector = ".question-actions .primary")
    {
        var button = (IHtmlButtonElement)page.QuerySelector(selector)!;
        var form = button.Form!;
        var values = form.QuerySelectorAll("input[type=hidden]").Append(button)
            .Where(field => field.HasAttribute("name"))
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value") ?? ""));
        _presses.Add(Text(button));

        using var response = await Browser.Post(form.GetAttribute("action")!, [.. values]);
        return response.Target()!;
    }

    /// <summary>Tries settings until Continue is enabled.</summary>
    private async Task<IHtmlDocument> Break(string url, string topic)
    {
        Assert.Equal($"/guides/{topic}/break", url);
        var page = await Browser.Page(url);
        Assert.NotNull(page.QuerySelector(".question-actions .primary:disabled"));
        var settings = Bank.FindSteps(topic)!.Break!.Prompt.ListCombinations().ToList();
        for (var next = 0; page.QuerySelector(".question-actions .primary:disabled") is not null; next++)
        {
            var query = settings[next].Select((option, index) => $"control-{index}={option}");
            page = await Browser.Page($"{url}?{string.Join('&', query)}");
        }

        Assert.Equal("You broke it.", page.Read(".break-result b"));
        return page;
    }
}
