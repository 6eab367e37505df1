using System.Net;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Library.Questions;

namespace Interview.Web.Tests.Study;

/// <summary>Adaptive practice and progress in a bank of four questions on one topic.</summary>
public sealed class PracticeTests(SmallApp app) : IClassFixture<SmallApp>
{
    private const string Form = "form:has([value=start-practice])";

    [Fact]
    public async Task A_click_leads_to_the_first_question_which_says_why_it_comes_and_not_the_answer()
    {
        var browser = app.CreateClient();

        using var start = await browser.Submit("/practice?length=3", Form);

        Assert.Equal(HttpStatusCode.Redirect, start.StatusCode);
        var page = await browser.Page(start.Target()!);
        Assert.StartsWith(
            "Question 1 of 3", page.QuerySelector("main h2")!.TextContent.Trim(), StringComparison.Ordinal);
        Assert.StartsWith(
            "A new topic: Quorums.", page.QuerySelector(".reason")!.TextContent, StringComparison.Ordinal);
        Assert.Null(page.QuerySelector(".answer-reason"));
    }

    [Theory]
    [InlineData("module=own&kind=numeric", "No question matches your choices.")]
    [InlineData("wish=OnlyDue", "No topic that matches is back today.")]
    public async Task Where_nothing_fits_no_session_starts_and_the_page_says_what_to_do(string query, string said)
    {
        var browser = app.CreateClient();
        await browser.Imports("::Lease::Who may write? {=The holder ~Anyone}");
        var sessions = await app.Count("sessions");

        using var start = await browser.Submit($"/practice?{query}", Form);

        Assert.Equal(sessions, await app.Count("sessions"));
        Assert.StartsWith(said, (await start.Page()).Read("main [role=alert]"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Names_that_the_bank_does_not_know_are_not_kept()
    {
        var madeUp = new string('x', 2000);

        using var start = await app.CreateClient().Submit(
            $"/practice?module=replication&module={madeUp}&kind=numeric&kind={madeUp}", Form);

        Assert.StartsWith("/quiz/practice/", start.Target(), StringComparison.Ordinal);
        Assert.InRange((long)(await app.Query("SELECT max(length(wishes)) FROM sessions"))!, 1, 1000);
    }

    [Theory]
    [InlineData("length", "1000000")]
    [InlineData("length", "-1")]
    [InlineData("length", "ten")]
    [InlineData("wish", "17")]
    public async Task What_no_form_sends_is_taken_for_the_nearest_that_makes_sense(string field, string value)
    {
        using var start = await app.CreateClient().Submit($"/practice?{field}={value}", Form);

        Assert.StartsWith("/quiz/practice/", start.Target(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Progress_begins_with_a_first_step_and_then_lists_what_was_answered()
    {
        var browser = app.CreateClient();
        Assert.Single((await browser.Page("/progress")).QuerySelectorAll("main .primary"));
        await browser.Answer("replication/claim", ("answer", "false"));
        await browser.Answer("replication/number", ("answer", "12"));

        var page = await browser.Page("/progress");

        Assert.Single(page.QuerySelectorAll("#subjects li"));
        Assert.Single(page.QuerySelectorAll("main .primary"));
        Assert.NotNull((await browser.Page("/progress?show=topics&sort=-seen&page=2")).QuerySelector("#subjects"));
    }

    [Theory]
    [InlineData("", "Practice 10 questions")]
    [InlineData(
        "?length=2&module=replication&module=nowhere&wish=Cram",
        "Practice 2 questions Cramming: only new questions count · Replication · Clear")]
    [InlineData("?wish=OnlyDue", "Practice 10 questions Only topics that are back today · Clear")]
    [InlineData("?kind=numeric&length=-5&wish=17", "Practice 1 question A number · Clear")]
    public async Task The_URL_fills_in_the_form(string query, string text)
    {
        var form = (await app.CreateClient().Page($"/practice{query}")).QuerySelector(Form)!;

        Assert.Equal(text, string.Join(' ', form.QuerySelectorAll("button, p").Select(part => part.TextContent)));
    }

    [Fact]
    public async Task Practice_counts_the_questions_that_running_practice_will_have()
    {
        var browser = app.CreateClient();
        using var start = await browser.Submit("/practice?length=3", Form);

        var page = await browser.Page("/practice");

        Assert.Contains("0 of 3 answered", page.Read(".continue"), StringComparison.Ordinal);
    }
}
