using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Assessing;

public sealed class MoreTimeTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task Cancel_closes_the_form_and_Done_closes_the_message()
    {
        var (email, editUrl) = await App.CreateTeamWithInvitation();
        await new AccountPages(Page, App) { Email = email }.SignIn(HiringTeam.Password);
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Account");
        await Page.GotoAsync(editUrl);
        await Page.GetByRole(AriaRole.Link, new() { Name = "Cancel" }).ClickAsync();
        await Expect(Page.GetByLabel("Extra minutes", new() { Exact = true })).ToBeHiddenAsync();

        await Page.GotoAsync(editUrl);
        await Page.GetByLabel("Extra minutes", new() { Exact = true }).FillAsync("15");
        await Page.Locator("#invited").GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        await Expect(Page.Locator("#deadline-message")).ToBeVisibleAsync();
        await Page.GetByRole(AriaRole.Link, new() { Name = "Done" }).ClickAsync();

        await Expect(Page.Locator("#deadline-message")).ToBeHiddenAsync();
    }
}
