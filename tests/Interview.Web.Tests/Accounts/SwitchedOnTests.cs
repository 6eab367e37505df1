using System.Net;
using System.Net.Http.Headers;
using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Data.Plans;
using Interview.Practice.Planning;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.Mvc.Testing.Handlers;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Accounts;

/// <summary>An operator enables required two-factor authentication on a site with existing accounts.</summary>
public sealed class SwitchedOnTests(SmallApp before) : IClassFixture<SmallApp>, IAsyncDisposable
{
    private static readonly Uri Site = new("https://localhost");

    private readonly CookieContainer _cookies = new();
    private readonly WebApplicationFactory<Program> _after = before.WithWebHostBuilder(
        builder => builder.UseSetting("Site:RequireSecondFactor", "true"));

    [Fact]
    public async Task Who_signed_in_with_a_password_alone_is_led_to_a_second_factor_and_back()
    {
        var browser = Browser(before);
        var email = await browser.Register();
        var run = await browser.StartQuiz("first");
        browser = Browser(_after);

        using var led = await browser.GetAsync(
            new Uri(run, UriKind.Relative), TestContext.Current.CancellationToken);
        var signIn = led.Target()!;
        Assert.Equal($"/account/sign-in?refused=password&returnUrl={Uri.EscapeDataString(run)}", signIn);
        Assert.Contains(
            "This site now requires a second factor.",
            (await browser.Page(signIn)).Body!.TextContent,
            StringComparison.Ordinal);
        using var password = await browser.Submit(
            signIn, "main form", ("email", email), ("password", Owner.Password));
        var (_, done) = await Phone.Scans(before, browser, password.Target()!);

        Assert.Equal(run, done.QuerySelector("main a.button")!.GetAttribute("href"));
        await browser.Page(run);
        Assert.Single((await browser.Page("/account")).QuerySelectorAll(".account-list li"));
    }

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public async Task Who_signed_in_with_a_code_stays_signed_in()
    {
        var browser = Browser(before);
        await browser.Register();
        using var begun = await browser.Submit("/account/authenticator", "main form:has([value=begin])");
        await Phone.Scans(before, browser, "/account/authenticator", await begun.Page());

        await Browser(_after).Page("/account");
    }

    [Fact]
    public async Task A_live_page_of_a_password_alone_hears_nothing_more()
    {
        var member = await Member.Register(before);
        var signIn = (await before.Services.GetRequiredService<SignIns>()
            .ListForAccount(member.Id, TestContext.Current.CancellationToken)).Single();
        var user = new ClaimsPrincipal(new ClaimsIdentity(
            [new(ClaimTypes.NameIdentifier, $"{member.Id}"), new(ClaimTypes.Sid, $"{signIn.Id}")], "account"));

        // SignInCircuitHandler runs this check before each circuit message.
        Assert.True(await before.Services.GetRequiredService<CookieValidator>().IsValid(user));
        Assert.False(await _after.Services.GetRequiredService<CookieValidator>().IsValid(user));
    }

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public async Task A_link_to_choose_a_new_password_opens_in_a_browser_that_was_signed_in()
    {
        await Browser(before).Register();

        var page = await Browser(_after).Page("/account/reset?account=1&token=1");

        Assert.NotNull(page.QuerySelector("input[name=password]"));
    }

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public async Task Programs_with_a_key_and_calendars_go_on()
    {
        var owner = await Member.Register(before);
        var team = await owner.CreatesTeam();
        using var created =
            await owner.Sends($"{team}/integrations", "create", ("name", "Jobs"), ("scope", "ReadResults"));
        var key = (await created.Page()).QuerySelector("#api-key")!.GetAttribute("value")!;
        var cancel = TestContext.Current.CancellationToken;
        await before.Services.GetRequiredService<FollowedPlans>().Follow(
            owner.Id, "first", new StudyDates(new DateOnly(2026, 3, 1), Weekdays.All), null, "UTC", cancel);
        var calendar = await before.Services.GetRequiredService<PlanCalendars>().FindKey(owner.Id, cancel);

        var program = _after.CreateClient(new() { BaseAddress = Site });
        program.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", key);

        foreach (var address in new[] { "/api/v1/assessments", $"/plans/calendar/{calendar}.ics" })
        {
            using var answer = await program.GetAsync(
                new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        }
    }

    public ValueTask DisposeAsync() => _after.DisposeAsync();

    /// <summary>The same browser, before and after the restart.</summary>
    private HttpClient Browser(WebApplicationFactory<Program> app) =>
        app.CreateDefaultClient(Site, new CookieContainerHandler(_cookies));
}
