using System.Net;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;

namespace Interview.Web.Tests.Accounts;

public sealed class ProviderTests(ProviderTests.ConnectedApp app) : IClassFixture<ProviderTests.ConnectedApp>
{
    private static int _people;

    private readonly HttpClient _browser = app.CreateClient();

    [Theory]
    [InlineData("Company")]
    [InlineData("Forge")]
    public async Task A_new_person_makes_an_account_and_comes_back_to_it_from_another_browser(string provider)
    {
        var run = await _browser.StartQuiz();
        await app.SignInWith(_browser, provider, NewPerson());
        using var made = await _browser.Submit("/account/provider", "main form");
        Assert.Equal("/account", made.Target());
        await _browser.Page(run);

        var other = app.CreateClient();
        using var back = await app.SignInWith(other, provider, app.Provider.Person);

        Assert.Equal("/account", back.Target());
        await other.Page(run);
    }

    [Fact]
    public async Task An_owner_connects_a_provider_after_signing_in_and_not_before()
    {
        var owner = app.CreateClient();
        var email = await owner.Register();
        using var unknown = await app.SignInWith(_browser, "Company", NewPerson());
        Assert.Contains("Create your account", await unknown.Text(), StringComparison.Ordinal);

        using var signedIn = await _browser.SignIn(email, then: "/account/provider");
        using var connected = await _browser.Submit(signedIn.Target()!, "main form");

        Assert.Equal("/account", connected.Target());
        var other = app.CreateClient();
        using var back = await app.SignInWith(other, "Company", app.Provider.Person);
        Assert.Contains(email, (await other.Page(back.Target()!)).Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_address_that_has_an_account_connects_only_after_a_sign_in_to_it()
    {
        var email = await app.CreateClient().Register();
        (app.Provider.Email, app.Provider.IsVerified) = (email.ToUpperInvariant(), true);
        using var asked = await app.SignInWith(_browser, "Company?returnUrl=/progress", NewPerson());
        app.Provider.Email = null;
        var signIn = (await asked.Page()).QuerySelector("main a.primary")!.GetAttribute("href")!;
        Assert.False(await RequiringApp.IsSignedIn(_browser));

        using var signedIn = await _browser.Submit(signIn, "main form", ("email", email), ("password", Owner.Password));
        using var connected = await _browser.Submit(signedIn.Target()!, "main form");

        var other = app.CreateClient();
        using var back = await app.SignInWith(other, "Company", app.Provider.Person);
        Assert.Equal("/progress", connected.Target());
        Assert.Equal(email, (await other.Page("/account")).QuerySelector("main .line small")!.TextContent.Trim());
    }

    [Fact]
    public async Task A_confirmed_address_gets_no_second_account_and_a_blocked_one_no_sign_in()
    {
        var (email, twin, later) = (Owner.NewAddress(), app.CreateClient(), app.CreateClient());
        await SignUp(_browser, email);
        await app.Query("UPDATE accounts SET blocked_at = 1 WHERE email = $email", ("$email", email));

        using var blocked = await app.SignInWith(later, "Company", app.Provider.Person);
        app.Provider.Email = email;
        using var asked = await app.SignInWith(twin, "Company", NewPerson());
        app.Provider.Email = null;

        Assert.StartsWith("/account/sign-in?refused=blocked", blocked.Target(), StringComparison.Ordinal);
        Assert.Equal("You already have an account", (await asked.Page()).QuerySelector("h1")!.TextContent);
        Assert.Null((await twin.Page("/account/provider")).QuerySelector("main form"));
    }

    [Fact]
    public async Task What_belongs_to_another_account_is_not_connected_and_signs_nobody_in()
    {
        var other = app.CreateClient();
        using var asked = await app.SignInWith(other, "Company", NewPerson());
        var person = app.Provider.Person;
        using var made = await other.Submit("/account/provider", "main form");
        var email = await _browser.Register();

        using var answer = await app.SignInWith(_browser, "Company", person);

        Assert.Contains("This one belongs to another account", await answer.Text(), StringComparison.Ordinal);
        Assert.Contains(email, (await _browser.Page("/account")).Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_last_way_into_an_account_cannot_be_taken_away()
    {
        using var asked = await app.SignInWith(_browser, "Company", NewPerson());
        using var made = await _browser.Submit("/account/provider", "main form");

        var account = await _browser.Page("/account");

        Assert.Contains("Company", account.Body!.TextContent, StringComparison.Ordinal);
        Assert.Null(account.QuerySelector("form:has([value^=disconnect])"));
        using var password = await _browser.Submit("/account/password", "main form", ("password", Owner.Password));
        using var removed = await _browser.Submit("/account", "form:has([value^=disconnect])");
        Assert.Null((await _browser.Page("/account")).QuerySelector("form:has([value^=disconnect])"));
    }

    [Fact]
    public async Task A_form_from_before_cannot_disconnect_the_last_way_into_an_account()
    {
        using var asked = await app.SignInWith(_browser, "Company", NewPerson());
        using var made = await _browser.Submit("/account/provider", "main form");
        using var device = new PasskeyDevice();
        using var added = await device.Fills(_browser, "/account", "create");
        var form = (await _browser.Page("/account")).QuerySelector("[value^=disconnect]")!.GetAttribute("value")!;
        using var removed = await _browser.Submit("/account", "form:has([value^=remove-passkey])");

        using var refused = await _browser.SubmitEarlierForm("/account", form);

        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        using var back = await app.SignInWith(app.CreateClient(), "Company", app.Provider.Person);
        Assert.Equal("/account", back.Target());
    }

    [Theory]
    [InlineData("form:has([value^=disconnect])")]
    [InlineData("form:has([value^=remove-passkey])")]
    [InlineData("form[data-passkey=create]")]
    public async Task Changing_the_ways_into_an_account_takes_a_recent_sign_in(string form)
    {
        using var asked = await app.SignInWith(_browser, "Company", NewPerson());
        using var made = await _browser.Submit("/account/provider", "main form");
        using var device = new PasskeyDevice();
        using var added = await device.Fills(_browser, "/account", "create");
        app.Clock.Offset += TimeSpan.FromMinutes(16);

        using var late = await _browser.Submit("/account", form);

        Assert.Equal("/account/sign-in?returnUrl=/account", late.Target());
        var account = await _browser.Page("/account");
        Assert.Equal(2, account.QuerySelectorAll("[value^=disconnect], [value^=remove-passkey]").Length);
    }

    [Fact]
    public async Task An_answer_that_nobody_asked_for_signs_nobody_in()
    {
        var forged = new Uri("/account/callback/company?code=1&state=forged", UriKind.Relative);
        using var answer = await _browser.GetAsync(forged, TestContext.Current.CancellationToken);

        Assert.Equal("/account/sign-in?refused=provider", answer.Target());
        using var account = await _browser.GetAsync(
            new Uri("/account", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Equal("/account/sign-in?returnUrl=%2Faccount", account.Target());
    }

    [Fact]
    public async Task Colleagues_with_a_verified_address_join_the_team_of_an_owner_who_lets_them()
    {
        await SignUp(_browser, "owner@company.example");
        using var created = await _browser.Submit("/teams", "main form", ("name", "Payments"));
        var members = $"{created.Target()}/members";
        using var set = await _browser.Submit(members, "form:has([value^=rule-])", ("role", "Reviewer"));
        var (colleague, stranger) = (app.CreateClient(), app.CreateClient());

        await SignUp(colleague, "colleague@company.example");
        await SignUp(stranger, "stranger@company.example", isVerified: false);

        Assert.Equal(members, set.Target());
        Assert.Contains(
            "colleague@company.example", (await _browser.Page(members)).Body!.TextContent, StringComparison.Ordinal);
        Assert.Contains("Reviewer", (await colleague.Page(members)).Body!.TextContent, StringComparison.Ordinal);
        await stranger.Page(members, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Where_a_second_factor_is_required_the_provider_s_sign_in_is_enough()
    {
        await using var strict = app.WithWebHostBuilder(
            builder => builder.UseSetting("Site:RequireSecondFactor", "true"));
        var (browser, other) = (strict.CreateClient(), strict.CreateClient());
        using var asked = await app.SignInWith(browser, "Company", NewPerson());
        using var made = await browser.Submit("/account/provider", "main form");
        await browser.Page("/account");

        using var back = await app.SignInWith(other, "Company", app.Provider.Person);

        Assert.Equal("/account", back.Target());
        await other.Page("/account");
    }

    [Theory]
    [InlineData("Company", "xms_edov", true, true)]
    [InlineData("Company", "xms_edov", false, false)]
    [InlineData("Company", "nothing", true, false)]
    [InlineData("Trusted", "nothing", true, true)]
    [InlineData("Trusted", "email_verified", false, false)]
    public async Task An_address_is_verified_by_Entra_s_claim_or_by_a_setting(
        string provider, string claim, bool says, bool isTaken)
    {
        var email = Owner.NewAddress();
        (app.Provider.Email, app.Provider.Mark, app.Provider.IsVerified) = (email, claim, says);
        using var asked = await app.SignInWith(_browser, provider, NewPerson());
        (app.Provider.Email, app.Provider.Mark) = (null, "email_verified");

        using var made = await _browser.Submit("/account/provider", "main form");

        var page = await _browser.Page("/account");
        Assert.Equal(isTaken, page.Body!.TextContent.Contains(email, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_provider_that_is_down_leads_back_to_the_sign_in_page()
    {
        using var left = await _browser.GetAsync(
            new Uri("/account/with/Down", UriKind.Relative), TestContext.Current.CancellationToken);

        Assert.Equal("/account/sign-in?refused=provider", left.Target());
    }

    private static int NewPerson() => Interlocked.Increment(ref _people);

    /// <summary>Creates an account through the company's provider, which supplies the email address.</summary>
    private async Task SignUp(HttpClient browser, string email, bool isVerified = true)
    {
        (app.Provider.Email, app.Provider.IsVerified) = (email, isVerified);
        using var asked = await app.SignInWith(browser, "Company", NewPerson());
        using var made = await browser.Submit("/account/provider", "main form");
        app.Provider.Email = null;
    }

    /// <summary>The app with providers of both protocols.</summary>
    public class ConnectedApp : App
    {
        public IdentityProvider Provider { get; } = new();

        /// <summary>Follows the redirects to a provider and back, up to the page that handles the result.</summary>
        public async Task<HttpResponseMessage> SignInWith(HttpClient browser, string provider, int person)
        {
            Provider.Person = person;
            var cancel = TestContext.Current.CancellationToken;
            using var leave = await browser.GetAsync(new Uri($"/account/with/{provider}", UriKind.Relative), cancel);
            using var elsewhere = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false });
            using var signedIn = await elsewhere.GetAsync(leave.Headers.Location, cancel);
            using var callback = await browser.GetAsync(signedIn.Headers.Location, cancel);
            return await browser.GetAsync(new Uri(callback.Target()!, UriKind.Relative), cancel);
        }

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            await Provider.DisposeAsync();
            GC.SuppressFinalize(this);
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder
                .UseSetting("Providers:Company:Authority", Provider.Address)
                .UseSetting("Providers:Company:ClientId", IdentityProvider.Client)
                .UseSetting("Providers:Company:ClientSecret", "secret")
                .UseSetting("Providers:Trusted:Authority", Provider.Address)
                .UseSetting("Providers:Trusted:ClientId", IdentityProvider.Client)
                .UseSetting("Providers:Trusted:ClientSecret", "secret")
                .UseSetting("Providers:Trusted:VerifiesEmails", "true")
                .UseSetting("Providers:Down:Authority", $"{Provider.Address}/down")
                .UseSetting("Providers:Down:ClientId", IdentityProvider.Client)
                .UseSetting("Providers:Down:ClientSecret", "secret")
                .UseSetting("Providers:Forge:AuthorizationEndpoint", $"{Provider.Address}/authorize")
                .UseSetting("Providers:Forge:TokenEndpoint", $"{Provider.Address}/token")
                .UseSetting("Providers:Forge:UserEndpoint", $"{Provider.Address}/user")
                .UseSetting("Providers:Forge:ClientId", IdentityProvider.Client)
                .UseSetting("Providers:Forge:ClientSecret", "secret");
        }
    }
}
