using System.Net;
using AngleSharp.Html.Dom;
using CsvHelper;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Questions.Kinds.Open;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Reports;

public sealed class ReportPageTests(TeamApp app) : IClassFixture<TeamApp>
{
    private const string Choice = "replication/overlap";
    private const string Claim = "replication/claim";

    private static readonly string Answer = OpenQuestion.Submission("", "Two quorums share a replica.");

    [Fact]
    public async Task Three_of_four_have_finished_and_the_best_comes_first()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice, Claim);
        await team.AddAttempt(assessment, "Nothing right", "1", "true");
        await team.AddAttempt(assessment, "All right", "0", "false");
        await team.AddAttempt(assessment, "Half right", "0", "true");
        await team.Invites(assessment, "Not yet here");

        var page = await team.Browser.Page(assessment);
        var byName = await team.Browser.Page($"{assessment}?show=decide&sort=name");

        Assert.Equal(["4 invited, 3 finished"], Texts(page, "#counts"));
        Assert.Equal(["All right", "Half right", "Nothing right", "Not yet here"], Texts(page, ".name-cell b"));
        Assert.Equal(["2", "1", "0"], Texts(page, ".points strong"));
        Assert.Equal(["All right", "Half right", "Nothing right"], Texts(byName, ".name-cell b"));
        Assert.Empty(Texts(await team.Browser.Page($"{assessment}?show=decided"), ".name-cell b"));
    }

    [Fact]
    public async Task A_ranking_has_fifty_on_a_page_for_the_team_and_behind_a_link()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice);
        await team.AddAttempt(assessment, "Last by score", "1");
        await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => team.AddAttempt(assessment, "Some Name", "0")));

        var byName = await team.Browser.Page($"{assessment}?sort=name");
        var second = await team.Browser.Page($"{assessment}?page=9");
        var shared = await app.CreateClient().Page($"{await team.Shares(assessment)}?page=2");

        Assert.Equal(50, byName.QuerySelectorAll("td.name-cell").Length);
        Assert.Equal("Last by score", Texts(byName, ".name-cell b").First());
        Assert.Equal(["Last by score"], Texts(second, ".name-cell b"));
        Assert.Equal(["Last by score"], Texts(shared, ".ranking tbody th"));
    }

    [Fact]
    public async Task A_decision_has_a_reason_and_the_reports_show_both()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice);
        var report = await team.AddAttempt(assessment, "Some Name", "0");

        Assert.StartsWith("Enter a reason", await Decide(" "), StringComparison.Ordinal);
        Assert.Null(await Decide("Knows <quorums>."));

        Assert.Contains("Knows <quorums>.", Texts(await team.Browser.Page(report), "blockquote"));
        Assert.Equal(["Advanced"], Texts(await team.Browser.Page(assessment), "[data-decision]"));

        Task<string?> Decide(string reason) =>
            app.Decide(team.Owner, team.Id, Guid.Parse(report.Split('/')[^2]), Decision.Advance, reason);
    }

    [Fact]
    public async Task A_frozen_interview_is_hidden_from_a_grader_and_from_other_teams()
    {
        var team = await HiringTeam.Create(app);
        var reviewer = await team.Gets(TeamRole.Reviewer);
        var viewer = await team.Gets(TeamRole.Viewer);
        var report = await team.AddAttempt(await team.Assesses(TeamApp.Written), "Some Name", Answer);
        await AddFrozenInterview(report);

        var page = await viewer.Page(report);

        Assert.Equal(
            ["Clarify: 1 of 1 points", "Explain: not graded"], Texts(page, "section[aria-labelledby=interviews] li"));
        Assert.Equal(["Knows <quorums>."], Texts(page, "section[aria-labelledby=interviews] blockquote"));
        var whole = page.QuerySelector("section[aria-labelledby=interviews] a")!.GetAttribute("href")!;
        Assert.Contains("Met: Asks about reads.", Texts(await viewer.Page(whole), "p"));
        Assert.Null((await reviewer.Page(report)).QuerySelector("#interviews"));
        await reviewer.Page(whole, HttpStatusCode.NotFound);
        await (await HiringTeam.Create(app)).Browser.Page(whole, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Files_and_shared_links_have_the_interviews_that_their_reader_may_see()
    {
        var team = await HiringTeam.Create(app);
        var (viewer, reviewer) = (await team.Gets(TeamRole.Viewer), await team.Gets(TeamRole.Reviewer));
        var assessment = await team.Assesses(TeamApp.Written);
        await AddFrozenInterview(await team.AddAttempt(assessment, "=1+1", Answer));
        using var shared = await team.Browser.Submit(assessment, "form:has([name=days])", ("days", "7"));
        var link = new Uri((await shared.Page()).QuerySelector("#report-link")!.GetAttribute("value")!).PathAndQuery;

        Assert.Equal(["'=1+1: Clarify, 1 marked", "'=1+1: Answer, 0 marked"], await Stages(viewer));
        Assert.Empty(await Stages(reviewer));
        const string Shown = "section[aria-labelledby=interviews] li";
        Assert.Equal("Clarify: 1 of 1 points", Texts(await viewer.Page(link), Shown)[0]);
        Assert.Empty(Texts(await reviewer.Page(link), Shown));
        Assert.Empty(Texts(await app.CreateClient().Page(link), Shown));

        async Task<List<string>> Stages(HttpClient browser)
        {
            var address = new Uri($"{assessment}/export.csv?table=interviews", UriKind.Relative);
            var text = await browser.GetStringAsync(address, TestContext.Current.CancellationToken);
            using var table = CsvReader.FromText(text, new CsvReaderOptions());
            var stages = new List<string>();
            while (table.Read())
            {
                var (name, marked) = (table.GetString("Name"), table.GetString("Points marked"));
                stages.Add($"{name}: {table.GetString("Stage")}, {marked} marked");
            }

            return stages;
        }
    }

    [Fact]
    public async Task A_candidate_who_asks_for_it_is_gone_and_their_scores_stay_in_the_statistics()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice);
        var report = await team.AddAttempt(assessment, "Some Name", "0");

        using var unsure = await team.Browser.Submit(report, "form:has([value^=delete-])");
        Assert.StartsWith("Check the box", (await unsure.Page()).Read("[open] [role=alert]"), StringComparison.Ordinal);
        using var deleted = await team.Browser.Submit(report, "form:has([value^=delete-])", ("sure", "on"));

        Assert.Equal($"/teams/{team.Id}/candidates", deleted.Target());
        var list = await team.Browser.Page(deleted.Target()!);
        Assert.Equal("The candidate's data was deleted.", list.Read(".form-notice"));
        await team.Browser.Page(report, HttpStatusCode.NotFound);
        var statistics = await team.Browser.Page($"{assessment}/marking?view=questions");
        Assert.Equal(["1", "1 of 1"], Texts(statistics, ".item td")[..2]);
    }

    [Fact]
    public async Task Another_team_and_another_assessment_find_nothing()
    {
        var team = await HiringTeam.Create(app);
        var (assessment, other) = (await team.Assesses(Choice), await team.Assesses(Choice));
        var report = await team.AddAttempt(assessment, "Some Name", "0");
        var stranger = await HiringTeam.Create(app);
        var mixed = assessment.Replace($"{team.Id}", $"{stranger.Id}", StringComparison.Ordinal);

        await team.Browser.Page(
            report.Replace(assessment, other, StringComparison.Ordinal), HttpStatusCode.NotFound);
        foreach (var address in new[] { assessment, mixed })
        {
            foreach (var part in new[] { "", "/questions", "/share", "/export.csv", "/export.xlsx", "/export.json" })
            {
                await stranger.Browser.Page(address + part, HttpStatusCode.NotFound);
            }
        }

        await stranger.Browser.Page(report, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_shared_link_shows_scores_and_no_questions_until_it_is_withdrawn()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice);
        await team.AddAttempt(assessment, "Some Name", "0");
        using var created = await team.Browser.Submit(assessment, "form:has([name=days])", ("days", "7"));
        var shown = await created.Page();
        var link = new Uri(shown.QuerySelector("#report-link")!.GetAttribute("value")!).PathAndQuery;
        Assert.Contains("work only on this computer", shown.Read("main"), StringComparison.Ordinal);
        var manager = app.CreateClient();

        var page = await manager.Page(link);
        Assert.Equal(["Some Name"], Texts(page, ".ranking tbody th"));
        Assert.DoesNotContain("What W+R>N guarantees", page.Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal(0L, await app.Query(
            "SELECT count(*) FROM report_links WHERE key_hash = $key", ("$key", link.Split('/')[^1])));
        using var withdrawn = await team.Browser.Submit(assessment, "form:has([value^=revoke-])");

        Assert.Equal((assessment, "#share"), (withdrawn.Target(), withdrawn.Headers.Location!.Fragment));
        await manager.Page(link, HttpStatusCode.NotFound);
    }

    /// <summary>Stores a frozen interview, whose interviewer has since left, for the candidate of a report.</summary>
    private async Task AddFrozenInterview(string report)
    {
        const string Stored = """
            {
                "Report": {
                    "Title": "A lost read",
                    "Headline": "1 of 1 graded points",
                    "Sections": [
                        { "Title": "Clarify", "Score": "", "Lines": [{ "Label": "Met", "Text": "Asks about reads." }] }
                    ]
                },
                "Stages": [
                    { "Name": "Clarify", "Title": "Clarify", "Met": 1, "Graded": 1 },
                    { "Name": "Answer", "Title": "Explain", "Met": 0, "Graded": 0 }
                ],
                "Notes": "Knows <quorums>."
            }
            """;
        await app.Query(
            """
            INSERT INTO live_interviews (id, candidate_id, set_id, version, items, key, created_at, created_by,
                started_at, ended_at, shows_widget, shows_board, frozen_report)
            VALUES ($id, upper($candidate), $none, 0, '[]', $id, 1, $id, 1, 2, 0, 0, $stored)
            """,
            ("$id", Guid.NewGuid()),
            ("$candidate", report.Split('/')[^2]),
            ("$none", Guid.Empty),
            ("$stored", Stored));
    }

    private static string[] Texts(IHtmlDocument page, string selector) =>
        [.. page.QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];
}
