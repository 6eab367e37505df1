using AngleSharp.Html.Dom;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Library.Answering;

[Collection(nameof(SharedSmallApps))]
public sealed class PracticeCardTests(SmallApp app)
{
    private const string Single = "replication/overlap";
    private const string Several = "replication/several";
    private const string Claim = "replication/claim";
    private const string Number = "replication/number";

    [Theory]
    [InlineData(Single, new[] { "At least one replica." }, "Correct", "Two sets of two out of three")]
    [InlineData(Single, new[] { "Possibly nothing." }, "Not quite", "sets can miss")]
    [InlineData(Several, new[] { "W = 2, R = 2", "W = 3, R = 1" }, "Correct", "W + R has to exceed N.")]
    [InlineData(Several, new[] { "W = 2, R = 2" }, "Partly right (50%), which counts as a mistake",
        "W + R has to exceed N.")]
    [InlineData(Several, new[] { "W = 1, R = 1" }, "Not quite", "any two sets meet")]
    public async Task Picking_is_answered_with_a_verdict_and_the_reason(
        string question, string[] options, string verdict, string reason)
    {
        var page = await Pick(question, options);

        Says(page, verdict, reason);
    }

    [Theory]
    [InlineData(Claim, "false", "Correct", "The second reader may meet fewer copies")]
    [InlineData(Claim, "true", "Not quite", "overlap is linearizability")]
    [InlineData(Number, "9.778", "Correct", "9.778 s")]
    [InlineData(Number, "9,7785 s", "Correct", "9.778 s")]
    [InlineData(Number, "9.88 s", "Not quite", "clocks agree")]
    [InlineData(Number, "12", "Not quite", "9.778 s")]
    public async Task Judging_and_typing_too(string question, string answer, string verdict, string reason)
    {
        var page = await app.CreateClient().Answer(question, ("answer", answer));

        Says(page, verdict, reason);
    }

    [Fact]
    public async Task Each_answer_is_kept_once()
    {
        var attempts = await app.Count("attempts");

        await app.CreateClient().Answer(Claim, ("answer", "true"));
        await app.CreateClient().Answer(Claim, ("answer", "true"));

        Assert.Equal(attempts + 2, await app.Count("attempts"));
    }

    [Fact]
    public async Task After_the_answer_the_options_are_marked_and_nothing_can_be_submitted()
    {
        var page = await Pick(Single, ["Every replica."]);

        Assert.Contains(
            "Every replica.", page.QuerySelector(".choice[data-state=wrong]")!.TextContent, StringComparison.Ordinal);
        Assert.Contains(
            "At least one replica.",
            page.QuerySelector(".choice[data-state=right]")!.TextContent,
            StringComparison.Ordinal);
        Assert.Empty(page.QuerySelectorAll("button[form]"));
    }

    [Fact]
    public async Task A_question_that_is_no_fix_takes_one_try_even_if_the_form_is_sent_again()
    {
        var browser = app.CreateClient();
        var attempts = await app.Count("attempts");

        var page = await browser.SubmitCard(Number, await browser.Page($"/questions/{Number}"), ("answer", "9.88"));
        Says(page, "Not quite", "clocks agree");
        page = await browser.SubmitCard(Number, page, ("answer", "9.778"));

        Says(page, "Not quite", "9.778 s");
        Assert.Equal(attempts + 1, await app.Count("attempts"));
    }

    [Fact]
    public async Task A_hint_saves_nothing_and_revealing_saves_a_miss()
    {
        var browser = app.CreateClient();
        var attempts = await app.Count("attempts");

        var page = await browser.Answer(Single, ("help", "hint"));
        Assert.Single(page.QuerySelectorAll(".choice[data-state=out]"));
        Assert.Equal(attempts, await app.Count("attempts"));
        page = await browser.SubmitCard(Single, page, ("help", "reveal"));

        Says(page, "Why this one is right", "Two sets of two out of three");
        Assert.Equal(attempts + 1, await app.Count("attempts"));
    }

    [Theory]
    [InlineData("hints", "2", "Correct")]
    [InlineData("hints", "-1", "Correct")]
    [InlineData("hints", "many", "Correct")]
    [InlineData("tried", "nonsense", "Correct")]
    public async Task Hints_are_free_and_invalid_form_state_is_ignored(string field, string value, string verdict) =>
        Says(await app.CreateClient().Answer(Number, ("answer", "9.778"), (field, value)), verdict, "9.778 s");

    private static void Says(IHtmlDocument page, string verdict, string reason)
    {
        Assert.Equal(verdict, page.ReadVerdict());
        Assert.Contains(reason, page.QuerySelector(".answer-panel")!.TextContent, StringComparison.Ordinal);
    }

    private async Task<IHtmlDocument> Pick(string question, string[] options)
    {
        var card = await app.CreateClient().Page($"/questions/{question}");
        var choices = card.QuerySelectorAll(".choice").ToDictionary(
            choice => choice.QuerySelector(".choice-text")!.TextContent.Trim(),
            choice => choice.QuerySelector("input")!.GetAttribute("value")!);
        return await app.CreateClient().Answer(question, [.. options.Select(option => ("answer", choices[option]))]);
    }
}
