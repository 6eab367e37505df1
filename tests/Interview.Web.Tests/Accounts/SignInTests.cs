using System.Net;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Accounts;

public sealed class SignInTests(App app) : IClassFixture<App>
{
    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task A_visitor_who_registers_keeps_their_runs()
    {
        var run = await _browser.StartQuiz();

        await _browser.Register();

        await _browser.Page(run);
        Assert.NotNull((await _browser.Page("/practice")).QuerySelector($".continue a[href='{run}']"));
    }

    [Fact]
    public async Task A_visitor_who_signs_in_brings_their_runs_along()
    {
        var earlier = await _browser.StartQuiz();
        var email = await _browser.Register();
        var another = app.CreateClient();
        var run = await another.StartQuiz();

        using var answer = await another.SignIn(email);

        Assert.Equal("/account", answer.Target());
        await another.Page(run);
        await another.Page(earlier);
        await _browser.Page(run);
    }

    [Fact]
    public async Task An_address_that_no_mail_server_takes_is_refused_before_it_is_counted()
    {
        using var answer = await _browser.SignIn(new string('a', 1_000_000) + "@example.org", "a password");

        Assert.Contains("Enter an email address", await answer.Text(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_passkey_whose_challenge_is_gone_signs_nobody_in()
    {
        using var answer = await _browser.Submit("/account/sign-in", "form[data-passkey]", ("credential", "{}"));

        var page = await answer.Page();
        Assert.StartsWith("This passkey doesn't belong", page.Read("main [autofocus]"), StringComparison.Ordinal);
        await IsSignedOut(_browser);
    }

    [Theory]
    [InlineData("", "email")]
    [InlineData("nobody@example.org", "password")]
    public async Task A_refusal_keeps_the_address_and_focuses_the_field_to_correct(string email, string field)
    {
        using var answer = await _browser.Submit(
            "/account/sign-in?refused=provider", "main form", ("email", email), ("password", "a wrong password"));

        var page = await answer.Page();
        var message = Assert.Single(page.QuerySelectorAll("main [role=alert]"));
        Assert.Contains("password is wrong", message.TextContent, StringComparison.Ordinal);
        Assert.Equal(field, Assert.Single(page.QuerySelectorAll("main [autofocus]")).GetAttribute("name"));
        Assert.Equal(email, page.QuerySelector("[name=email]")!.GetAttribute("value"));
    }

    [Fact]
    public async Task A_wrong_password_and_an_unknown_address_get_the_same_answer()
    {
        var email = await app.CreateClient().Register();

        using var known = await _browser.SignIn(email, "a wrong password");
        using var unknown = await _browser.SignIn(Owner.NewAddress(), "a wrong password");

        Assert.Contains("The email address or password is wrong.", await known.Text(), StringComparison.Ordinal);
        Assert.Equal(await known.Text(), await unknown.Text());
        Assert.Equal(known.Headers.Select(header => header.Key), unknown.Headers.Select(header => header.Key));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task After_ten_tries_even_the_right_password_has_to_wait(bool isKnown)
    {
        var email = isKnown ? await app.CreateClient().Register() : Owner.NewAddress();
        for (var i = 0; i < 10; i++)
        {
            using var wrong = await _browser.SignIn(email, $"wrong password {i}");
        }

        using var answer = await _browser.SignIn(email);

        Assert.Contains("Wait 15 minutes", await answer.Text(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nobody_elsewhere_can_lock_the_owner_out_of_a_browser_that_was_signed_in_before()
    {
        var email = await _browser.Register();
        using var left = await _browser.Submit("/account", "form:has([value=sign-out])");
        var stranger = app.CreateClient();
        for (var i = 0; i < 10; i++)
        {
            using var wrong = await stranger.SignIn(email, $"wrong password {i}");
        }

        using var refused = await stranger.SignIn(email);
        using var answer = await _browser.SignIn(email);

        Assert.Contains("Wait 15 minutes", await refused.Text(), StringComparison.Ordinal);
        Assert.Equal("/account", answer.Target());
    }

    [Fact]
    public async Task Right_passwords_are_not_counted()
    {
        var email = await _browser.Register();
        for (var i = 0; i < 11; i++)
        {
            using var answer = await app.CreateClient().SignIn(email);

            Assert.Equal("/account", answer.Target());
        }
    }

    [Theory]
    [InlineData("/progress?page=2", "/progress?page=2")]
    [InlineData("https://elsewhere.example/", "/account")]
    [InlineData("//elsewhere.example/", "/account")]
    [InlineData("/\\elsewhere.example/", "/account")]
    [InlineData("/\t/elsewhere.example/", "/account")]
    [InlineData("javascript:alert(1)", "/account")]
    [InlineData("", "/account")]
    public async Task Who_signs_in_goes_on_within_this_site(string asked, string target)
    {
        var email = await app.CreateClient().Register();

        using var answer = await _browser.SignIn(email, then: asked);

        Assert.Equal(target, answer.Target());
    }

    [Fact]
    public async Task Signing_out_everywhere_ends_the_other_browser()
    {
        var email = await _browser.Register();
        var other = app.CreateClient();
        using var signedIn = await other.SignIn(email);
        Assert.Equal(2, (await other.Page("/account")).QuerySelectorAll(".account-list li").Length);

        using var end = await _browser.Submit("/account", "form:has([value=sign-out-everywhere])");

        await IsSignedOut(other);
        await IsSignedOut(_browser);
    }

    [Fact]
    public async Task Signing_out_one_browser_leaves_the_other()
    {
        var email = await _browser.Register();
        var other = app.CreateClient();
        using var signedIn = await other.SignIn(email);

        using var end = await _browser.Submit("/account", "form:has([value^=end-])");

        await IsSignedOut(other);
        await _browser.Page("/account");
    }

    [Fact]
    public async Task A_new_password_ends_other_sign_ins_and_not_this_one()
    {
        var email = await _browser.Register();
        var other = app.CreateClient();
        using var signedIn = await other.SignIn(email);

        using var change = await _browser.Submit(
            "/account/password",
            "main form",
            ("current", Owner.Password),
            ("password", "another horse battery"));

        await IsSignedOut(other);
        Assert.Single((await _browser.Page("/account")).QuerySelectorAll(".account-list li"));
        using var old = await other.SignIn(email);
        using var now = await other.SignIn(email, "another horse battery");
        Assert.Equal(HttpStatusCode.OK, old.StatusCode);
        Assert.Equal("/account", now.Target());
    }

    [Fact]
    public async Task A_cookie_from_before_the_registration_opens_nothing()
    {
        await _browser.Answer("replication/quorum-overlap", ("help", "reveal"));
        using var copied = new HttpRequestMessage(HttpMethod.Get, "/progress");
        copied.Headers.Add("Cookie", await VisitorCookie());
        await _browser.Register();

        using var answer = await app.CreateClient(new() { HandleCookies = false, BaseAddress = _browser.BaseAddress! })
            .SendAsync(copied, TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Null((await answer.Page()).QuerySelector("#scores"));
        Assert.NotNull((await _browser.Page("/progress")).QuerySelector("#scores"));
    }

    [Theory]
    [InlineData("/account", "sign-out")]
    [InlineData("/account", "sign-out-everywhere")]
    [InlineData("/account", "end-0199f4bb-0000-7000-8000-000000000000")]
    [InlineData("/account/password", "password")]
    [InlineData("/account/email", "email")]
    public async Task Another_site_changes_nothing(string address, string form)
    {
        await _browser.Register();

        using var answer = await _browser.PostFromAnotherSite(
            address, ("_handler", form), ("password", "another horse battery"));

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        await _browser.Page("/account");
    }

    private static async Task IsSignedOut(HttpClient browser)
    {
        using var answer = await browser.GetAsync(
            new Uri("/account", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Equal("/account/sign-in?returnUrl=%2Faccount", answer.Target());
    }

    /// <summary>Returns a copy of the visitor's cookie.</summary>
    private async Task<string> VisitorCookie()
    {
        using var answer = await _browser.Submit("/quiz/distributed-systems-30", "form.ways", ("mode", "practice"));
        return answer.RequestMessage!.Headers.GetValues("Cookie").Single();
    }
}
