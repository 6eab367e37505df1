using System.Net;
using System.Text.Json;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Open;
using Interview.Web.Library.Answering;
using Interview.Web.Shared.Drafts;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

public sealed class LiveInterviewPageTests(AppWithClock app) : IClassFixture<AppWithClock>
{
    private static readonly string LongestNotes =
        string.Concat(Enumerable.Repeat("候选人解释了法定人数的重叠 é \"x\"\n", 2499)) + "The end".PadLeft(20, '.');

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    private OpenQuestion Written => Bank.Questions.OfType<OpenQuestion>().First(open => open.Rubric.Length == 4);

    [Fact]
    public async Task Two_scorecards_lead_to_a_comparison_a_decision_and_an_export()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var (colleague, set) = (await owner.Invites(team, TeamRole.Reviewer), await owner.Publishes(team, Written.Id));
        var interview = await Start(owner, set, colleague);
        Assert.Contains("Score Some Name", await Read(colleague.Browser, team), StringComparison.Ordinal);

        using var first = await colleague.Sends(
            interview, "scorecard", ("Form.Found", "0 4"), ("Form.Notes[0]", "<b>Lost"), ("Form.Recommendation", "No"));
        var report = first.Target()!.Split('#')[0];
        Assert.DoesNotContain("Lost", await Download(owner, report), StringComparison.Ordinal);
        Assert.DoesNotContain("Lost", await Download(owner, $"{set}/scorecards.json"), StringComparison.Ordinal);
        (string, string)[] fields =
            [("Form.Found", "0 0"), ("Form.Found", "0 2"), ("Form.Recommendation", "Yes"), ("Form.Summary", "=1+1")];
        using var second = await owner.Sends(interview, "scorecard", fields);
        var ids = interview.Split('/');
        Assert.Null(await app.Decide(owner.Id, Guid.Parse(ids[2]), Guid.Parse(ids[4]), Decision.Advance, "Improving"));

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
            .ToDictionary(index => $"Form.Notes[{index}]", _ => new[] { LongestNotes }, StringComparer.Ordinal);

        using var saved = await owner.Browser.PutAsJsonAsync(
            new Uri("/drafts/form?name=scorecard", UriKind.Relative),
            new { fields, number = 0 },
            TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.OK, saved.StatusCode);
    }

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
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

    [Fact]
    public async Task The_comparison_is_ordered_by_recommendation_across_versions()
    {
        var owner = await Member.Register(app);
        var set = await owner.Publishes(await owner.CreatesTeam(), Written.Id);
        await Score("Strong candidate", "StrongYes", ("Form.Found", "0 0"));
        await Score("Weak applicant", "StrongNo", [.. "0123".Select(point => ("Form.Found", $"0 {point}"))]);
        var parts = set.Split('/');
        var section = new SetSection("Typo fixed", 1, 30, IsShuffled: false, [new FixedPart(Written.Id)]);
        await app.Services.GetRequiredService<QuestionSets>().Save(
            owner.Id, Guid.Parse(parts[2]), Guid.Parse(parts[4]), "Senior", new SetDefinition([section], []), Cancel);
        await Score("Partial person", "Yes");

        Assert.Matches(
            "(?s)Strong candidate.*25%.*Partial person[^%]*0 of 1 scored.*Weak applicant.*100%",
            await Read(owner.Browser, $"{set}/interviews"));

        async Task Score(string name, string recommendation, params (string, string)[] fields)
        {
            using var started = await owner.Sends(
                $"{set}/interviews", "start-interview", ("name", name), ("panel", $"{owner.Id}"));
            using var scored = await owner.Sends(
                started.Target()!, "scorecard", [("Form.Recommendation", recommendation), .. fields]);
        }
    }

    [Fact]
    public async Task Someone_who_is_added_to_the_panel_owes_a_scorecard()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var colleague = await owner.Invites(team, TeamRole.Reviewer);
        var interview = await Start(owner, await owner.Publishes(team, Written.Id));
        Assert.DoesNotContain("Score Some Name", await Read(colleague.Browser, team), StringComparison.Ordinal);

        using var saved = await owner.Browser.Submit(
            interview, "form:has([value=panel])", ("panel", $"{owner.Id}"), ("panel", $"{colleague.Id}"));

        Assert.Contains("Score Some Name", await Read(colleague.Browser, team), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refused_change_of_the_panel_is_shown_in_its_form_on_the_first_step()
    {
        var owner = await Member.Register(app);
        var interview = await Start(owner, await owner.Publishes(await owner.CreatesTeam(), Written.Id));

        using var refused = await owner.Sends(interview, "panel");

        var page = await refused.Page();
        Assert.NotNull(page.QuerySelector("live-interview[first-step='0'] .interview-settings[open] [role=alert]"));
        Assert.Empty(page.QuerySelectorAll("[name=panel][checked]"));
    }

    [Fact]
    public async Task Only_a_member_who_has_checked_the_box_cancels_an_interview()
    {
        var (owner, stranger) = (await Member.Register(app), await Member.Register(app));
        var interview = await Start(owner, await owner.Publishes(await owner.CreatesTeam(), Written.Id));

        using var unsure = await owner.Sends(interview, "cancel");
        using var foreign = await stranger.Browser.SubmitEarlierForm(interview, "cancel", ("sure", "on"));
        Assert.DoesNotContain("was canceled", await Read(owner.Browser, interview), StringComparison.Ordinal);
        using var canceled = await owner.Sends(interview, "cancel", ("sure", "on"));

        Assert.Contains("was canceled", await Read(owner.Browser, interview), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scorecard_for_an_interview_that_is_gone_gives_its_texts_back()
    {
        var owner = await Member.Register(app);
        var interview = $"{await owner.CreatesTeam()}/interviews/{Guid.NewGuid()}";

        using var refused = await owner.Browser.SubmitEarlierForm(
            interview, "scorecard", ("Form.Notes[0]", "Hesitant"), ("Form.Summary", "Good overall"));

        Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        Assert.Equal("Hesitant Good overall", (await refused.Page()).Read("#typed-text"));
    }

    [Fact]
    public async Task A_known_address_with_another_name_is_a_question()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var form = $"{await owner.Publishes(team, Written.Id)}/interviews";
        (string, string)[] fields = [("email", "jobs@example.org"), ("panel", $"{owner.Id}")];
        using var first = await owner.Sends(form, "start-interview", [("name", "Ana"), .. fields]);

        using var asked = await owner.Sends(form, "start-interview", [("name", "Bo"), .. fields]);
        using var second = await owner.Sends(form, "start-interview", [("name", "Bo"), ("same", "new"), .. fields]);

        Assert.Matches("Ana", (await asked.Page()).QuerySelector("label:has([name=same])")!.TextContent);
        var list = await owner.Browser.Page($"{team}/candidates?sort=name");
        Assert.Equal(["Ana", "Bo"], list.QuerySelectorAll(".name-cell b").Select(name => name.TextContent));
    }

    [Fact]
    public async Task A_similar_name_is_offered_before_anything_is_saved()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        await Start(owner, await owner.Publishes(team, Written.Id));
        var form = $"{await owner.Publishes(team, Written.Id)}/interviews";
        (string, string)[] fields = [("name", "some  name"), ("panel", $"{owner.Id}"), ("mock", "url-shortener")];

        using var asked = await owner.Sends(form, "start-interview", fields);
        var known = (await asked.Page()).QuerySelector("[name=same]")!.GetAttribute("value")!;
        using var started = await owner.Sends(form, "start-interview", [("same", known), .. fields]);

        var list = await owner.Browser.Page($"{team}/candidates");
        Assert.Equal(2, Assert.Single(list.QuerySelectorAll("tbody tr")).QuerySelectorAll(".round").Length);
        Assert.Contains("Describe your design", await Read(owner.Browser, started.Target()!), StringComparison.Ordinal);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task An_older_tab_drops_nothing_that_another_one_saved(bool wasSubmitted)
    {
        var owner = await Member.Register(app);
        var interview = await Start(owner, await owner.Publishes(await owner.CreatesTeam(), Written.Id));
        var olderTab = (await owner.Browser.Page(interview)).QuerySelectorAll("#scorecard [type=hidden]")
            .Select(field => (Name: field.GetAttribute("name")!, Value: field.GetAttribute("value")!)).ToList();
        (string Name, string Value)[] newer =
            [("Form.Found", "0 1"), ("Form.Summary", "Newer"), ("Form.Recommendation", "Yes")];
        var draftName = olderTab.Single(field => field.Name == "draft").Value.Split(' ', 2)[1];
        var fields = newer.ToDictionary(field => field.Name, field => new[] { field.Value }, StringComparer.Ordinal);
        using var saved = wasSubmitted
            ? await owner.Sends(interview, "scorecard", newer)
            : await owner.Browser.PutAsJsonAsync(
                new Uri(DraftEndpoints.GetFormUrl(draftName), UriKind.Relative), new { fields }, Cancel);

        using var answer = await owner.Browser.Post(
            interview, [.. olderTab, ("Form.Found", "0 0"), ("Form.Summary", "Older"), ("Form.Recommendation", "Yes")]);

        var page = await answer.Page();
        Assert.Equal("Newer\n\nOlder", page.QuerySelector("[name='Form.Summary']")!.TextContent);
        var points = page.QuerySelectorAll("[name='Form.Found'][checked]").Select(box => box.GetAttribute("value"));
        Assert.Equal(["0 0", "0 1"], points);
        Assert.Equal(wasSubmitted ? "1" : "0", page.QuerySelector("[name='Form.Version']")!.GetAttribute("value"));
    }

    [Fact]
    public async Task Scorecards_are_in_the_teams_export_and_in_the_api()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var interview = await Start(owner, await owner.Publishes(team, Written.Id));
        using var scored = await owner.Sends(
            interview, "scorecard", ("Form.Found", "0 1"), ("Form.Recommendation", "StrongYes"));
        var key = await app.Services.GetRequiredService<ApiKeys>()
            .Create(owner.Id, Guid.Parse(team.Split('/')[^1]), "Reports", ApiScopes.ReadResults, Cancel);
        var client = app.CreateClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", key.Succeeded());

        var page = await client.GetFromJsonAsync<JsonElement>("/api/v1/interviews", Cancel);

        var card = page.GetProperty("items")[0].GetProperty("scorecards")[0];
        Assert.Equal("strongYes", card.GetProperty("recommendation").GetString());
        Assert.Equal(0.25, card.GetProperty("answers")[0].GetProperty("points").GetDouble());
        Assert.Matches("Some Name.*Strong yes", await Download(owner, $"{team}/scorecards.csv"));
    }

    [Fact]
    public void A_key_has_the_letters_of_the_options_as_they_are_printed()
    {
        var question = Bank.Questions.OfType<ChoiceQuestion>().First(choice => choice.Kind == "single-choice");
        var kind = QuestionKinds.Get(question);
        var order = PracticeOrder.Compute(question);

        var letter = Assert.Single(kind.DescribeKey(question, order));

        Assert.Equal(question.RightAnswer.Plain, kind.ListSpokenOptions(question, order).ElementAt(letter - 'A').Plain);
    }

    private static async Task<string> Start(Member member, string set, params Member[] colleagues)
    {
        var panel = colleagues.Prepend(member).Select(interviewer => ("panel", $"{interviewer.Id}"));
        using var started = await member.Sends(
            $"{set}/interviews", "start-interview", [("name", "Some Name"), ("same", "new"), .. panel]);
        return started.Target()!;
    }

    private static async Task<string> Read(HttpClient browser, string url) =>
        (await browser.Page(url)).QuerySelector("main")!.TextContent;

    private static Task<string> Download(Member member, string url) =>
        member.Browser.GetStringAsync(new Uri(url, UriKind.Relative), TestContext.Current.CancellationToken);
}
