using System.Net;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Today;

namespace Interview.Web.Tests.Study.Explain;

/// <summary>The first situation needs W = 4 and R = 2 of five replicas, and the second 2 and 3 of four.</summary>
public sealed class ExplainTests(AppWithClock app) : PlanTest(app)
{
    private const string Topic = "replication/quorum";
    private const string Url = $"/explain/{Topic}";

    [Fact]
    public async Task The_controls_appear_only_after_the_answer_and_have_no_default()
    {
        Assert.Empty((await Browser.Page(Url)).QuerySelectorAll("[name^=control]"));

        var page = await Browser.Page(await Browser.Press(Url, "answer"));

        Assert.Equal(10, page.QuerySelectorAll("[name^=control]").Length);
        Assert.Empty(page.QuerySelectorAll("[name^=control][checked], [value=reveal], .requirements [data-state]"));
    }

    [Theory]
    [InlineData(1, 1, "A read always sees the last saved change.")]
    [InlineData(5, 1, "Writes work with any one replica down.")]
    [InlineData(3, 3, "Reads work with any three replicas down.")]
    public async Task The_first_requirement_that_fails_is_the_follow_up(int w, int r, string need)
    {
        var page = await Browser.Page(await Decide(w, r));

        Assert.Equal($"Not met: {need}", page.Read(".requirements [data-state=failed]"));
        Assert.Equal("What would you change?", page.Read("h1"));
        Assert.Equal("breaks", page.QuerySelector("scenario-widget")!.GetAttribute("data-outcome"));
    }

    [Theory]
    [InlineData(4, 2, 4, "You can explain this.", "It held")]
    [InlineData(4, 2, 3, "You can explain this.", "It held")]
    [InlineData(4, 2, 2, "Your decision held, but you left out too much.", "It held")]
    [InlineData(1, 1, 4, "Your first decision didn't hold.", "It broke")]
    public async Task The_run_and_the_points_are_two_conditions(int w, int r, int points, string heading, string run)
    {
        var result = await Browser.Page(await Browser.Finish(await Decide(w, r), points));

        Assert.Equal(heading, result.Read("h1"));
        Assert.Equal([run, $"{points} of 4 points"], result.QuerySelectorAll(".take-result b").Select(Text));
        Assert.Equal(heading != "You can explain this.", await IsShaky());
    }

    [Fact]
    public async Task A_repair_that_holds_leads_to_the_harder_decision_but_does_not_pass()
    {
        var take = await Browser.Commit(await Decide(1, 1), 3, 1);
        Assert.Equal("That holds.", (await Browser.Page(take)).Read("h1"));

        await Browser.Press(take, "next");

        Assert.EndsWith("Harder", (await Browser.Page(take)).Read(".step-kicker"), StringComparison.Ordinal);
        var result = await Browser.Page(await Browser.Finish(take, points: 4));
        Assert.Equal("Your first decision didn't hold.", result.Read("h1"));
    }

    [Fact]
    public async Task Committing_to_the_same_decision_again_does_not_use_up_the_repair()
    {
        var page = await Browser.PressInVain(await Decide(1, 1), "answer", ("control-0", "0"), ("control-1", "0"));

        Assert.Equal("What would you change?", page.Read("h1"));
        Assert.Contains("Change something", page.Read(".question-notice"), StringComparison.Ordinal);
    }

    [Theory, InlineData("reveal"), InlineData("next"), InlineData("answer")]
    public async Task Nothing_gets_past_the_first_decision_without_making_it(string act)
    {
        var take = await Browser.Press(Url, "answer");

        await Browser.PressInVain(take, act, ("control-0", "3"), ("control-1", "5"));

        Assert.Equal("So what do you decide?", (await Browser.Page(take)).Read("h1"));
    }

    [Fact]
    public async Task Leaving_after_a_decision_that_broke_resumes_it_and_the_topic_is_already_shaky()
    {
        await Decide(1, 1);

        Assert.Equal("What would you change?", (await Browser.Page(Url)).Read("h1"));
        Assert.True(await IsShaky());
        Assert.Contains("Unfinished", (await Browser.Page("/progress")).Read("a.score-row"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stale_tab_cannot_replace_the_first_decision()
    {
        var take = await Browser.Press(Url, "answer");
        var version = (await Browser.Page(take)).QuerySelector("[name=version]")!.GetAttribute("value")!;
        await Browser.Commit(take, 0, 0);

        var page = await Browser.PressInVain(
            take, "answer", ("version", version), ("control-0", "3"), ("control-1", "1"));

        Assert.Equal("What would you change?", page.Read("h1"));
        Assert.Contains("another tab", page.Read(".question-notice"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refused_step_keeps_what_was_typed_or_chosen()
    {
        var text = new string('a', 10_001);

        var tooLong = await Browser.PressInVain(Url, "answer", ("text", text));
        var halfDecided = await Browser.PressInVain(await Browser.Press(Url, "answer"), "answer", ("control-0", "3"));

        Assert.Equal("Shorten it to 10,000 characters.", tooLong.Read(".question-notice"));
        Assert.Equal(text, tooLong.Read(".spoken-input textarea"));
        Assert.Equal("3", halfDecided.QuerySelector("[name=control-0][checked]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task Text_from_an_older_tab_or_for_a_take_that_is_gone_is_given_back()
    {
        var version = (await Browser.Page(Url)).QuerySelector("[name=version]")!.GetAttribute("value")!;
        await Browser.Press(Url, "answer", ("text", "Three."));

        foreach (var url in new[] { Url, $"{Url}?take={Guid.NewGuid()}" })
        {
            using var refused = await Browser.SubmitEarlierForm(url, "step", ("version", version), ("text", "Four."));

            Assert.Equal("Four.", (await refused.Page()).Read("#typed-text"));
        }
    }

    [Fact]
    public async Task A_second_click_on_a_decision_gets_no_warning()
    {
        var take = await Browser.Press(Url, "answer");
        var version = (await Browser.Page(take)).QuerySelector("[name=version]")!.GetAttribute("value")!;
        await Browser.Commit(take, 0, 0);

        var next = await Browser.Press(take, "answer", ("version", version), ("control-0", "0"), ("control-1", "0"));

        Assert.Null((await Browser.Page(next)).QuerySelector(".question-notice"));
    }

    [Fact]
    public async Task I_do_not_know_checks_no_point()
    {
        var take = await Browser.Commit(await Browser.Press(Url, "reveal"), 3, 1);

        var result = await Browser.Page(await Browser.Finish(take, points: 4));

        Assert.Equal(["It held", "0 of 4 points"], result.QuerySelectorAll(".take-result b").Select(Text));
        var topic = await Browser.Page(Url.Replace("/explain/", "/guides/", StringComparison.Ordinal));
        Assert.Contains("You checked off 0 of 4 points", topic.Read("main"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Practice_on_the_same_day_changes_nothing_and_the_next_day_brings_the_other_situation()
    {
        await Browser.Finish(await Decide(1, 1), points: 4);
        await Browser.Finish(await Decide(4, 2), points: 4);
        Assert.True(await IsShaky());
        App.Pass(1);

        await Browser.Finish(await Decide(2, 3), points: 4);

        Assert.False(await IsShaky());
        var rows = (await Browser.Page("/progress")).QuerySelectorAll("a.score-row");
        Assert.Equal(["It held", "It held", "It broke"], rows.Select(row => row.Read(".figure")));
        Assert.Equal(
            ["Quorums", "Quorums · Practice", "Quorums · Not passed"], rows.Select(row => row.Read("small")));
    }

    [Fact]
    public async Task A_failed_take_is_the_first_on_the_next_days_plan()
    {
        await Start(10);
        await Browser.Finish(await Decide(1, 1), points: 4);

        // Otherwise, the take would be the last step of the topic's lesson.
        await Send($"/guides/{Topic}", ".topic-choices", ("change", "skip"));
        App.Pass(1);

        Assert.Equal(Url, await Open("Explain"));
    }

    [Fact]
    public async Task Practice_that_was_left_unfinished_gives_way_to_the_next_days_take()
    {
        await Browser.Finish(await Decide(1, 1), points: 4);
        await Browser.Press(Url, "answer");
        App.Pass(1);

        await Browser.Finish(await Decide(2, 3), points: 4);

        Assert.False(await IsShaky());
    }

    [Fact]
    public async Task A_take_that_is_finished_the_next_day_is_that_days_take()
    {
        var take = await Decide(4, 2);
        App.Pass(1);

        await Browser.Finish(take, points: 4);

        Assert.Equal("Today", (await Browser.Page("/progress")).Read(".score-days h3"));
        Assert.Equal("Practice", (await Browser.Page(Url)).Read(".quiz-bar"));
    }

    [Fact]
    public void The_reply_to_a_wrong_option_of_a_question_starts_with_its_misconception()
    {
        var scripts = Bank.Topics.SelectMany(topic => Bank.FindSituations(topic.Slug)?.Scripts ?? []);

        var replies = scripts.Where(script => Bank.Find(script.Id) is not null)
            .SelectMany(script => script.First.Controls[0].Options, (_, option) => option.Reply?.Plain)
            .OfType<string>()
            .ToList();

        Assert.NotEmpty(replies);
        Assert.All(replies, reply => Assert.StartsWith("Misconception: “", reply, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Typed_words_stay_text_and_only_their_author_can_read_them()
    {
        const string Words = "I'd wait for <b>four</b>.";
        var take = await Browser.Commit(await Browser.Press(Url, "answer", ("text", Words)), 3, 1);

        var result = await Browser.Finish(take, points: 4);

        Assert.Equal(Words, (await Browser.Page(result)).Read(".own-words .typed"));
        await App.CreateClient().Page(result, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_take_without_a_scenario_does_not_claim_a_run()
    {
        var situations = Bank.FindSituations("consensus/flp")!;

        var result = await Browser.Page(await Browser.CompleteTake("/explain/consensus/flp", situations, holds: true));

        Assert.Equal("Checked against the key Correct", result.Read(".take-result div")[..31]);
    }

    [Fact]
    [Trait("Category", "Sampled")]
    public async Task Every_situation_can_be_taken_to_its_end()
    {
        var topics = Bank.Topics.Where(topic => Bank.FindSituations(topic.Slug) is not null).ToList();
        var sample = Sweep.Sample(topics).ToList();
        foreach (var holds in new[] { false, true })
        {
            foreach (var topic in sample)
            {
                var url = await Browser.CompleteTake($"/explain/{topic.Slug}", Bank.FindSituations(topic.Slug)!, holds);

                Assert.Equal(holds, (await Browser.Page(url)).Read("h1") == "You can explain this.");
            }

            App.Pass(1);
        }
    }

    private async Task<string> Decide(int w, int r) =>
        await Browser.Commit(await Browser.Press(Url, "answer"), w - 1, r - 1);

    private async Task<bool> IsShaky() =>
        (await Browser.Page($"/guides/{Topic}")).QuerySelector(".topic-header [data-standing=Shaky]") is not null;
}
