using System.Globalization;
using System.Net;
using AngleSharp.Dom;
using Interview.Web.Interviews.Partners;
using Interview.Web.Shared.Configuration;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Interviews;

/// <summary>Finding a partner with a browser without scripts.</summary>
public sealed class PartnerPageTests
{
    private const string Home = "/partners";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task On_localhost_the_calendar_can_only_be_downloaded()
    {
        await using var app = new AppWithPartners { Settings = [("Site:Address", "https://localhost")] };
        var ana = await Seeker(app, "Ana", "UTC", 18);

        var page = await ana.Page(Home);

        Assert.Equal("Download", Assert.Single(page.QuerySelectorAll("#calendar .button")).TextContent);
        Assert.NotNull(page.QuerySelector("#calendar .local-link"));
    }

    [Theory]
    [InlineData("Both", "In 3 minutes, you practice alone instead.")]
    [InlineData("Interviewer", "Wait as long as you like.")]
    public async Task The_queue_opens_with_what_happens_if_no_one_comes(string role, string expected)
    {
        await using var app = new AppWithPartners();
        var ana = await Seeker(app, "Ana", "UTC", 18);
        using var saved = await ana.Submit(
            Home, ".partner-profile", ("name", "Ana"), ("spoken", "English"), ("adult", "on"), ("turns", role));

        var page = await ana.Page("/partners/now");

        Assert.Equal(expected, page.GetElementById("line-left")!.TextContent);
    }

    [Fact]
    public async Task The_profile_keeps_what_another_tab_changed_in_fields_that_were_not_touched()
    {
        await using var app = new AppWithPartners();
        var ana = await Seeker(app, "Ana", "UTC", 18);
        var shown = (await ana.Page(Home)).QuerySelector(".partner-profile [name=_shown]")!.GetAttribute("value")!;
        (string, string)[] untouched = [("level", "Senior"), ("spoken", "English"), ("adult", "on")];
        using var other =
            await ana.Submit(Home, ".partner-profile", [("name", "Ana"), ("turns", "Interviewer"), .. untouched]);

        using var saved = await ana.SubmitEarlierForm(
            Home, "profile", [("_shown", shown), ("name", "Anna"), ("turns", "Both"), .. untouched]);

        var page = await ana.Page(saved.Target()!);
        Assert.Equal("Anna", page.QuerySelector(".partner-profile [name=name]")!.GetAttribute("value"));
        Assert.Equal("Interviewer only", page.Read("[name=turns] [selected]"));
    }

    [Fact]
    public async Task Replacing_the_calendars_url_says_so_and_ends_the_old_one()
    {
        await using var app = new AppWithPartners();
        var ana = await Seeker(app, "Ana", "UTC", 18);
        var old = new Uri((await ana.Page(Home)).GetElementById("calendar-address")!.GetAttribute("value")!);

        using var replaced = await ana.Submit(Home, "#calendar form");

        var page = await ana.Page(replaced.Target()!);
        Assert.Equal("The calendar URL is replaced.", page.Read(".form-notice"));
        Assert.NotNull(page.QuerySelector("#calendar[open]"));
        await ana.Page(old.AbsolutePath, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Where_it_is_off_the_page_leads_to_a_mock_with_a_friend()
    {
        await using var app = new App();
        var browser = app.CreateClient();
        await browser.Register();

        using var old = await browser.GetAsync(new Uri(Home, UriKind.Relative), TestContext.Current.CancellationToken);
        var page = await browser.Page(old.Target()!);
        using var made = await browser.Submit(old.Target()!, "form.mock-setup", ("partner", "candidate"));

        Assert.Equal("candidate", page.QuerySelector("[name=partner][checked]")!.GetAttribute("value"));
        Assert.Null(page.QuerySelector($"main a[href='{Home}']"));
        Assert.StartsWith("/mock/room/", await browser.Invitation(made.Target()!), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_proposal_that_waited_for_the_mail_server_is_not_emailed_once_both_have_agreed()
    {
        await using var app = new AppWithPartners();
        var (ana, ben) = (await Seeker(app, "Ana", "UTC", 18), await Seeker(app, "Ben", "UTC", 18));
        await app.Services.GetRequiredService<MatchmakingService>().Run(Cancel);

        await Agree(ana, ben, (await ana.Page("/guides")).QuerySelector(".match-bar a")!.GetAttribute("href")!);

        Assert.Equal(["You're on", "You're on"], (await app.Tick()).Select(email => email.Subject[..9]));
    }

    [Fact]
    public async Task Emails_lead_to_the_match_and_calendars_follow_it_and_neither_names_the_partner()
    {
        await using var app = new AppWithPartners { Settings = [("Site:RequireSignIn", "true")] };
        var (ana, ben) = (await Seeker(app, "Ana", "UTC", 18), await Seeker(app, "Benedikt", "Asia/Dubai", 22));

        var asked = await app.Tick();
        var match = new Uri(asked[0].Links![0].Address).AbsolutePath;
        Assert.Contains("Can you practice", Bar(await ana.Page("/guides")), StringComparison.Ordinal);
        await Agree(ana, ben, match);

        var (day, own) = (app.Today.AddDays(1), (await ana.Page(Home)).GetElementById("calendar-address")!);
        var subscribed = await app.CreateClient().GetStringAsync(new Uri(own.GetAttribute("value")!), Cancel);
        var file = await ben.GetStringAsync(new Uri($"{match}/calendar.ics", UriKind.Relative), Cancel);
        Assert.Equal(
            [
                $"A partner for {day.DayOfWeek} at 10:00 PM (Interview)",
                $"A partner for {day.DayOfWeek} at 6:00 PM (Interview)",
            ],
            asked.Select(email => email.Subject).Order(StringComparer.Ordinal));
        Assert.All([subscribed, file], text => Assert.Equal(
            (day.ToDateTime(new(18, 0)), day.ToDateTime(new(19, 40))),
            Ical.Net.Calendar.Load(text)!.Events.Select(other => (other.Start!.AsUtc, other.End!.AsUtc)).Single()));
        Assert.StartsWith("Mock interview in 1 day, 5 hours", Bar(await ana.Page("/guides")), StringComparison.Ordinal);
        app.PassTo(day, 15);
        var reminders = await app.Tick();
        Assert.Equal(2, reminders.Count(email => email.Subject.StartsWith("Still good", StringComparison.Ordinal)));
        Assert.StartsWith("Still good for", Bar(await ana.Page("/")), StringComparison.Ordinal);
        Assert.DoesNotContain(
            "Benedikt",
            subscribed + string.Concat(asked.Concat(reminders).Select(email => email.Text)),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Everyone", "https://meet.example.org/{room}", "Talk on meet.example.org", false)]
    [InlineData("Everyone", "", "you type in the room's chat", false)]
    [InlineData("Company", "", "paste its link here", true)]
    [Trait("Category", "Slow")]
    public async Task Without_email_a_match_says_where_to_talk_or_what_to_do(
        string scope, string pattern, string words, bool canPaste)
    {
        await using var app = new AppWithPartners
        {
            Settings = [("Site:Partners", scope), ("Site:MeetingLink", pattern), ("Site:Address", "")],
        };
        var (ana, ben) = (await Seeker(app, "Ana", "UTC", 18), await Seeker(app, "Ben", "UTC", 18));
        Assert.Empty(await app.Tick());
        var match = (await ana.Page("/mock")).QuerySelector(".match-bar a")!.GetAttribute("href")!;
        await Agree(ana, ben, match);

        var page = await ana.Page(match);
        using var pasted = await ana.SubmitEarlierForm(match, "link", ("value", "https://calls.example/a"));

        Assert.Contains(words, page.GetElementById("call")!.TextContent, StringComparison.Ordinal);
        Assert.Equal(canPaste, page.QuerySelector(".paste") is not null);
        Assert.Equal(
            canPaste ? "https://calls.example/a" : page.GetElementById("call")!.GetAttribute("href"),
            (await ben.Page(match)).GetElementById("call")!.GetAttribute("href"));
    }

    [Fact]
    public async Task A_refused_link_says_why()
    {
        await using var app = new AppWithPartners { Settings = [("Site:Partners", "Company")] };
        var (ana, ben) = (await Seeker(app, "Ana", "UTC", 18), await Seeker(app, "Ben", "UTC", 18));
        await app.Tick();
        var match = (await ana.Page("/mock")).QuerySelector(".match-bar a")!.GetAttribute("href")!;

        await AssertRefused("https://calls.example/a", "This interview isn't booked.");
        await Agree(ana, ben, match);
        await AssertRefused("calls.example/a", "Paste a link that starts with https://.");
        await AssertRefused($"https://calls.example/{new string('a', 500)}", "Paste a link of up to 500 characters.");

        async Task AssertRefused(string link, string message)
        {
            using var pasted = await ana.SubmitEarlierForm(match, "link", ("value", link));
            var page = await pasted.Page();
            Assert.Equal(message, page.Read(".paste [role=alert]"));
            Assert.Equal(link, page.QuerySelector(".paste [name=value]")!.GetAttribute("value"));
        }
    }

    [Fact]
    public async Task Bad_input_changes_nothing_and_strangers_get_no_page()
    {
        await using var app = new AppWithPartners();
        var (ana, eve) = (await Seeker(app, "Ana", "UTC", 18), await Seeker(app, "Eve", "UTC", 8));
        await Seeker(app, "Ben", "UTC", 18);
        await app.Tick();
        var match = (await ana.Page("/mock")).QuerySelector(".match-bar a")!.GetAttribute("href")!;

        using var named = await ana.Submit(Home, ".partner-profile", ("name", "<b>555</b>"), ("adult", "on"));
        using var zone = await ana.Submit(Home, "#week", ("zone", "Mars/Olympus"), ("act", "99999999999 Senior"));
        using var hours =
            await eve.Submit(Home, "#week", ("hours", "9999-12-31T23"), ("hours", "0001-01-01T00"), ("hours", "x"));
        using var moved = await ana.SubmitEarlierForm(match, "time", ("value", "-1"));
        using var left = await eve.SubmitEarlierForm(match, "leave");

        Assert.Contains("without digits or links", await named.Text(), StringComparison.Ordinal);
        Assert.Contains("recognize your time zone", await zone.Text(), StringComparison.Ordinal);
        Assert.Equal(2, (await ana.Page(Home)).QuerySelectorAll("[name=hours][checked]").Length);
        Assert.Empty((await eve.Page(Home)).QuerySelectorAll("[name=hours][checked]"));
        Assert.Contains("no longer open", await moved.Text(), StringComparison.Ordinal);
        Assert.NotNull((await ana.Page(match)).QuerySelector("form:has([value=agree])"));
        foreach (var address in new[] { match, $"{match}/feedback", $"{match}/report", "/operating/reports" })
        {
            await eve.Page(address, HttpStatusCode.NotFound);
        }
    }

    [Theory]
    [InlineData("Site:Partners", "yes")]
    [InlineData("Site:MeetingLink", "https://meet.example.org/")]
    [InlineData("Site:MeetingLink", "javascript:{room}")]
    public void A_wrong_setting_is_named(string key, string value)
    {
        var settings = new ConfigurationBuilder().AddInMemoryCollection([new(key, value)]).Build();

        var refused = Assert.Throws<SettingException>(() => PartnerSettings.Read(settings));

        Assert.StartsWith($"{key} is \"{value}\"", refused.Message, StringComparison.Ordinal);
    }

    private static string Bar(IDocument page) => page.QuerySelector(".match-bar")!.TextContent.Trim();

    private static async Task Agree(HttpClient one, HttpClient other, string match)
    {
        using var first = await one.Submit(match, "form:has([value=agree])");
        using var second = await other.Submit(match, "form:has([value=agree])");
    }

    /// <summary>Creates a user who's available for two hours tomorrow.</summary>
    private static async Task<HttpClient> Seeker(AppWithPartners app, string name, string zone, int hour)
    {
        var (browser, email) = (app.CreateClient(), $"{name}@example.org");
        await app.Register(email);
        using var signedIn = await browser.Submit(
            "/account/sign-in", "main form", ("email", email), ("password", AppWithPartners.Password));
        using var saved =
            await browser.Submit(Home, ".partner-profile", ("name", name), ("spoken", "English"), ("adult", "on"));
        var day = app.Today.AddDays(1).ToString("O", CultureInfo.InvariantCulture);
        using var marked = await browser.Submit(
            Home,
            "#week",
            ("zone", zone),
            ("hours", $"{day}T{hour:00}"),
            ("hours", $"{day}T{hour + 1:00}"),
            ("act", "look"));
        return browser;
    }
}
