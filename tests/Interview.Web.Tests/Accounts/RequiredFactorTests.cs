using System.Net;
using Interview.Web.Accounts.Passwords;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Accounts;

public sealed class RequiredFactorTests(RequiringApp app) : IClassFixture<RequiringApp>
{
    private const string Authenticator = "/account/authenticator";

    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task Who_has_only_a_password_sets_up_an_app_and_comes_back_to_where_they_were_going()
    {
        var email = await RequiringApp.Registers(_browser);
        var other = app.CreateClient();

        using var signedIn = await other.SignIn(email, then: "/account/data?from=mail");
        var setup = signedIn.Target()!;
        Assert.Equal($"{RequiringApp.Setup}?returnUrl=%2Faccount%2Fdata%3Ffrom%3Dmail", setup);
        Assert.False(await RequiringApp.IsSignedIn(other));
        var (_, done) = await Phone.Scans(app, other, setup);

        Assert.Equal(10, done.QuerySelectorAll(".recovery-codes code").Length);
        Assert.Equal("/account/data?from=mail", done.QuerySelector("main a.button")!.GetAttribute("href"));
        Assert.True(await RequiringApp.IsSignedIn(other));
    }

    [Theory]
    [InlineData("/account")]
    [InlineData("/account/authenticator")]
    [InlineData("/account/password")]
    [InlineData("/account/email")]
    [InlineData("/teams/0199f4bb-0000-7000-8000-000000000000")]
    public async Task Until_then_no_page_of_the_account_opens(string page)
    {
        await RequiringApp.Registers(_browser);

        using var answer = await _browser.GetAsync(
            new Uri(page, UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Equal($"/account/sign-in?returnUrl={Uri.EscapeDataString(page)}", answer.Target());
    }

    [Theory]
    [InlineData("/account", "sign-out-everywhere")]
    [InlineData("/account", "create-passkey")]
    [InlineData("/account/passkeys/offer", "create-passkey")]
    [InlineData("/account", "disconnect-Company-1")]
    public async Task Until_then_no_form_of_the_account_is_taken(string address, string form)
    {
        await RequiringApp.Registers(_browser);

        using var refused = await _browser.SubmitEarlierForm(address, form);

        Assert.Equal("/account/sign-in?returnUrl=%2Faccount", refused.Target());
    }

    [Fact]
    public async Task Visitors_without_an_account_keep_practicing()
    {
        var run = await _browser.StartQuiz();

        await _browser.Page(run);
        Assert.NotNull((await _browser.Page("/practice")).QuerySelector($".continue a[href='{run}']"));
    }

    [Fact]
    public async Task What_a_visitor_did_is_there_once_the_account_is_open()
    {
        var run = await _browser.StartQuiz();
        await RequiringApp.Registers(_browser);
        await _browser.Page(run, HttpStatusCode.NotFound);

        await Phone.Scans(app, _browser, RequiringApp.Setup);

        await _browser.Page(run);
    }

    [Fact]
    public async Task After_ten_minutes_the_password_is_asked_for_again()
    {
        await RequiringApp.Registers(_browser);
        var before = await _browser.Page(RequiringApp.Setup);

        app.Clock.Offset += TimeSpan.FromMinutes(11);

        var (_, late) = await Phone.Scans(app, _browser, RequiringApp.Setup, before);
        Assert.Empty(late.QuerySelectorAll(".recovery-codes"));
        Assert.Contains(
            "Sign in again", (await _browser.Page(RequiringApp.Setup)).Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Codes_and_recovery_codes_open_the_account_without_another_setup()
    {
        var (email, phone, recovery) = await app.RegistersWithApp(_browser);
        app.Clock.Offset += TimeSpan.FromMinutes(1);

        foreach (var code in new[] { phone.Code, recovery[0] })
        {
            var other = app.CreateClient();
            using var password = await other.SignIn(email, then: "/progress");
            Assert.Equal("/account/code?returnUrl=%2Fprogress", password.Target());
            Assert.False(await RequiringApp.IsSignedIn(other));
            using var signedIn = await other.Submit(password.Target()!, "main form", ("code", code));

            Assert.Equal("/progress", signedIn.Target());
            Assert.True(await RequiringApp.IsSignedIn(other));
        }
    }

    [Fact]
    public async Task A_code_signs_in_once_and_one_from_the_future_when_its_time_has_come()
    {
        var (email, phone, _) = await app.RegistersWithApp(_browser);
        app.BeginCode();
        app.Clock.Offset += TimeSpan.FromMinutes(1);
        var next = phone.Code;
        app.Clock.Offset -= TimeSpan.FromSeconds(30);

        Assert.False(await Opens(email, next));
        app.Clock.Offset += TimeSpan.FromSeconds(30);

        Assert.True(await Opens(email, next));
        Assert.False(await Opens(email, next));
    }

    [Fact]
    public async Task After_a_forgotten_password_the_new_one_needs_a_second_factor_and_the_old_one_adds_none()
    {
        var email = await RequiringApp.Registers(_browser);
        var before = await _browser.Page(RequiringApp.Setup);
        await using var scope = app.Services.CreateAsyncScope();
        var link = await scope.ServiceProvider.GetRequiredService<PasswordReset>().CreateResetUrl(email);

        using var reset = await app.CreateClient().Submit(link!, "main form", ("password", "another horse battery"));
        using var signedIn = await app.CreateClient().SignIn(email, "another horse battery");

        Assert.Equal($"{RequiringApp.Setup}?returnUrl=%2Faccount", signedIn.Target());
        await Phone.Scans(app, _browser, RequiringApp.Setup, before);
        Assert.False(await RequiringApp.IsSignedIn(_browser));
    }

    [Fact]
    public async Task A_change_of_the_password_leaves_this_browser_signed_in()
    {
        await app.RegistersWithApp(_browser);

        using var changed = await _browser.Submit(
            "/account/password",
            "main form",
            ("current", Owner.Password),
            ("password", "another horse battery"));

        Assert.True(await RequiringApp.IsSignedIn(_browser));
    }

    [Fact]
    public async Task The_last_second_factor_stays_and_the_page_says_why()
    {
        await app.RegistersWithApp(_browser);

        using var refused = await _browser.Submit(Authenticator, "main form:has([value=off])");

        Assert.Contains("This site requires a second factor.", await refused.Text(), StringComparison.Ordinal);
        Assert.NotNull((await _browser.Page(Authenticator)).QuerySelector("main form:has([value=off])"));
    }

    [Fact]
    public async Task An_app_gives_way_to_another_once_that_one_has_shown_a_code()
    {
        var (email, old, _) = await app.RegistersWithApp(_browser);
        using var begun = await _browser.Submit(Authenticator, "main form:has([value=begin])");
        var shown = await begun.Page();
        Assert.Equal("/account/code?returnUrl=%2Faccount", await NextStep(email));

        var (phone, _) = await Phone.Scans(app, _browser, Authenticator, shown);

        app.Clock.Offset += TimeSpan.FromMinutes(1);
        Assert.False(await Opens(email, old.Code));
        Assert.True(await Opens(email, phone.Code));
    }

    private async Task<string?> NextStep(string email)
    {
        using var answer = await app.CreateClient().SignIn(email);
        return answer.Target();
    }

    private async Task<bool> Opens(string email, string code)
    {
        var other = app.CreateClient();
        using var password = await other.SignIn(email);
        using var signedIn = await other.Submit(password.Target()!, "main form", ("code", code));
        return await RequiringApp.IsSignedIn(other);
    }
}
