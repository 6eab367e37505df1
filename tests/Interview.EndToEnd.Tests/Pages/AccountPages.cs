using Interview.EndToEnd.Tests.App;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Pages;

/// <summary>The page object for the account pages.</summary>
internal sealed class AccountPages(IPage page, AppProcess app)
{
    public const string Password = "correct horse battery";

    /// <summary>A unique email address.</summary>
    public string Email { get; init; } = $"{Guid.NewGuid():n}@example.org";

    public ILocator Heading => page.GetByRole(AriaRole.Heading, new() { Level = 1 });

    /// <summary>Creates an account using the emailed link.</summary>
    public async Task Register()
    {
        await page.GotoAsync("/account/register");
        await page.GetByLabel("Email address").FillAsync(Email);
        await Press("Continue");
        await Expect(page.GetByText("We sent an email to")).ToBeVisibleAsync();
        await page.GotoAsync(await app.Mails.Link(Email, "Finish creating your account"));
        await page.GetByLabel("New password").FillAsync(Password);
        await Press("Create account");
        await Expect(Heading).ToHaveTextAsync("Account");
    }

    public async Task SignIn(string password = Password)
    {
        await page.GotoAsync("/account/sign-in");
        await page.GetByLabel("Email address").FillAsync(Email);
        await page.GetByLabel("Password").FillAsync(password);
        await Press("Sign in");
    }

    public async Task SignOut()
    {
        await page.GotoAsync("/account");
        await Press("Sign out here");
        await Expect(page.GetByRole(AriaRole.Link, new() { Name = "Sign in" })).ToBeVisibleAsync();
    }

    /// <summary>Presses a button, and waits for the response. Playwright doesn't wait for a script's request.</summary>
    public async Task Press(string button)
    {
        await page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();
        await Expect(page.Locator("#components-reconnect-modal[data-pending]")).ToHaveCountAsync(0);
    }
}
