using Interview.Web.Accounts.Access;
using Interview.Web.Shared.Configuration;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.Configuration;

namespace Interview.Web.Tests.Accounts;

public sealed class SignUpTests(ProviderTests.ConnectedApp app, MailingApp mailing)
    : IClassFixture<ProviderTests.ConnectedApp>, IClassFixture<MailingApp>
{
    private const string Register = "/account/register";

    [Theory]
    [InlineData("@corp.example", "Ada@CORP.example", true)]
    [InlineData("@one.example, @corp.example", "ada@corp.example", true)]
    [InlineData("@corp.example", "ada@notcorp.example", false)]
    [InlineData("@corp.example", "ada@sub.corp.example", false)]
    [InlineData("@corp.example", "\"ada@corp.example\"@other.example", false)]
    [InlineData("@corp.example", null, false)]
    [InlineData("Open", null, true)]
    public void A_domain_is_all_that_follows_the_last_at_sign(string setting, string? email, bool isAllowed) =>
        Assert.Equal(isAllowed, Rule(setting, authority: null, sendsEmails: true).Allows(email));

    [Theory]
    [InlineData("corp.example", null, "it can be open, closed, company, or domains")]
    [InlineData("open, @corp.example", null, "it can be open, closed, company, or domains")]
    [InlineData(",", null, "it can be open, closed, company, or domains")]
    [InlineData("company", null, "needs a provider with OpenID Connect")]
    [InlineData("@corp.example", null, "needs Mail:Host")]
    [InlineData("company", "https://accounts.google.com", "add your domain")]
    public void A_setting_that_cannot_work_says_what_to_change(string setting, string? authority, string says) =>
        Assert.Contains(
            says,
            Assert.Throws<SettingException>(() => Rule(setting, authority, sendsEmails: false)).Message,
            StringComparison.Ordinal);

    [Fact]
    public async Task With_domains_no_other_address_gets_an_account_by_signing_up_or_by_a_change()
    {
        using var earlier = await mailing.CreateClient().Submit(Register, "main form", ("email", "old@other.example"));
        var oldLink = (await mailing.Link()).PathAndQuery;
        await using var site = With(mailing, "@corp.example");
        var browser = site.CreateClient();

        using var other = await browser.Submit(Register, "main form", ("email", "ada@other.example"));
        using var late = await browser.Submit(oldLink, "main form", ("password", Owner.Password));
        using var own = await browser.Submit(Register, "main form", ("email", "ada@corp.example"));
        using var made = await browser.Submit(
            (await mailing.Link()).PathAndQuery, "main form", ("password", Owner.Password));
        using var changed = await browser.Submit("/account/email", "main form", ("email", "ada@other.example"));

        Assert.Contains("ends in @corp.example", await Problem(other), StringComparison.Ordinal);
        Assert.Contains("can't create an account", await Problem(late), StringComparison.Ordinal);
        Assert.Equal("/account", made.Target());
        Assert.Contains("ends in @corp.example", await Problem(changed), StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_company_only_its_sign_in_creates_an_account_and_only_in_its_domain()
    {
        await using var site = With(app, "company, @corp.example");

        Assert.Null((await site.CreateClient().Page(Register)).QuerySelector("main form"));
        Assert.False(await SignsUp(site, "Forge", 1, email: null));
        Assert.False(await SignsUp(site, "Company", 2, "guest@other.example"));
        Assert.False(await SignsUp(site, "Company", 3, "ada@corp.example", isVerified: false));
        Assert.True(await SignsUp(site, "Company", 4, "ada@corp.example"));
    }

    [Fact]
    public async Task When_sign_up_is_closed_only_existing_accounts_get_in()
    {
        var email = await app.CreateClient().Register();
        await using var site = With(app, "closed");
        var (browser, fresh) = (site.CreateClient(), Owner.NewAddress());

        using var posted = await browser.Post(
            Register,
            ("_handler", "register"),
            ("email", fresh),
            ("password", Owner.Password));
        using var signedIn = await browser.SignIn(email);

        Assert.Null(await app.Query("SELECT id FROM accounts WHERE email = $email", ("$email", fresh)));
        Assert.False(await SignsUp(site, "Company", 5, Owner.NewAddress()));
        Assert.Equal("/account", signedIn.Target());
    }

    private static WebApplicationFactory<Program> With(App usual, string setting) =>
        usual.WithWebHostBuilder(builder => builder.UseSetting("Site:SignUp", setting));

    private static async Task<string> Problem(HttpResponseMessage answer) =>
        (await answer.Page()).QuerySelector("main [role=alert]")!.TextContent;

    private static SignUpRule Rule(string setting, string? authority, bool sendsEmails) => SignUpRule.Read(
        new ConfigurationBuilder().AddInMemoryCollection(new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["Site:SignUp"] = setting,
            ["Providers:Company:Authority"] = authority,
            ["Providers:Company:ClientId"] = authority,
            ["Providers:Company:ClientSecret"] = "secret",
        }).Build(),
        sendsEmails);

    private async Task<bool> SignsUp(
        WebApplicationFactory<Program> site, string provider, int person, string? email, bool isVerified = true)
    {
        var browser = site.CreateClient();
        (app.Provider.Email, app.Provider.IsVerified) = (email, isVerified);
        using var asked = await app.SignInWith(browser, provider, person);
        if ((await asked.Page()).QuerySelector("main form") is not null)
        {
            using var made = await browser.Submit("/account/provider", "main form");
        }

        return await RequiringApp.IsSignedIn(browser);
    }
}
