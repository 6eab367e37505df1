using Interview.Web.Study.Quizzes;
using Interview.Web.Study.Topics;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Explain;
using Interview.Web.Tests.Study.Progress;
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
    public async Task Progress_has_every_topic_of_the_quiz_and_no_answered_topic_is_new()
    {
        await TakeQuiz(wrong: 0);

        var standings = (await Browser.Page("/progress")).ReadStandings();

        var topics = Bank.FindQuiz(MainQuiz.Slug)!.Questions.Select(question => question.Topic);
        Assert.Equal(topics.ToHashSet(StringComparer.Ordinal), standings.Keys.ToHashSet(StringComparer.Ordinal));
        Assert.All(standings.Values, standing => Assert.Equal("Started", standing));
    }

    [Fact]
    public async Task The_headline_counts_the_plans_topics_before_and_after_the_first_decision()
    {
        await Start(10);
        App.Pass(6);
        Assert.Equal("0 solid, 0 started", (await Browser.Page("/progress")).Read(".standings"));

        await Browser.CompleteTake($"/explain/{Quorum}", Bank.FindSituations(Quorum)!, holds: true);

        var progress = await Browser.Page("/progress");
        var count = ListDefaultTopics().Count();
        Assert.Equal($"Your {count} topics · 4 days to your interview", progress.Read("#headline"));
        Assert.Equal("0 solid, 1 started", progress.Read(".standings"));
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
    public async Task Continue_leads_to_Explain_until_a_decision_is_made()
    {
        await Send($"/guides/{Quorum}/break", "#next-step");
        foreach (var id in Bank.FindSteps(Quorum)!.Questions.Take(2))
        {
            await Browser.AnswerAt($"/questions/{id}", Bank.Find(id)!.Draw(0), isRight: true);
        }

        var url = await Send($"/guides/{Quorum}", ".topic-header form");
        await Browser.Commit(url, Bank.FindSituations(Quorum)!.Scripts[0].First.Decide(holds: false));

        Assert.Equal($"/explain/{Quorum}", url);
        var step = (await Browser.Page($"/guides/{Quorum}")).QuerySelector(".topic-steps [data-failed]");
        Assert.Equal("Explain Your decision didn't work", Text(step));
        Assert.Equal(Quorum, Bank.FindAt(await Send($"/guides/{Quorum}", ".topic-header form")).Topic);
    }

    [Fact]
    public void Every_scenario_has_a_question_that_the_app_grades() =>
        Assert.All(Bank.Stories, story => Assert.Equal("single-choice", Bank.Find(story.CheckQuestion!)?.Kind));

    [Fact]
    public async Task A_topic_is_solid_only_after_a_second_day_and_until_a_miss()
    {
        foreach (var id in Bank.FindSteps(Quorum)!.Questions.Append("replication/quorum-overlap"))
        {
            await Browser.AnswerAt($"/questions/{id}", Bank.Find(id)!.Draw(0), isRight: true);
        }

        Assert.Equal("Started", await Decide(holds: true));
        App.Pass(1);
        Assert.Equal("Solid", await Decide(holds: true));
        Assert.Matches(@"1 of \d+ solid", (await Browser.Page("/practice")).Read(".practice-subjects"));
        Assert.DoesNotContain(
            "solid", (await App.CreateClient().Page("/practice")).Read(".practice-subjects"), StringComparison.Ordinal);
        Assert.Equal("Shaky", await Decide(holds: false));

        async Task<string> Decide(bool holds)
        {
            await Browser.CompleteTake($"/explain/{Quorum}", Bank.FindSituations(Quorum)!, holds);
            return (await Browser.Page($"/guides/{Quorum}")).Read(".topic-header .standing");
        }
    }
}
