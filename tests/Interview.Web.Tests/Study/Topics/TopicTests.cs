using Interview.Web.Study.Topics;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Explain;
using Interview.Web.Tests.Study.Today;

namespace Interview.Web.Tests.Study.Topics;

/// <summary>A topic's name, its steps, and its standing.</summary>
public sealed class TopicTests(AppWithClock app) : PlanTest(app)
{
    private const string Quorum = "replication/quorum";

    [Theory]
    [InlineData("consensus/homegrown-raft", "Raft: elections", "Raft: elections")]
    [InlineData("failures/partition-or-crash", "Split brain", "Split brain")]
    [InlineData("replication/leader-that-was-replaced", "Read index", "Raft: reads")]
    public async Task An_ideas_name_opens_the_topic_that_explains_it(string question, string name, string title)
    {
        var link = (await Browser.Answer(question, ("help", "reveal"))).QuerySelector(".answer-idea a")!;

        var topic = await Browser.Page(link.GetAttribute("href")!);

        Assert.Equal((name, title), (Text(link), topic.Read("h1")));
        Assert.Contains(name, topic.Read("main"), StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Progress_has_the_names_that_the_quiz_taught_and_no_answered_topic_is_new()
    {
        await TakeQuiz(wrong: 0);
        var afterQuiz = await Browser.Page("/progress");
        await Browser.Answer("messaging/retries-after-an-outage", ("help", "reveal"));
        var later = await Browser.Page("/progress?show=topics");

        foreach (var name in new[] { "Scatter-gather", "Quorum loss", "Bulkhead" })
        {
            Assert.NotNull(afterQuiz.QuerySelector($".subject li:contains('{name}')"));
            Assert.Equal("Started", later.Read($".subject li:contains('{name}') .standing"));
        }

        Assert.Empty(later.QuerySelectorAll("[data-standing=New]"));
    }

    [Fact]
    public async Task Until_the_first_take_Progress_leads_with_the_quiz_and_then_with_today()
    {
        await Start(10);
        await TakeQuiz(wrong: 18);
        App.Pass(6);
        Assert.Equal("12 of 30", (await Browser.Page("/progress")).Read(".headline .score"));

        await Browser.CompleteTake($"/explain/{Quorum}", Bank.FindSituations(Quorum)!, holds: true);

        var progress = await Browser.Page("/progress");
        Assert.Equal("Today · 4 days to your interview", progress.Read("#headline"));
        Assert.Matches(@"^1 of \d+$", progress.Read(".headline .score"));
        Assert.Equal("topics that you can explain.", progress.Read(".verdict-line"));
    }

    [Theory]
    [InlineData("replication/failover"), InlineData("replication/lag"), InlineData("concurrency/lock-ttl-lease")]
    public async Task The_scenario_of_Break_it_leads_on_to_the_same_topic(string topic)
    {
        var step = await Send($"/guides/{topic}", ".topic-header form");
        var scenario = (await Browser.Page(step)).QuerySelector("main a[href^='/scenarios/']")!.GetAttribute("href")!;

        Assert.Equal($"Continue: {Bank.FindTopic(topic)!.Title}", (await Browser.Page(scenario)).Read(".next-topic"));
        Assert.Equal($"/guides/{topic}/break", await Send(scenario, "#next-topic"));
        await Send(step, "#next-step");
        Assert.Equal(topic, Bank.FindAt(await Send(scenario, "#next-topic")).Topic);
    }

    [Fact]
    public async Task Without_a_challenge_Continue_leads_to_the_topics_own_question()
    {
        const string Topic = "consensus/raft-log-replication";

        Assert.Equal(Topic, Bank.FindAt(await Send($"/guides/{Topic}", ".topic-header form")).Topic);
    }

    [Fact]
    public void Answer_asks_no_question_of_Explain() => Assert.All(new TopicCatalog(Bank).All, outline =>
        Assert.DoesNotContain(
            Bank.FindSituations(outline.Slug)?.Scripts ?? [], script => outline.StepQuestions.Contains(script.Id)));

    [Fact]
    public async Task Continue_returns_to_a_take_that_held_but_is_unfinished()
    {
        await Send($"/guides/{Quorum}/break", "#next-step");
        foreach (var id in Bank.FindSteps(Quorum)!.Questions.Take(2))
        {
            await Browser.AnswerAt($"/questions/{id}", Bank.Find(id)!.Draw(0), isRight: true);
        }

        var take = await Browser.Press($"/explain/{Quorum}", "answer");
        await Browser.Commit(take, Bank.FindSituations(Quorum)!.Scripts[0].First.Decide(holds: true));

        Assert.Equal($"/explain/{Quorum}", await Send($"/guides/{Quorum}", ".topic-header form"));
    }

    [Fact]
    public async Task The_first_day_can_ask_a_mistake_from_before_its_plan_again()
    {
        const string Topic = "ordering/vector-clock"; // The first day doesn't teach it.
        var questions = Bank.FindSteps(Topic)!.Questions.Take(2).Select(id => Bank.Find(id)!.Draw(0)).ToList();
        await Send($"/guides/{Topic}", ".topic-header form");
        await Browser.AnswerAt($"/questions/{questions[0].Id}", questions[0], isRight: false);
        await Browser.AnswerAt($"/questions/{questions[1].Id}", questions[1], isRight: true);
        await Start(10, ("minutes", "120"));

        var url = await Open("Reviews");
        await Browser.AnswerAt(url, Bank.FindAt(url), isRight: true);

        Assert.Equal(questions[0].Id, Bank.FindAt(url).Id);
        Assert.StartsWith("done: Review", (await List())[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Every_scenario_has_a_question_that_the_app_grades() =>
        Assert.All(Bank.Stories, story => Assert.Equal("single-choice", Bank.Find(story.CheckQuestion!)?.Kind));

    [Fact]
    public async Task A_topic_is_solid_only_with_a_take_and_Progress_says_so_once()
    {
        const string Notice = "form[action='/today/notice']";
        await Browser.Answer("messaging/retries-after-an-outage", ("help", "reveal"));
        Assert.Null((await Browser.Page("/progress")).QuerySelector(Notice));
        foreach (var id in Bank.FindSteps(Quorum)!.Questions.Append("replication/quorum-overlap"))
        {
            await Browser.AnswerAt($"/questions/{id}", Bank.Find(id)!.Draw(0), isRight: true);
        }

        Assert.Equal("Started", await ReadStanding());
        Assert.Equal("/progress", await Send("/progress", Notice));
        App.Pass(1);
        Assert.Null((await Browser.Page("/progress")).QuerySelector(Notice));

        await Browser.CompleteTake($"/explain/{Quorum}", Bank.FindSituations(Quorum)!, holds: true);
        Assert.Equal("Solid", await ReadStanding());

        async Task<string> ReadStanding() => (await Browser.Page($"/guides/{Quorum}")).Read(".topic-header .standing");
    }

    [Theory, InlineData("missed", true), InlineData("", false)]
    public async Task Only_a_missed_line_comes_back_tomorrow(string change, bool comesBack)
    {
        var student = await Start(20, ("minutes", "45"));
        student.Misses = _ => false;
        await Learn(student);
        while ((await Home()).QuerySelector(".day li:contains('from memory')") is null)
        {
            App.Pass(1);
            Assert.NotNull((await Home()).QuerySelector(".day"));
        }

        var recall = await StudyUntil(student, "/recall");
        var line = Bank.FindSteps(recall["/guides/".Length..^"/recall".Length])!.Line!;
        Assert.DoesNotContain(line, (await Browser.Page(recall)).Read("main"), StringComparison.Ordinal);
        Assert.Equal($"“{line}”", (await Browser.Page($"{recall}?shown=yes")).Read("#take-line"));
        await Send(recall, "#next-step", ("change", change));
        Assert.Null((await Browser.Page("/practice")).QuerySelector("a[href$='status=missed']"));
        App.Pass(1);

        using var tomorrow = await Browser.GetAsync(
            new Uri(recall, UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Equal(comesBack, tomorrow.IsSuccessStatusCode);
    }
}
