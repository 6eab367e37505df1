using System.Net;
using Interview.Web.Study.Reminders;
using Interview.Web.Study.Today;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using MimeKit;

namespace Interview.Web.Tests.Accounts;

/// <summary>Emails about topics that are back, sent to a mail server of the test's own.</summary>
public sealed class ReviewEmailTests(MailingApp app) : IClassFixture<MailingApp>, IDisposable
{
    private static readonly DateTimeOffset Tomorrow = TestClock.Start.AddDays(1);

    private readonly HttpClient _browser = app.CreateClient();

    public void Dispose() => app.Clock.Offset = TimeSpan.Zero;

    [Fact]
    public async Task Who_wants_it_hears_of_due_reviews_once_and_turns_it_off_from_the_email()
    {
        var email = await Register();
        await Miss();
        await Want();

        await Task.WhenAll(SendDue(Tomorrow), SendDue(Tomorrow));
        await SendDue(Tomorrow);

        var mail = await app.Mail();
        Assert.Equal(email, mail.To.Mailboxes.Single().Address);
        Assert.Equal("1 topic is back today (Interview)", mail.Subject);
        Assert.Equal("List-Unsubscribe=One-Click", mail.Headers[HeaderId.ListUnsubscribePost]);

        using var off = await app.CreateClient().Submit(TurnOff(mail), "main form");
        var said = await off.Page();
        Assert.Equal("Emails are off", said.QuerySelector("h1")!.TextContent);
        Assert.Equal("", (await _browser.Page("/settings")).QuerySelector("input[name=emails]")!.GetAttribute("value"));
        await NothingElseWasSent();
    }

    [Theory]
    [InlineData(3)]
    [InlineData(22)]
    public async Task Nobody_is_written_to_at_night(int hour)
    {
        await Register();
        await Miss();
        await Want();

        await SendDue(new DateTimeOffset(Tomorrow.Date.AddHours(hour), TimeSpan.Zero));

        await NothingElseWasSent();
        await SendDue(Tomorrow);
        await app.Mail();
    }

    [Fact]
    public async Task Nothing_is_sent_where_nothing_is_due()
    {
        await Register();
        await Want();

        await SendDue(Tomorrow);

        await NothingElseWasSent();
    }

    [Fact]
    public async Task An_email_client_turns_them_off_with_one_request()
    {
        await Register();
        await Miss();
        await Want();
        await SendDue(Tomorrow);
        var url = $"{TurnOff(await app.Mail())}/now";

        using var off = await app.CreateClient().PostFromAnotherSite(url, ("List-Unsubscribe", "One-Click"));

        Assert.Equal(HttpStatusCode.OK, off.StatusCode);
        Assert.Equal("", (await _browser.Page("/settings")).QuerySelector("input[name=emails]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task A_made_up_key_turns_nothing_off()
    {
        using var answer = await _browser.Post("/emails/off/made-up/now");

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
    }

    private static string TurnOff(MimeMessage mail) => new Uri(
        mail.TextBody!.Split('\n').Last(line => line.StartsWith("https://", StringComparison.Ordinal)).Trim())
        .PathAndQuery;

    private async Task<string> Register()
    {
        var email = Owner.NewAddress();
        using var asked = await _browser.Submit("/account/register", "main form", ("email", email));
        using var made = await _browser.Submit(
            (await app.Link()).PathAndQuery, "main form", ("password", Owner.Password));
        Assert.Equal("/account", made.Target());
        return email;
    }

    /// <summary>A wrong answer is due the next day; a right one, later.</summary>
    private async Task Miss() => await _browser.Answer("replication/quorum-overlap", ("help", "reveal"));

    private async Task Want()
    {
        using var saved = await _browser.Submit("/settings", "main form", ("emails", "on"), ("zone", "UTC"));
        Assert.Equal(HttpStatusCode.Redirect, saved.StatusCode);
    }

    /// <summary>Runs the hourly reminder job at the given time.</summary>
    private async Task SendDue(DateTimeOffset now)
    {
        app.Clock.Offset = now - TestClock.Start;
        await app.Services.GetRequiredService<ReviewEmailSender>()
            .SendDue(app.Services.GetRequiredService<DayCache>(), TestContext.Current.CancellationToken);
    }

    /// <summary>Sends a marker email and asserts that it arrives next. Emails are sent in order.</summary>
    private async Task NothingElseWasSent()
    {
        var last = Owner.NewAddress();
        using var asked = await app.CreateClient().Submit("/account/register", "main form", ("email", last));
        Assert.Equal(last, (await app.Mail()).To.Mailboxes.Single().Address);
    }
}
