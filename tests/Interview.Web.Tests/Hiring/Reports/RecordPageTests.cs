using System.Net;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Shortcuts;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring.Reports;

[Collection(nameof(SharedSmallApps))]
public sealed class RecordPageTests(TeamApp app)
{
    private const string Choice = "replication/overlap";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_log_names_the_candidate_the_change_and_the_reason_and_has_every_download()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice);
        var report = await team.AddAttempt(assessment, "Ann <b>Lee", "0");
        await Decide(team, report, Decision.Decline, "=Too slow");
        await Get(team.Browser, $"{assessment}/export.csv");

        var table = await Get(team.Browser, $"{assessment}/table.csv");
        var file = await Get(team.Browser, $"{report}/file.html");
        var log = await Get(team.Browser, $"/teams/{team.Id}/log.csv?assessment={Last(assessment)}");
        var page = (await team.Browser.Page($"/teams/{team.Id}/log")).QuerySelector(".audit-log")!.TextContent;

        Assert.Equal(
            "Candidate,Your ID,Points,Points possible,Final,Group,Decision,1. "
            + "What W+R>N guarantees\n1,,1,1,yes,,Decline,1\n",
            table.ReplaceLineEndings("\n"));
        Assert.All(
            ["Ann &lt;b&gt;Lee", "At least one replica.", "Reason: =Too slow", "Names and scores were downloaded, by"],
            words => Assert.Contains(words, file, StringComparison.Ordinal));
        Assert.Contains(
            "Declined a candidate,Senior engineer,1,Ann <b>Lee,Open,Decline,\"'=Too slow\"",
            log,
            StringComparison.Ordinal);
        Assert.DoesNotContain("Created the team", log, StringComparison.Ordinal);
        Assert.All(
            [
                "Ann <b>Lee (candidate 1), Senior engineer", "Open → Decline", "Downloaded the results",
                "Downloaded the table", "Downloaded a candidate's file", "Downloaded the audit log",
            ],
            words => Assert.Contains(words, page, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Candidates_download_their_file_and_are_asked_for_their_groups_after_the_decision()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice);
        var key = await team.Invites(assessment, "Ann");
        var (link, browser) = ($"/assess/{key}", app.CreateClient());
        var visitor = (await Member.FindByEmail(app, browser, await browser.Register())).Id;
        var candidate = await team.Answers(visitor, key, "1");
        await Decide(team, $"{candidate}/report", Decision.Decline, "Missed the quorum");
        var before = await Get(browser, "/account/data.json");
        Assert.Null((await browser.Page(link)).QuerySelector("#groups-heading"));

        await app.Services.GetRequiredService<DecisionMessages>().Send(
            team.Owner, team.Id, new(Decision.Decline, "Sorry", [candidate]), Cancel);
        using var counted = await browser.Submit(link, "form.account-form", ("gender", "Woman"), ("origin", ""));
        var file = await Get(browser, (await browser.Page(link)).QuerySelector("a[download]")!.GetAttribute("href")!);

        Assert.Contains("Possibly nothing.", before, StringComparison.Ordinal);
        Assert.DoesNotContain("Missed the quorum", before, StringComparison.Ordinal);
        Assert.Contains("Decline. Reason: Missed the quorum", file, StringComparison.Ordinal);
        Assert.DoesNotContain("At least one replica.", file, StringComparison.Ordinal);
        Assert.DoesNotContain("@example.org", file, StringComparison.Ordinal);
        Assert.Contains(
            "Your answers are counted.", (await browser.Page(link)).Body!.TextContent, StringComparison.Ordinal);
        await Get(app.CreateClient(), $"{link}/file.html", HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task No_address_of_an_assessment_answers_a_viewer_until_an_owner_gives_it_to_them()
    {
        var team = await HiringTeam.Create(app);
        var (given, other) = (await team.Assesses(Choice), await team.Assesses(Choice));
        var report = await team.AddAttempt(other, "Ann", "0");
        var (viewer, id) = await team.Joins(TeamRole.Viewer);

        using var saved = await team.Browser.Submit(
            $"/teams/{team.Id}/members", $"form:has([value='assessments-{id}'])", ("assessment", Last(given)));

        await viewer.Page(given);
        await Get(viewer, $"{given}/table.xlsx");
        Assert.DoesNotContain(other, await Get(viewer, $"/teams/{team.Id}"), StringComparison.Ordinal);
        Assert.Contains($"{other}/export.csv", Addresses(other, report));
        foreach (var address in Addresses(other, report))
        {
            await Get(viewer, address, HttpStatusCode.NotFound);
        }

        var members = await app.Services.GetRequiredService<TeamStore>().Find(team.Owner, team.Id, Cancel);
        Assert.Equal([Guid.Parse(Last(given))], members!.Members.Single(member => member.Id == id).Assessments);
    }

    [Fact]
    public async Task A_date_of_deletion_within_a_year_is_warned_of()
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses(Choice);

        foreach (var page in (string[])["", "/terms"])
        {
            Assert.Contains(
                "less than a year", await Get(team.Browser, assessment + page), StringComparison.Ordinal);
        }
    }

    private static string Last(string address) => address.Split('/')[^1];

    private static async Task<string> Get(HttpClient browser, string address, HttpStatusCode status = HttpStatusCode.OK)
    {
        using var answer = await browser.GetAsync(new Uri(address, UriKind.Relative), Cancel);
        Assert.True(answer.StatusCode == status, $"{address} answers {answer.StatusCode}.");
        return await answer.Content.ReadAsStringAsync(Cancel);
    }

    /// <summary>Every page and download below an assessment.</summary>
    private List<string> Addresses(string assessment, string report) =>
    [
        .. from endpoint in app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
           let parts = endpoint.RoutePattern.RawText!.Trim('/').Split('/')
           where parts is ["teams", _, "assessments", ['{', ..], ..]
           where endpoint.Metadata.GetMetadata<ComponentTypeMetadata>() is not null
               || endpoint.Metadata.GetMetadata<HttpMethodMetadata>()!.HttpMethods.Contains(
                   "GET", StringComparer.Ordinal)
           select string.Join('/', parts.Skip(4)
               .Select(part =>
                   part.StartsWith('{')
                       ? report.Split('/')[^2]
                       : part.Replace("{format}", "csv", StringComparison.Ordinal))
               .Prepend(assessment)),
    ];

    private async Task Decide(HiringTeam team, string report, Decision decision, string reason) =>
        (await app.Services.GetRequiredService<CandidateDecisions>().Decide(
            team.Owner, team.Id, Guid.Parse(report.Split('/')[^2]), decision, reason, Cancel)).Succeeded();
}
