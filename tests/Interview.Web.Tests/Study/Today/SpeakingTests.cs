using AngleSharp.Html.Dom;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Web.Library.Speaking;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class SpeakingTests(AppWithClock app) : PlanTest(app)
{
    [Fact]
    public async Task A_point_quotes_its_passage_as_text()
    {
        const string Page = "/speak/guide/replication/lag";
        const string Words = "I'd compare <b>log positions</b>.";
        Assert.NotNull((await Browser.Page(Page)).QuerySelector("room-speech"));

        using var answer = await Browser.Submit(Page, "#reply", ("answer", Words));

        var page = await OpenComparison(Page);
        Assert.Equal(Words, Text(page.QuerySelector(".comparison .typed")));
        Assert.Equal($"Your closest words: “{Words}”", Text(page.QuerySelector(".passages > :last-child")));
    }

    [Fact]
    public async Task A_wrong_answer_in_the_right_vocabulary_gets_no_point_checked()
    {
        const string Words = "You need W + R > N, so I write to two and read from one. The replicas vote, and the "
            + "version that most of them have wins. Two replicas can be down. That gives strong consistency, so "
            + "concurrent writes are safe.";

        using var answer = await Browser.Submit("/speak/guide/replication/quorum", "#reply", ("answer", Words));

        var page = await OpenComparison("/speak/guide/replication/quorum");
        Assert.Empty(page.QuerySelectorAll("[name=points][checked]"));
        Assert.Equal([2, 2, 2, 2], page.QuerySelectorAll(".passages").Select(point => point.ChildElementCount));
    }

    [Fact]
    public async Task A_point_of_a_design_shows_the_closest_words_and_a_model_sentence()
    {
        const string Page = "/speak/design/url-shortener/deep-dive";

        using var answer = await Browser.Submit(Page, "main form", ("answer", "We don't need a unique key here."));

        var page = await answer.Page();
        Assert.Empty(page.QuerySelectorAll("[name=points][checked]"));
        var hints = page.QuerySelectorAll(".comparison .choice")[1].QuerySelectorAll(".hint").Select(Text).ToList();
        Assert.Equal("Your closest words: “We don't need a unique key here.”", hints[1]);
        Assert.StartsWith("Strong answer:", hints[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_topic_with_an_open_question_shows_its_prompt_and_its_written_answer()
    {
        var bank = App.Services.GetRequiredService<QuestionBank>();
        var question = bank.Questions.OfType<OpenQuestion>().Single(open => open.Topic == "streams/cqrs");

        var page = await Browser.CompleteInterview("/speak/guide/streams/cqrs", bank, isCorrect: true, "OpeningRating");

        Assert.StartsWith(question.Prompt.Plain[..30], Text(page.QuerySelector(".prompt")), StringComparison.Ordinal);
        Assert.Contains("eight seconds go", Text(page.QuerySelector(".comparison .prose")), StringComparison.Ordinal);
        Assert.Equal(question.Rubric.Length, page.QuerySelectorAll("[name=points]").Length);
    }

    [Fact]
    public async Task A_topic_without_a_rubric_is_compared_with_its_guide()
    {
        const string url = "/speak/guide/replication/quorum-limits";
        Assert.Null((await Browser.Page(url)).QuerySelector("#explanation"));

        await Send(url, "#reply");

        var page = await OpenComparison(url);
        Assert.EndsWith("the guide explains it.", Text(page.QuerySelector("#explanation p")), StringComparison.Ordinal);
        Assert.Empty(page.QuerySelectorAll("[name=points], #explanation .verdict"));
    }

    [Fact]
    public void An_answer_stored_under_a_guide_id_still_counts_as_spoken()
    {
        var activities = App.Services.GetRequiredService<SpokenQuestions>()
            .ListActivities([new DayAnswer(App.Today, "guides/replication-lag", true)]);

        Assert.Equal([new StudyAction(App.Today, StudyActionKind.Said, "replication/lag")], activities);
    }

    private Task<IHtmlDocument> OpenComparison(string url) => Browser.CompleteInterview(
        url, App.Services.GetRequiredService<QuestionBank>(), isCorrect: false, until: "OpeningRating");
}
