using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Accounts;

public sealed class SecondFactorTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task A_passkey_signs_in_without_a_password()
    {
        var page = await WithPasskeys();
        var account = new AccountPages(page, App);
        await account.Register();

        await account.Press("Add a passkey");
        await Expect(page.GetByRole(AriaRole.Button, new() { Name = "Remove the passkey from" })).ToBeVisibleAsync();
        await account.SignOut();
        await page.GetByRole(AriaRole.Link, new() { Name = "Sign in" }).ClickAsync();
        await account.Press("Sign in with a passkey");

        await Expect(account.Heading).ToHaveTextAsync("Account");
        await Expect(page.GetByText(account.Email)).ToBeVisibleAsync();
    }

    /// <summary>
    /// Simulates Safari before 18.4, and password managers whose credentials can't serialize to JSON.
    /// </summary>
    [Fact]
    public async Task A_passkey_needs_no_help_of_the_browser_with_JSON()
    {
        var page = await WithPasskeys();
        await page.AddInitScriptAsync("""
            delete PublicKeyCredential.parseCreationOptionsFromJSON;
            delete PublicKeyCredential.parseRequestOptionsFromJSON;
            PublicKeyCredential.prototype.toJSON = () => { throw new TypeError("Illegal invocation"); };
            """);
        var account = new AccountPages(page, App);
        await account.Register();
        await account.Press("Add a passkey");
        await Expect(page.GetByRole(AriaRole.Button, new() { Name = "Remove the passkey from" })).ToBeVisibleAsync();
        await account.SignOut();

        await page.GotoAsync("/account/sign-in");
        await account.Press("Sign in with a passkey");

        await Expect(account.Heading).ToHaveTextAsync("Account");
    }

    [Fact]
    public async Task After_a_passkey_was_removed_it_opens_nothing()
    {
        var page = await WithPasskeys();
        var account = new AccountPages(page, App);
        await account.Register();
        await account.Press("Add a passkey");
        await page.GetByRole(AriaRole.Button, new() { Name = "Remove the passkey from" }).ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Remove passkey" }).ClickAsync();
        await Expect(page.GetByText("no password to steal")).ToBeVisibleAsync();
        await account.SignOut();

        await page.GotoAsync("/account/sign-in");
        await account.Press("Sign in with a passkey");

        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync(
            "This passkey doesn't belong to any account here");
    }

    [Fact]
    public async Task With_an_authenticator_app_the_password_needs_a_code_and_each_code_works_once()
    {
        var account = new AccountPages(Page, App);
        await account.Register();
        await Page.GetByRole(AriaRole.Link, new() { Name = "Set up" }).ClickAsync();
        await account.Press("Set up");
        var findings = new List<string>(await Axe.Findings(Page, "authenticator"));
        var key = await Page.Locator("main p code").InnerTextAsync();
        await Enter(account, "Code from the app", AuthenticatorApp.CodeOf(key), "Turn on");
        var recovery = await Page.Locator(".recovery-codes code").First.InnerTextAsync();
        findings.AddRange(await Axe.Findings(Page, "recovery codes"));

        await account.SignOut();
        await account.SignIn();
        await Expect(account.Heading).ToHaveTextAsync("One more step");
        findings.AddRange(await Axe.Findings(Page, "code"));
        var code = AuthenticatorApp.CodeOf(key);
        await Enter(account, "Code", code, "Sign in");
        await Expect(account.Heading).ToHaveTextAsync("Account");

        await account.SignOut();
        await account.SignIn();
        await Enter(account, "Code", code, "Sign in");
        await Expect(Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("This code is wrong");
        await Enter(account, "Code", recovery, "Sign in");
        await Expect(account.Heading).ToHaveTextAsync("Account");

        await account.SignOut();
        await account.SignIn();
        await Enter(account, "Code", recovery, "Sign in");
        await Expect(Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("This code is wrong");
        Assert.Empty(findings);
    }

    private async Task Enter(AccountPages account, string field, string code, string button)
    {
        await Page.GetByLabel(field).FillAsync(code);
        await account.Press(button);
    }

    /// <summary>A browser with a device that holds passkeys.</summary>
    private async Task<IPage> WithPasskeys()
    {
        var visitor = await CreateVisitor("localhost");
        await PasskeyDevice.Connect(visitor);
        return visitor.Page;
    }
}
