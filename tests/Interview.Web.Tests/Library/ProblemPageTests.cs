using System.Net;
using Interview.Data.Problems;
using Interview.Web.Library.ProblemReports;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Library;

public sealed class ProblemPageTests(ProblemPageTests.CuratedApp app) : IClassFixture<ProblemPageTests.CuratedApp>
{
    private const string Curator = "curator@example.org";
    private const string Form = "/report/question/replication/quorum-overlap";
    private const string List = "/coverage/reports";

    [Fact]
    public async Task A_report_needs_no_account_and_a_curator_reads_and_closes_it()
    {
        var (browser, curator) = (app.CreateClient(), app.CreateClient());
        using var registered = await curator.Submit(
            "/account/register", "main form", ("email", Curator), ("password", Owner.Password));
        await app.Query("UPDATE accounts SET email_confirmed = 1 WHERE email = $email", ("$email", Curator));
        const string Text = "<i>Option 2</i>\nis right, too.";

        using var answer = await browser.Submit(Form, "main form", ("kind", "Unclear"), ("text", Text));

        Assert.Contains("Thanks for your report", await answer.Text(), StringComparison.Ordinal);
        var page = await curator.Page(List);
        Assert.Equal("1 open report", page.QuerySelector("h1")!.TextContent);
        Assert.Equal("/questions/replication/quorum-overlap", page.QuerySelector("h2 a")!.GetAttribute("href"));
        Assert.Equal(Text, page.QuerySelector(".typed")!.TextContent);

        using var closed = await curator.Submit(List, "main form", ("closed", "on"));
        Assert.Equal(List, closed.Target());
        Assert.Equal("No open reports", (await curator.Page(List)).QuerySelector("h1")!.TextContent);

        var form = page.QuerySelector("main [name=_handler]")!.GetAttribute("value")!;
        using var reopened = await curator.SubmitEarlierForm(List, form, ("closed", "off"));
        Assert.Equal("1 open report", (await curator.Page(reopened.Target()!)).Read("h1"));
        using var closedAgain = await curator.SubmitEarlierForm(List, form, ("closed", "on"));
    }

    [Fact]
    public async Task Nobody_else_reads_or_closes_reports()
    {
        var reports = app.Services.GetRequiredService<ProblemReports>();
        var cancel = TestContext.Current.CancellationToken;
        await reports.Send("question/replication/lag", ProblemKind.Typo, "A secret typo", cancel);
        var report = (await reports.ListOpen(1, 100, cancel)).Single(it => it.Text == "A secret typo");
        var visitor = app.CreateClient();
        var other = app.CreateClient();
        await other.Register();
        var unconfirmed = app.CreateClient();
        using var registered = await unconfirmed.Submit(
            "/account/register", "main form", ("email", "ada@example.org"), ("password", Owner.Password));

        foreach (var browser in new[] { visitor, other, unconfirmed })
        {
            var page = await browser.Page(List);
            Assert.DoesNotContain("A secret typo", page.Body!.TextContent, StringComparison.Ordinal);
            using var closed = await browser.SubmitEarlierForm(List, $"close-{report.Id}", ("closed", "on"));
            Assert.Equal(HttpStatusCode.BadRequest, closed.StatusCode);
        }

        Assert.Contains(report, await reports.ListOpen(1, 100, cancel));
        await reports.Close(report.Id, true, cancel);
    }

    [Theory]
    [InlineData("")]
    [InlineData(" \n ")]
    [InlineData(null)]
    public async Task A_report_without_words_or_with_too_many_is_sent_back_with_what_was_typed(string? text)
    {
        text ??= new string('x', ProblemReports.MaxTextLength + 1);

        using var answer = await app.CreateClient().Submit(Form, "main form", ("kind", "Typo"), ("text", text));

        var page = await answer.Page();
        var problem = page.QuerySelector("[role=alert]")!.TextContent;
        Assert.Contains("1 to 1000 characters", problem, StringComparison.Ordinal);
        Assert.Equal(text.Trim(), page.QuerySelector("textarea")!.TextContent);
        Assert.Equal("Typo", page.QuerySelector("option[selected]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task What_the_bank_does_not_have_takes_no_report() =>
        await app.CreateClient().Page("/report/question/no/such", HttpStatusCode.NotFound);

    [Fact]
    public async Task One_address_can_send_only_so_many_reports_an_hour()
    {
        await using var own = new CuratedApp();
        var browser = own.CreateClient();
        for (var number = 0; number < ProblemReportLimiter.MaxPerHour; number++)
        {
            using var taken = await browser.Submit(Form, "main form", ("text", $"Report {number}"));
            Assert.Contains("Thanks", await taken.Text(), StringComparison.Ordinal);
        }

        using var refused = await own.CreateClient().Submit(Form, "main form", ("text", "One more"));

        Assert.Contains("try again in an hour", await refused.Text(), StringComparison.Ordinal);
        Assert.Equal(ProblemReportLimiter.MaxPerHour, await own.Count("problem_reports"));
    }

    public sealed class CuratedApp : App
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("Site:Curators", $"ada@example.org, {Curator}");
        }
    }
}
