using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Accounts;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Accounts;

public sealed class ProviderTests(Chromium chromium, ProviderTests.ConnectedApp app)
    : BrowserTest(chromium, app), IClassFixture<ProviderTests.ConnectedApp>
{
    [Fact]
    public async Task Another_site_signs_people_in()
    {
        var account = new AccountPages(Page, App);
        await GoByForge();
        await Expect(account.Heading).ToHaveTextAsync("Create your account");
        var findings = await Axe.Findings(Page, "new by way of a provider");
        await account.Press("Create account");
        await Expect(account.Heading).ToHaveTextAsync("Account");
        await account.SignOut();

        await GoByForge();

        await Expect(account.Heading).ToHaveTextAsync("Account");
        Assert.Empty(findings);
    }

    private async Task GoByForge()
    {
        await Page.GotoAsync("/");
        await Page.GetByRole(AriaRole.Link, new() { Name = "Sign in" }).ClickAsync();
        await Page.GetByRole(AriaRole.Link, new() { Name = "Sign in with Forge" }).ClickAsync();
    }

    /// <summary>The app with an external identity provider.</summary>
    public sealed class ConnectedApp : AppProcess
    {
        private readonly IdentityProvider _provider = new();

        protected override IEnumerable<string> Settings =>
        [
            "--Providers:Forge:Authority", _provider.Address,
            "--Providers:Forge:ClientId", IdentityProvider.Client,
            "--Providers:Forge:ClientSecret", "secret",
        ];

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            await _provider.DisposeAsync();
        }
    }
}
