using System.Net;
using AngleSharp.Html.Dom;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Leaks;
using Interview.Questions;
using Interview.Questions.Kinds.Open;
using Interview.Web.Hiring.Reports;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>Tests the pages for grading, setting the passing score, and replacing a question.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class DecidingPageTests(TeamApp app)
{
    private const string Choice = "replication/overlap";
    private const string Claim = "replication/claim";

    private static readonly string Answer = OpenQuestion.Submission("", "Two <quorums> share a replica.");

    [Fact]
    public async Task A_reviewer_marks_answer_after_answer_without_names_and_then_sees_the_marks_of_others()
    {
        var team = await HiringTeam.Create(app);
        var reviewer = await team.Gets(TeamRole.Reviewer);
        var assessment = await team.Assesses(TeamApp.Written);
        var grading = $"{assessment}/marking";
        Assert.Equal(["One reviewer for each answer"], Texts(await team.Browser.Page(grading), "#reviewers"));
        using var switched = await team.Browser.Submit(grading, "[name=reviewers]", ("reviewers", "2"));
        var report = await team.AddAttempt(assessment, "Some Name", Answer);
        await team.AddAttempt(assessment, "Some Name", Answer);
        await Mark(team.Browser, assessment, "0", "1");
        await Mark(team.Browser, assessment, "0", "1");

        foreach (var address in new[] { assessment, report, $"{assessment}/mark", $"{assessment}/marking" })
        {
            Assert.DoesNotContain(
                "Some Name", (await reviewer.Page(address)).Body!.TextContent, StringComparison.Ordinal);
        }

        Assert.Equal(["Grade 2 answers"], Texts(await reviewer.Page(assessment), "main a[href$='/mark']"));
        Assert.Null((await reviewer.Page(report)).QuerySelector("#reviews"));
        var second = await Mark(reviewer, assessment, "0");
        Assert.Equal(["Answer 2 of 2", "Two <quorums> share a replica."], Texts(second, "#answer, blockquote"));
        var back = await reviewer.Page(second.QuerySelector(".marking form a")!.GetAttribute("href")!);
        Assert.Equal("0", Assert.Single(back.QuerySelectorAll("[name=found][checked]")).GetAttribute("value"));
        Assert.Equal(["No answer is waiting for you"], Texts(await Mark(reviewer, assessment, "0"), "h1"));

        Assert.Equal(
            ["Some Name", "Something in parts: 0.67 of 1", "Something in parts: 0.33 of 1"],
            Texts(await reviewer.Page(report), "h1, section[aria-labelledby=reviews] li"));
        Assert.Equal(
            ["Your reviewers agree on 4 of 6 points."],
            Texts(await reviewer.Page($"{assessment}/marking"), "#agreement"));
        await (await team.Gets(TeamRole.Viewer)).Page($"{assessment}/mark", HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_reviewer_who_will_not_mark_sees_the_ranking()
    {
        var team = await HiringTeam.Create(app);
        var reviewer = await team.Gets(TeamRole.Reviewer);
        var assessment = await team.Assesses(TeamApp.Written);
        await team.AddAttempt(assessment, "Some Name", Answer);

        using var said = await reviewer.Submit($"{assessment}/marking", "form:has([value=off])", ("marks", "off"));

        Assert.Equal(["Some Name"], Texts(await reviewer.Page(assessment), ".name-cell b"));
    }

    [Fact]
    public async Task A_stage_of_a_mock_interview_is_marked_by_its_rubric_and_a_team_of_one_needs_one_mark()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(TeamApp.Stage);
        var report = await team.AddAttempt(assessment, "Some Name", Answer);

        var before = await team.Browser.Page($"{assessment}/mark");
        await Mark(team.Browser, assessment, "0", "2");

        Assert.Equal(["Weighs speed.", "Weighs safety.", "Names a quorum."], Texts(before, ".point span"));
        Assert.Equal(
            ["Follow-ups: Walk me through a lost read: 0.67 of 1"],
            Texts(await team.Browser.Page(report), "section[aria-labelledby=reviews] li"));
        Assert.Equal(["Advance", "Decline"], Texts(await team.Browser.Page(assessment), ".round-status button"));
    }

    [Fact]
    public async Task Three_colleagues_estimate_and_the_ranking_has_groups_also_behind_a_link()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice, Claim);
        await team.AddAttempt(assessment, "All right", "0", "false");
        await team.AddAttempt(assessment, "Half right", "0", "true");
        await team.AddAttempt(assessment, "Nothing right", "1", "true");

        foreach (
            var colleague in new[]
            {
                team.Browser, await team.Gets(TeamRole.Curator), await team.Gets(TeamRole.Reviewer),
            })
        {
            var estimates = $"{assessment}/marking?view=estimates";
            var prompt = (await colleague.Page($"/teams/{team.Id}")).QuerySelector($"a[href='{estimates}']");
            Assert.Equal(colleague != team.Browser, prompt is not null);
            using var first = await colleague.Submit(estimates, "main form", ("estimate", "4"));
            using var last = await colleague.Submit(first.Target()!, "main form", ("estimate", "6"));
            Assert.Equal(estimates, last.Target());
        }

        var page = await team.Browser.Page(assessment);
        Assert.Equal(["Above the passing score 1", "Too close to call 1"], Texts(page, ".group-cell")[..2]);
        Assert.Equal(["1 of 2 points"], Texts(page, "[aria-labelledby=line] .big"));
        Assert.Contains("margin of error: ±0.7 points", page.Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal(
            ["Above the passing score", "All right", "Too close to call", "Half right"],
            Texts(await app.CreateClient().Page(await team.Shares(assessment)), ".ranking tbody th")[..4]);
    }

    [Fact]
    public async Task A_manager_alone_can_decide_halfway_through_grading()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(TeamApp.Written, TeamApp.Stage);
        var report = await team.AddAttempt(assessment, "Some Name", Answer, Answer);
        Assert.Equal(["Grade 2 answers"], Texts(await team.Browser.Page(assessment), "main a[href$='/mark']"));

        await Mark(team.Browser, assessment, "0", "1", "2");

        Assert.Equal(["1"], Texts(await team.Browser.Page(assessment), ".points strong"));
        Assert.Equal(["Test answers", "Decision on the test"], Texts(await team.Browser.Page(report), "main h2")[..2]);
    }

    [Fact]
    public async Task A_refused_passing_score_keeps_what_was_entered()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice);

        using var score = await team.Browser.Submit(assessment, ".passing-score", ("points", "70"));

        Assert.Equal("70", (await score.Page()).QuerySelector("[aria-invalid]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task A_comment_that_is_too_long_is_refused_and_given_back()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(TeamApp.Written);
        await team.AddAttempt(assessment, "Some Name", Answer);
        var comment = new string('x', 4001);

        using var sent = await team.Browser.Submit(
            $"{assessment}/mark", ".marking form", ("found", "0"), ("comment", comment));

        var page = await sent.Page();
        Assert.Equal(["A comment can have up to 4,000 characters."], Texts(page, "main .callout[role=alert]"));
        Assert.Equal([comment], Texts(page, "main textarea"));
        Assert.Equal("0", Assert.Single(page.QuerySelectorAll("[name=found][checked]")).GetAttribute("value"));
    }

    [Theory]
    [InlineData(TeamRole.Reviewer, "This answer doesn't need another grade.")]
    [InlineData(TeamRole.Viewer, "Your grade wasn't saved.")]
    public async Task A_grade_that_is_late_or_not_allowed_gives_its_comment_back(TeamRole role, string message)
    {
        var team = await HiringTeam.Create(app);
        var colleague = await team.Gets(role);
        var assessment = await team.Assesses(TeamApp.Written);
        var report = await team.AddAttempt(assessment, "Some Name", Answer);
        var fields = ListHiddenFields(await team.Browser.Page($"{assessment}/mark"));
        await Mark(team.Browser, assessment, "0");

        using var late = await colleague.Post($"{assessment}/mark", [.. fields, ("comment", "Vague")]);

        Assert.Equal([message, "Vague"], Texts(await late.Page(), "main [role=alert], main textarea"));
        Assert.DoesNotContain("Vague", (await team.Browser.Page(report)).Read("main"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_grade_from_an_older_tab_goes_to_the_answer_that_it_showed()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(TeamApp.Written);
        await team.AddAttempt(assessment, "Some Name", Answer);
        await team.AddAttempt(assessment, "Other Name", Answer);
        var fields = ListHiddenFields(await team.Browser.Page($"{assessment}/mark"));
        await Mark(team.Browser, assessment, "0");

        using var sent = await team.Browser.Post($"{assessment}/mark", [.. fields, ("comment", "Vague")]);

        Assert.Equal(["Answer 2 of 2"], Texts(await team.Browser.Page(sent.Target()!), "#answer"));
        Assert.Equal(["Vague"], Texts(await team.Browser.Page($"{sent.Target()}&answer=1"), "main textarea"));
    }

    [Fact]
    public void A_worn_question_gets_a_successor_of_its_topic()
    {
        var bank = app.Services.GetRequiredService<QuestionBank>();
        var seen = new Dictionary<string, Exposure>(StringComparer.Ordinal);

        var successor = ReplacementQuestions.Find(bank.Find(Choice)!, bank.Questions, seen)!;
        seen[successor.Id] = new Exposure(100, [], null);

        Assert.Equal(TeamApp.Varied, successor.Id);
        Assert.NotEqual(successor.Id, ReplacementQuestions.Find(bank.Find(Choice)!, bank.Questions, seen)?.Id);
    }

    private static async Task<IHtmlDocument> Mark(HttpClient browser, string assessment, params string[] found)
    {
        using var sent = await browser.Submit(
            $"{assessment}/mark", ".marking form", [.. found.Select(point => ("found", point))]);
        return await browser.Page(sent.Target()!);
    }

    private static IEnumerable<(string, string)> ListHiddenFields(IHtmlDocument page) =>
        page.QuerySelectorAll(".marking :is([name=_handler], [name=attempt], [name=place])")
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!));

    private static string[] Texts(IHtmlDocument page, string selector) =>
        [.. page.QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];
}
