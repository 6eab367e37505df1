using AngleSharp.Html.Dom;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;

namespace Interview.Web.Tests.Shared;

/// <summary>A page that hands out a link says so if the link works only on this computer.</summary>
[Collection(nameof(SharedApp))]
public sealed class LocalLinkTests(App app)
{
    private const string Notice = "work only on this computer";

    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("https://localhost", true)]
    [InlineData("https://127.0.0.1:5080", true)]
    [InlineData("https://[::1]:5080", true)]
    [InlineData("https://interview.localhost", true)]
    [InlineData("https://interview.example.org", false)]
    public async Task A_friends_invitation_has_the_notice_only_at_a_local_address(string address, bool isLocal)
    {
        _browser.BaseAddress = new Uri(address);

        var lobby = await _browser.Page(await _browser.StartMock(("partner", "candidate")));

        Assert.Equal(isLocal, lobby.Read("#moves").Contains(Notice, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_report_has_the_notice_before_its_link_is_created_and_the_notice_leads_to_the_manual()
    {
        var room = await _browser.StartWith(app.CreateClient());
        using var ended = await _browser.Post($"{room}/act", ("act", "end"));

        var report = await _browser.Page($"{room}/report");

        Assert.Contains(Notice, report.Read("#share"), StringComparison.Ordinal);
        var help = report.QuerySelector("#share a")!.GetAttribute("href")!.Split('#');
        Assert.NotNull((await _browser.Page(help[0])).GetElementById(help[1]));
    }

    [Theory, InlineData("/embed"), InlineData("/sandbox")]
    public async Task A_simulations_link_has_the_notice(string page) => AssertNotice(await _browser.Page(page));

    [Fact]
    public async Task A_link_to_checked_code_has_the_notice()
    {
        var code = (await _browser.Page("/try/code?example=lost-update")).QuerySelector("textarea")!.TextContent;

        using var answer = await _browser.Submit("/try/code", "form.code-sheet", ("code", code));

        AssertNotice(await answer.Page());
    }

    [Fact]
    public async Task A_link_to_a_drawn_log_has_the_notice()
    {
        var example = (await _browser.Page("/try/log")).QuerySelector("form.try-form textarea")!.TextContent;

        using var answer = await _browser.Submit("/try/log", "form.try-form", ("text", example));

        AssertNotice(await answer.Page());
    }

    [Fact]
    public async Task A_plans_calendar_has_the_notice()
    {
        const string Plan = "/plans/interview";
        var date = DateOnly.FromDateTime(app.Clock.GetUtcNow().UtcDateTime).AddDays(7);

        using var planned = await _browser.Submit(Plan, ".interview-form", ("date", $"{date:O}"));

        AssertNotice(await _browser.Page(Plan));
    }

    [Fact]
    public async Task A_teams_links_have_the_notice()
    {
        var owner = await Member.Register(app);
        var team = await owner.CreatesTeam();
        var set = await owner.Publishes(team, "replication/quorum-overlap");
        var invite = await owner.Assesses(team, set);

        using var member = await owner.Sends($"{team}/members", "invite", ("role", "Reviewer"));
        using var candidate = await owner.Sends(invite, "invite", ("people", "name@example.org"));
        using var everyone = await owner.Sends(invite, "open", ("most", "3"));
        using var interview = await owner.Sends(
            $"{set}/interviews", "start-interview", ("name", "Ann"), ("same", "new"), ("panel", $"{owner.Id}"));

        AssertNotice(await member.Page());
        AssertNotice(await candidate.Page());
        AssertNotice(await everyone.Page());
        AssertNotice(await owner.Browser.Page(interview.Target()!));
    }

    private static void AssertNotice(IHtmlDocument page) =>
        Assert.Contains(Notice, page.Read("main"), StringComparison.Ordinal);
}
