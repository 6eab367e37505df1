using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Ai;
using Interview.Web.Tests.Interviews.Room;

namespace Interview.Web.Tests.Interviews.Solo;

[Collection(nameof(SharedApp))]
public sealed class SoloReportTests(App app)
{
    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("alone", "1 of 12")]
    [InlineData("assistant", "1 of 7")]
    [InlineData("drills", "1 of 8")]
    public async Task The_report_and_Progress_have_one_score_also_after_a_redo(string mode, string score)
    {
        var room = await _browser.StartSolo(mode: mode);
        await _browser.SkipTo(room, "prediction-1");
        await _browser.Choose(room, "2");

        await _browser.Step(await _browser.Step(room, "end"), "redo");
        await _browser.SkipTo(room, "fix-1");
        var redone = await _browser.Choose(room, "Ask the leader whenever a replica doesn't have the link");

        Assert.Equal("That's the fix", redone.ReadVerdict());
        Assert.Equal(score, (await _browser.Page($"{room}/report")).Read("h1"));
        Assert.Equal(score, (await _browser.Page("/progress")).Read(".score-row .figure"));
    }

    [Fact]
    public async Task An_unfinished_mock_has_a_row_with_its_answers_but_is_not_the_headline()
    {
        var room = await _browser.StartSolo(mode: "drills");
        await _browser.Choose(room, "2");

        var progress = await _browser.Page("/progress");

        Assert.Equal("1 of 1", progress.Read($".score-row[href='{room}'] .figure"));
        Assert.Null(progress.QuerySelector(".score"));
    }

    [Fact]
    public async Task A_shared_report_has_the_score_and_the_answers_but_not_the_critique()
    {
        var room = await _browser.StartSolo();
        await _browser.Step(await _browser.SkipTo(room, "dive-1"), "end", ("text", "A counter."));
        using var pasted = await _browser.Submit($"{room}/report", "#assistant form", ("value", "<q>Too vague</q>"));
        using var shared = await _browser.Submit($"{room}/report", "#share form", ("shared", "on"));
        var own = await _browser.Page($"{room}/report");
        var link = new Uri(own.QuerySelector("#report-address")!.GetAttribute("value")!);

        var page = await app.CreateClient().Page(link.AbsolutePath);

        Assert.Equal("<q>Too vague</q>", own.Read(".critique .reply"));
        Assert.Equal(("0 of 12", "A counter."), (page.Read("h1"), page.Read(".solo-answers dd")));
        Assert.DoesNotContain("Too vague", page.Body!.OuterHtml, StringComparison.Ordinal);
        Assert.Empty(page.QuerySelectorAll("main form, a[href*='?step=']"));
    }

    [Fact]
    public async Task A_model_words_the_follow_up_and_is_asked_for_its_critique_once_unless_it_fails()
    {
        await using var server = new ChatServer { Reply = """{"text": "Why a counter?"}""" };
        await using var site = app.WithWebHostBuilder(
            host => host.UseSetting("Interviewer:Endpoint", server.Address).UseSetting("Interviewer:Model", "model"));
        var browser = site.CreateClient(app.ClientOptions);
        var room = await browser.StartSolo();
        var page = await browser.Step(await browser.SkipTo(room, "dive-1"), "answer", ("text", AiApp.Answer));
        Assert.Equal("Why a counter?", page.Read(".follow-up"));

        server.Status = 500;
        page = await browser.Step(await browser.SkipTo(room, "dive-2"), "answer", ("text", "A 302."));
        Assert.StartsWith("Say there's a CDN", page.Read(".follow-up"), StringComparison.Ordinal);
        await browser.Step(page, "end");
        using var failed = await browser.Submit($"{room}/report", "form:has(send-form)");
        using var otherTab = await browser.Send($"{room}/review", ("value", "0"));
        Assert.Equal(1, server.ReviewCount);

        server.Status = 200;
        server.Reply = """{"critique": ["Codes can be guessed."]}""";
        using var again = await browser.Submit($"{room}/report", "button:contains('Ask it again')");
        page = await browser.Page($"{room}/report");
        Assert.Equal(("0 of 12", "Codes can be guessed."), (page.Read("h1"), page.Read(".critique li")));
        Assert.Null(page.QuerySelector("send-form, button:contains('Ask it again')"));
    }
}
