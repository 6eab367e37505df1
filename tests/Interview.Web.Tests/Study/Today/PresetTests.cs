using System.Net;
using Interview.Data;
using Interview.Data.Plans;
using Interview.Practice.Planning;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

public sealed class PresetTests(AppWithClock app) : PlanTest(app)
{
    private const string StartForm = ".interview-form";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory, InlineData("one-week", 7), InlineData("four-weeks", 16)]
    public async Task A_preset_teaches_every_topic_that_it_lists(string slug, int days)
    {
        await Start(days, ("preset", slug), ("minutes", $"{Bank.FindPreset(slug)!.GetMinutes()}"));

        var listed = Bank.FindPreset(slug)!.Days.SelectMany(day => day.Read, (_, topic) => $"/guides/{topic}");

        Assert.Equal("", string.Join(' ', listed.Except(await ListPlannedGuides())));
    }

    [Fact]
    public async Task The_default_list_is_about_distributed_systems_but_an_upgraded_one_keeps_its_round()
    {
        await Browser.Answer("replication/quorum-overlap", ("answer", "0"));
        await Open();
        Assert.Contains("Distributed systems", Text((await Browser.Page("/quiz/exam")).Body), StringComparison.Ordinal);

        await App.Services.GetRequiredService<FollowedPlans>()
            .UpdateCompleted((await Student.FindLatest(App)).User, [], _ => true, Cancel);
        await UpgradePlans();

        Assert.Contains("System design", Text((await Browser.Page("/quiz/exam")).Body), StringComparison.Ordinal);
    }

    [Theory, InlineData("", "90"), InlineData("one-week", "90"), InlineData("four-weeks", "90")]
    public async Task A_week_for_a_distributed_round_has_every_topic_of_the_main_quiz(string preset, string minutes)
    {
        await Start(7, ("round", "Distributed"), ("level", "Mid"), ("preset", preset), ("minutes", minutes));

        var required = Bank.FindQuiz("distributed-systems-30")!.Questions.Select(item => $"/guides/{item.Topic}");

        Assert.Empty(required.Except(await ListPlannedGuides()));
    }

    [Fact]
    public async Task A_short_design_plan_starts_with_caching_queues_and_sizing()
    {
        await Start(7, ("round", "Design"), ("minutes", "45"));

        var planned = (await ListPlannedGuides()).Select(url => url!.Split('/')[^1]).ToList();

        Assert.Equivalent(new[] { "cache-aside", "inline-vs-async", "sizing" }, planned[..4]);
        Assert.Equivalent(new[] { "consistent-hashing", "retries-backoff-jitter" }, planned);
        Assert.DoesNotContain("redlock", planned);
    }

    [Fact]
    public async Task A_preset_suggests_its_length_and_orders_the_topics_its_own_way()
    {
        var form = await Browser.Page("/plans/one-week");
        Assert.Equal(In(7), form.QuerySelector("[name=date]")!.GetAttribute("value"));

        await Send("/plans/one-week", StartForm, ("date", In(7)), ("preset", "one-week"), ("round", "Distributed"));

        Assert.Equal(
            ["/guides/technique/answer-shape", "/guides/replication/single-leader", "/guides/replication/quorum"],
            (await ListPlannedGuides()).Take(3));
    }

    [Fact]
    public async Task A_follower_of_a_released_fixed_plan_keeps_their_progress()
    {
        await Send(Plan, StartForm, ("date", ""), ("preset", "one-week"));
        var user = (await Student.FindLatest(App)).User;
        var plans = App.Services.GetRequiredService<FollowedPlans>();
        await plans.Follow(user, "one-week", new StudyDates(App.Today, Weekdays.All), null, "UTC", Cancel);
        await plans.UpdateCompleted(
            user, ["read replication/quorum", "day Partitioning", "do Replication"], _ => false, Cancel);
        await UpgradePlans();
        App.Pass(1);

        var home = await Home();

        Assert.Contains("90 minutes a day", Text(home.QuerySelector(".when")), StringComparison.Ordinal);
        var planned = await ListPlannedGuides();
        Assert.Contains("/guides/replication/lag", planned);
        Assert.Empty(planned.Intersect(["/guides/replication/quorum", "/guides/partitioning/range"]));
        Assert.Equal("Read Done", (await Browser.Page("/guides/replication/quorum")).Read(".topic-steps li"));
    }

    [Fact]
    public async Task A_short_plan_names_the_rounds_topics_that_will_not_fit()
    {
        await Start(2, ("minutes", "45"));

        var omitted = (await Browser.Page(Plan)).QuerySelectorAll("#omitted [open] a")
            .Select(a => a.GetAttribute("href"));

        Assert.Equal(
            ListDefaultTopics().Select(topic => $"/guides/{topic}").Order(),
            (await ListPlannedGuides()).Concat(omitted).Order());
    }

    [Fact]
    public async Task A_calendar_app_reads_the_plan_without_signing_in_until_the_address_is_replaced()
    {
        Browser.BaseAddress = new Uri("https://interview.example.org");
        await Start(7);
        var calendar = await GetCalendarUrl();
        using var reader = App.CreateClient();
        Assert.Equal(7, (await reader.GetStringAsync(calendar, Cancel)).Split("BEGIN:VEVENT").Length - 1);
        Assert.Contains("every few hours", Text((await Browser.Page(Plan)).Body), StringComparison.Ordinal);

        await Send(Plan, ".plan-calendar form");

        using var old = await reader.GetAsync(calendar, Cancel);
        using var renewed = await reader.GetAsync(await GetCalendarUrl(), Cancel);
        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.OK), (old.StatusCode, renewed.StatusCode));
    }

    [Fact]
    public async Task On_localhost_the_calendar_can_only_be_downloaded()
    {
        await Start(7);

        var buttons = (await Browser.Page(Plan)).QuerySelectorAll(".plan-calendar .button");

        Assert.Equal("Download", Text(Assert.Single(buttons)));
    }

    private async Task<string?[]> ListPlannedGuides() =>
        [.. (await Browser.Page(Plan)).QuerySelectorAll(".interview-days a").Select(a => a.GetAttribute("href"))];

    private async Task<Uri> GetCalendarUrl() =>
        new((await Browser.Page(Plan)).QuerySelector("a[download]")!.GetAttribute("href")!);

    private async Task UpgradePlans()
    {
        await App.Query("DELETE FROM applied_upgrades WHERE step = 8");
        await App.Services.PrepareInterviewDatabase(Cancel);
    }
}
