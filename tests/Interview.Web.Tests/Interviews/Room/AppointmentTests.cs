using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Interviews.Room;

/// <summary>Tests scheduling a round with a partner.</summary>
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

    [Theory]
    [InlineData("")]
    [InlineData("tomorrow")]
    [InlineData("9999-12-31T23:59")]
    public async Task Where_no_time_can_be_meant_there_is_no_appointment(string when)
    {
        var room = await _browser.StartMock(("partner", "interviewer"), ("when", when));

        Assert.Null((await _browser.Page(room)).QuerySelector(Link));
    }
}
