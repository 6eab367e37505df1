using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>Tests scheduling a session with a partner.</summary>
[Collection(nameof(SharedApp))]
public sealed class AppointmentTests(App app)
{
    private const string Link = "a[href$='.ics']";

    private readonly HttpClient _browser = app.CreateClient();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Both_get_a_calendar_file_that_does_not_tell_what_to_design()
    {
        var room = await _browser.StartMock(("partner", "interviewer"), ("when", "2040-01-12T18:00"));
        var file = (await _browser.Page(room)).QuerySelector(Link)!.GetAttribute("href")!;

        using var answer = await app.CreateClient().GetAsync(new Uri(file, UriKind.Relative), Cancel);

        Assert.Equal("text/calendar", answer.Content.Headers.ContentType!.MediaType);
        var text = await answer.Content.ReadAsStringAsync(Cancel);
        Assert.Contains("DTSTART:20400112T180000Z", text, StringComparison.Ordinal);
        Assert.Contains("DTEND:20400112T184500Z", text, StringComparison.Ordinal);
        Assert.Contains(await _browser.Invitation(room), text, StringComparison.Ordinal);
        Assert.DoesNotContain("limiter", text, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task Without_a_time_there_is_no_appointment()
    {
        var room = await _browser.StartMock(("partner", "interviewer"), ("when", ""));

        Assert.Null((await _browser.Page(room)).QuerySelector(Link));
    }

    [Theory]
    [InlineData("2040-01-09T18:00", "That time is in the past. Choose a later one.")]
    [InlineData("0001-01-01T00:00", "That time is in the past. Choose a later one.")]
    [InlineData("tomorrow", "Choose a time within the next year.")]
    [InlineData("9999-12-31T23:59", "Choose a time within the next year.")]
    public async Task An_unusable_time_starts_nothing_and_the_form_says_why(string when, string message)
    {
        using var refused = await _browser.Submit("/mock", ".mock-setup", ("partner", "candidate"), ("when", when));

        var page = await refused.Page();
        Assert.Equal(message, page.Read(".mock-setup [role=alert]"));
        Assert.Equal(when, page.QuerySelector("[name=when]")!.GetAttribute("value"));
        Assert.NotNull(page.QuerySelector("[name=partner][value=candidate][checked]"));
        Assert.Null((await _browser.Page("/mock")).QuerySelector(".open"));
    }

    [Fact]
    public async Task A_past_time_in_the_hidden_field_does_not_stop_a_solo_mock() => Assert.StartsWith(
        "/mock/sessions/", await _browser.StartMock(("when", "2040-01-09T18:00")), StringComparison.Ordinal);
}
