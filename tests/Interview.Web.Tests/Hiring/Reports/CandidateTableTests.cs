using AngleSharp.Dom;
using Bunit;
using Bunit.Rendering;
using Interview.Data.Hiring;
using Interview.Data.Hiring.People.Table;
using Interview.Questions.Kinds.Open;
using Interview.Web.Hiring.People.Table;
using Interview.Web.Shared.Mud;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Reports;

[Collection(nameof(SharedSmallApps))]
public sealed class CandidateTableTests(TeamApp app)
{
    private const string Choice = "replication/overlap";
    private const string Names = "td.name-cell b";

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("sort=-name", "Cy Bo Ana")]
    [InlineData("sort=test", "Bo Ana Cy")]
    [InlineData("sort=-test", "Ana Bo Cy")]
    [InlineData("show=waiting", "Cy")]
    [InlineData("show=decide&q=bo", "Bo")]
    public async Task A_download_has_the_rows_of_the_table_in_its_order(string filter, string expected)
    {
        var team = await HiringTeam.Create(app);
        var test = await team.Assesses(Choice);
        await team.Answers(await team.Invites(test, "Ana", "ana@example.org"), "0");
        await team.Answers(await team.Invites(test, "Bo", "bo@example.org"), "1");
        await team.Invites(test, "Cy", "cy@example.org");

        foreach (var list in new[] { test, $"/teams/{team.Id}/candidates" })
        {
            var page = await team.Browser.Page($"{list}?{filter}");
            var rows = await Download(team.Browser, page);

            Assert.Equal(expected.Split(' '), Texts(page, Names));
            Assert.Equal(expected.Split(' '), rows.Select(row => row.Split(',')[0]));
        }

        var log = await team.Browser.Page($"/teams/{team.Id}/log");
        Assert.Contains("Downloaded a list of candidates", log.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_download_hides_what_the_table_hides_and_is_only_for_the_team()
    {
        var team = await HiringTeam.Create(app);
        var reviewer = await team.Gets(TeamRole.Reviewer);
        var test = await team.Assesses(TeamApp.Written);
        await team.Answers(await team.Invites(test, "=Ana", "ana@example.org"), OpenQuestion.Submission("", "Votes."));
        await team.Invites(test, "Bo", "bo@example.org");
        var list = $"/teams/{team.Id}/candidates";

        var blind = Assert.Single(await Download(reviewer, await reviewer.Page(list)));
        var named = await Download(team.Browser, await team.Browser.Page(list));
        using var refused = await (await HiringTeam.Create(app)).Browser
            .GetAsync(new Uri($"{list}.csv", UriKind.Relative), Cancel);

        Assert.StartsWith("Candidate 1,,", blind, StringComparison.Ordinal);
        Assert.Contains("'=Ana", named[0], StringComparison.Ordinal);
        Assert.Equal(System.Net.HttpStatusCode.NotFound, refused.StatusCode);
    }

    [Fact]
    public async Task Select_everyone_spans_the_pages_and_says_when_the_limit_cuts_it()
    {
        var team = await HiringTeam.Create(app);
        var test = await team.Assesses(Choice);
        await Task.WhenAll(Enumerable.Range(0, 203).Select(async number =>
            await team.Answers(await team.Invites(test, $"Person {number}", $"{number}@example.org"), "0")));
        await using var table = OpenTable(team, new CandidateQuery());

        await table.Change("th [type=checkbox]", true);
        await table.Expect(".decision-bar", "up to 200 together, so that leaves 3 for afterward");
        await table.Press("Next page");

        await table.Expect(".mud-table-pagination-caption", "51-100");
        await table.Expect(".decision-bar output", "200 selected");
        Assert.Equal(50, table.Page.FindAll("td [type=checkbox][checked]").Count);
    }

    [Fact]
    public async Task Choosing_a_set_and_changing_an_invitation_keep_the_filter()
    {
        var team = await HiringTeam.Create(app);
        var test = await team.Assesses(Choice);
        await team.Invites(test, "Omar", "o@example.org");
        await using var table = OpenTable(team, new CandidateQuery { State = StageState.Waiting, Search = "omar" });

        await table.Press("All sets");
        await table.Page.WaitForElementAsync($"a[href='{test}?show=waiting&q=omar']");
        await table.Press("More for Omar");

        await table.Page.WaitForElementAsync($"a[href^='/teams/{team.Id}/candidates?show=waiting&q=omar&test=']");
    }

    [Fact]
    public async Task A_candidates_page_shows_the_options_that_they_did_not_choose()
    {
        var team = await HiringTeam.Create(app);
        var test = await team.Assesses(Choice);
        var candidate = await team.Answers(await team.Invites(test, "Ana"), "0");

        var page = await team.Browser.Page($"{test}/candidates/{candidate}/report");

        var unchosen = Texts(page, ".answers [data-state=neutral] dd");
        Assert.NotEmpty(unchosen);
        Assert.DoesNotContain(Texts(page, ".answers dd")[0], unchosen, StringComparer.Ordinal);
    }

    private static List<string> Texts(IParentNode parent, string selector) =>
        [.. parent.QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];

    private static async Task<string[]> Download(HttpClient browser, IParentNode page)
    {
        var url = page.QuerySelector("a[href*='/candidates.csv']")!.GetAttribute("href")!;
        return (await browser.GetStringAsync(new Uri(url, UriKind.Relative), Cancel)).Trim().Split('\n')[1..];
    }

    private LivePage<ContainerFragment> OpenTable(HiringTeam team, CandidateQuery query) => new(app, context =>
    {
        context.JSInterop.SetupModule(invocation => invocation.Identifier == "import").Mode = JSRuntimeMode.Loose;
        return context.Render(builder =>
        {
            builder.OpenComponent<MudProviders>(0);
            builder.CloseComponent();
            builder.OpenComponent<CandidateGrid>(1);
            builder.AddComponentParameter(2, nameof(CandidateGrid.TeamId), team.Id);
            builder.AddComponentParameter(3, nameof(CandidateGrid.User), team.Owner);
            builder.AddComponentParameter(4, nameof(CandidateGrid.Query), query);
            builder.CloseComponent();
        });
    });
}
