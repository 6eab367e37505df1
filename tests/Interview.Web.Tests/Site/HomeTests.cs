using System.Globalization;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site;

public sealed class HomeTests(App app) : IClassFixture<App>
{
    private const string Plan = "/plans/interview";

    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task A_newcomer_is_asked_when_the_interview_is_and_gets_a_plan_for_that_date()
    {
        var form = await _browser.Page(Plan);
        Assert.Equal("When is your interview?", form.QuerySelector("main label")!.TextContent);

        using var made = await Start(Date(10), ("level", "Staff"));

        Assert.Equal("/", made.Target());
        var today = await _browser.Page("/");
        Assert.Contains("in 10 days", today.QuerySelector(".when")!.TextContent, StringComparison.Ordinal);
        Assert.NotNull((await _browser.Page(Plan)).QuerySelector("input[value=Staff][checked]"));
    }

    [Fact]
    public async Task The_first_visit_has_one_main_action_and_the_plan_is_one_click_away()
    {
        var home = await _browser.Page("/");

        var action = Assert.Single(home.QuerySelectorAll("main .button, main form[method=post]"));
        Assert.Equal("/quiz/distributed-systems-30", action.GetAttribute("href"));
        Assert.NotNull(home.QuerySelector($"main a[href='{Plan}']"));
    }

    [Fact]
    public async Task Who_comes_back_continues_the_latest_session_by_name()
    {
        await _browser.StartQuiz();
        using var practice = await _browser.Submit("/practice", "form:has([value=start-practice])");

        var home = await _browser.Page("/");

        var button = home.QuerySelector("main .continue a")!;
        Assert.Equal("Practice: 0 of 10 answered.", button.NextElementSibling!.TextContent.Trim());
        Assert.Equal(practice.Target(), button.GetAttribute("href"));
        Assert.Single(home.QuerySelectorAll("main .primary.large"));
    }

    [Fact]
    public async Task Another_date_keeps_what_is_done()
    {
        using var made = await Start(Date(14));
        using var ended = await _browser.Submit("/", "form:has([value=end-day])");

        using var moved = await _browser.Submit(Plan, ".interview-form", ("date", Date(30)));

        var home = await _browser.Page("/");
        Assert.Contains("in 30 days", home.QuerySelector(".when")!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(home.QuerySelector(".day-end"));
    }

    [Fact]
    public async Task A_plan_that_is_stopped_is_gone_and_home_asks_for_a_date_again()
    {
        await _browser.Answer("replication/quorum-overlap", ("answer", "0"));
        using var made = await Start(Date(14));

        using var stopped = await _browser.Submit(Plan, "form:has([value=stop])");

        Assert.Empty((await _browser.Page(Plan)).QuerySelectorAll(".interview-days"));
        Assert.Equal("When is your interview?", (await _browser.Page("/")).QuerySelector("main label")!.TextContent);
    }

    [Fact]
    public async Task Today_leads_the_navigation_and_a_first_visit_links_to_the_quiz_and_to_hiring()
    {
        var home = await _browser.Page("/");

        Assert.Equal("Today", home.QuerySelector("nav[aria-label=Main] li a")!.TextContent.Trim());
        Assert.NotNull(home.QuerySelector("main a[href='/quiz/distributed-systems-30']"));
        Assert.NotNull(home.QuerySelector("main a[href='/teams']"));
    }

    /// <summary>Returns a date relative to the current study day, which ends at 4 AM.</summary>
    private static string Date(int days) =>
        DateOnly.FromDateTime(TestClock.Start.Date).AddDays(days).ToString("O", CultureInfo.InvariantCulture);

    private Task<HttpResponseMessage> Start(string date, params (string Name, string Value)[] more) =>
        _browser.Submit(Plan, ".interview-form", [("date", date), .. more]);
}
