using System.Net;
using System.Net.Http.Json;
using Interview.Data.Teams;
using Interview.Questions;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Open;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

public sealed class LiveInterviewPageTests(AppWithClock app) : IClassFixture<AppWithClock>
{
    private static readonly string LongestNotes =
        string.Concat(Enumerable.Repeat("候选人解释了法定人数的重叠 é \"x\"\n", 2499)) + "The end".PadLeft(20, '.');

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    private OpenQuestion Written => Bank.Questions.OfType<OpenQuestion>().First(open => open.Rubric.Length == 4);

    [Fact]
    public async Task Two_scorecards_lead_to_a_comparison_a_decision_and_an_export()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var (colleague, set) = (await owner.Invites(team, TeamRole.Reviewer), await owner.Publishes(team, Written.Id));
        var interview = await Start(owner, set);

        using var first = await colleague.Sends(
            interview, "scorecard", ("Form.Found", "0 4"), ("Form.Notes[0]", "<b>Lost"), ("Form.Recommendation", "No"));
        var report = first.Target()!.Split('#')[0];
        Assert.DoesNotContain("Lost", await Download(owner, report), StringComparison.Ordinal);
        Assert.DoesNotContain("Lost", await Download(owner, $"{set}/scorecards.json"), StringComparison.Ordinal);
        (string, string)[] fields =
            [("Form.Found", "0 0"), ("Form.Found", "0 2"), ("Form.Recommendation", "Yes"), ("Form.Summary", "=1+1")];
        using var second = await owner.Sends(interview, "scorecard", fields);
        using var decided = await owner.Sends(report, "decide", ("decision", "Advance"), ("reason", "Improving"));

        Assert.Matches("(?s)Some Name.*25%.*Advance", await Read(owner.Browser, $"{set}/interviews"));
        Assert.Contains("<b>Lost", await Read(owner.Browser, report), StringComparison.Ordinal);
        Assert.Contains("'=1+1", await Download(owner, $"{set}/scorecards.csv"), StringComparison.Ordinal);
        Assert.Matches("(?s)&lt;b&gt;Lost.*scores were downloaded", await Download(owner, $"{report}/file.html"));
    }

    [Fact]
    public async Task Notes_of_fifty_thousand_characters_reach_the_report_and_every_export()
    {
        var owner = await Member.Register(app);
        var set = await owner.Publishes(await owner.CreatesTeam(), Written.Id);
        var interview = await Start(owner, set);
        var posted = LongestNotes.ReplaceLineEndings("\r\n");

        using var refused = await owner.Sends(
            interview, "scorecard", ("Form.Notes[0]", posted + "!"), ("Form.Recommendation", "No"));
        using var accepted = await owner.Sends(
            interview, "scorecard", ("Form.Notes[0]", posted), ("Form.Recommendation", "No"));

        Assert.Equal(posted + "!", (await refused.Page()).QuerySelector("#scorecard textarea")!.TextContent);
        Assert.Equal(HttpStatusCode.Redirect, accepted.StatusCode);
        var report = accepted.Target()!.Split('#')[0];
        Assert.Contains(LongestNotes, await Read(owner.Browser, report), StringComparison.Ordinal);
        string[] exports = [$"{set}/scorecards.json", $"{report}/file.html"];
        foreach (var export in exports)
        {
            Assert.Contains("The end", await Download(owner, export), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_draft_holds_the_longest_notes_on_a_hundred_questions()
    {
        var owner = await Member.Register(app);
        var fields = Enumerable.Range(0, 100)
            .ToDictionary(place => $"Form.Notes[{place}]", _ => new[] { LongestNotes }, StringComparer.Ordinal);

        using var saved = await owner.Browser.PutAsJsonAsync(
            new Uri("/drafts/form?name=scorecard", UriKind.Relative),
            new { fields, number = 0 },
            TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.OK, saved.StatusCode);
    }

    [Fact]
    public async Task Every_kind_of_question_reaches_the_candidate_and_the_kit_without_its_answer()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var candidate = app.CreateClient();
        foreach (var question in Bank.Questions.Where(question => question.Family is null)
            .DistinctBy(question => (question.Kind, (question as DrillQuestion)?.Sort)))
        {
            var set = await owner.Publishes(team, question.Id);
            var interview = await Start(owner, set);
            var link = (await owner.Browser.Page(interview)).QuerySelector("#screen-link")!.GetAttribute("value")!;
            Assert.Null((await candidate.Page(new Uri(link).AbsolutePath)).QuerySelector(".prompt"));

            using var shown = await owner.Browser.Submit(interview, "#screen", ("show", "0"));

            var screen = await candidate.Page(new Uri(link).AbsolutePath);
            Assert.NotNull(screen.QuerySelector(".prompt"));
            Assert.Empty(screen.QuerySelectorAll("main details, main input, scenario-widget"));
            var why = question.Explanation.Html;
            Assert.Contains(why, await Download(owner, $"{set}/kit.html"), StringComparison.Ordinal);
            Assert.DoesNotContain(why, await Download(owner, $"{set}/kit.html?answers=no"), StringComparison.Ordinal);
        }
    }

    private static async Task<string> Start(Member member, string set)
    {
        using var started = await member.Sends($"{set}/interviews", "start-interview", ("name", "Some Name"));
        return started.Target()!;
    }

    private static async Task<string> Read(HttpClient browser, string url) =>
        (await browser.Page(url)).QuerySelector("main")!.TextContent;

    private static Task<string> Download(Member member, string url) =>
        member.Browser.GetStringAsync(new Uri(url, UriKind.Relative), TestContext.Current.CancellationToken);
}
