using System.Net;
using Interview.Practice.Coaching;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Study.Explain;
using Microsoft.AspNetCore.Mvc.Testing.Handlers;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study.Today;

/// <summary>These tests run in Berlin's morning, when it's still the evening before in Los Angeles.</summary>
public sealed class TimeZoneTests(AppWithClock app) : PlanTest(app), IAsyncLifetime
{
    private HttpClient _berlin = null!;
    private HttpClient _losAngeles = null!;
    private Student _student = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        App.Pass(TimeSpan.FromHours(24 + 7) - App.Now.TimeOfDay);
        var cookies = new CookieContainer();
        _berlin = CreateDevice(cookies, "Europe/Berlin");
        using var started = await _berlin.Submit(Plan, ".interview-form", ("date", In(10)), ("minutes", "45"));
        _student = await Student.FindLatest(App);

        var copiedCookies = new CookieContainer();
        copiedCookies.Add(cookies.GetAllCookies());
        _losAngeles = CreateDevice(copiedCookies, "America/Los_Angeles");
    }

    public ValueTask DisposeAsync()
    {
        _berlin.Dispose();
        _losAngeles.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_visit_from_another_time_zone_does_not_move_the_day_on_the_first_device()
    {
        App.Pass(days: 4);

        Assert.Equal("6 days", await ReadDaysLeft(_berlin));
        Assert.Equal("7 days", await ReadDaysLeft(_losAngeles));
        Assert.Equal("6 days", await ReadDaysLeft(_berlin));
    }

    [Fact]
    public async Task The_morning_of_the_interview_shows_the_page_for_the_day()
    {
        await _berlin.Page("/");
        await _losAngeles.Page("/");
        App.Pass(days: 10);

        var home = await _berlin.Page("/");

        Assert.Equal(Text((await _berlin.Page("/interview-day")).QuerySelector("h1")), Text(home.QuerySelector("h1")));
    }

    [Fact]
    public async Task Calendars_and_reminders_get_the_day_of_the_last_device()
    {
        await _berlin.Page("/");
        await _losAngeles.Page("/");
        Assert.Equal(App.Today.AddDays(-1), (await LoadDay()).Date);

        await _berlin.Page("/");
        Assert.Equal(App.Today, (await LoadDay()).Date);
    }

    [Fact]
    public async Task A_chosen_time_zone_applies_to_every_device_until_it_is_cleared()
    {
        using var chosen = await _berlin.Submit("/settings", "main form", ("zone", "Asia/Tokyo"));
        Assert.Equal("10 days", await ReadDaysLeft(_losAngeles));

        using var cleared = await _berlin.Submit("/settings", "main form", ("zone", ""));
        Assert.Equal("11 days", await ReadDaysLeft(_losAngeles));
    }

    [Fact]
    public async Task Answers_stay_checked_off_when_the_date_goes_backward()
    {
        await VisitTopicsInBerlin();

        await _losAngeles.Page("/");

        Assert.True((await LoadDay()).List[Activity.Topics]!.IsDone);
    }

    [Fact]
    public async Task Answers_keep_their_day_while_two_devices_alternate()
    {
        await _berlin.Answer("replication/quorum-two-down", ("help", "reveal"));

        for (var visit = 0; visit < 30; visit++)
        {
            await _losAngeles.Page("/keys");
            await _berlin.Page("/keys");
        }

        var day = await App.Services.GetRequiredService<DayReader>().Load(_student.User, Cancel);
        Assert.Equal([App.Today], day!.AnswerScores.Days.Select(scores => scores.Date));
    }

    private static async Task<string> ReadDaysLeft(HttpClient device) =>
        Text((await device.Page("/")).QuerySelector(".when b"));

    private HttpClient CreateDevice(CookieContainer cookies, string timeZone)
    {
        cookies.Add(App.ClientOptions.BaseAddress, new Cookie("time-zone", Uri.EscapeDataString(timeZone)));
        return App.CreateDefaultClient(App.ClientOptions.BaseAddress, new CookieContainerHandler(cookies));
    }

    private async Task VisitTopicsInBerlin()
    {
        var page = await Press("/", "form:has([value=open-Topics])");
        while (page.Split('/')[1] is ("guides" or "questions" or "explain" or "today") and var area)
        {
            if (area == "questions")
            {
                await _student.AnswerCard(page);
            }

            page = area == "explain"
                ? await _berlin.CompleteTake(page, Bank.FindSituations(GetTopic(page))!, holds: true)
                : await Press(page, "#next-step");
        }

        async Task<string> Press(string from, string form)
        {
            using var response = await _berlin.Submit(from, form);
            Assert.NotEqual(from, response.Target(), StringComparer.Ordinal);
            return response.Target()!;
        }
    }

    private async Task<DailyPlan> LoadDay() =>
        (await App.Services.GetRequiredService<DayReader>().Load(_student.User, Cancel))!;
}
