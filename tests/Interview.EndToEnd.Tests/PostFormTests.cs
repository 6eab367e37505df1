using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests;

/// <summary>What forms.js does for a form that loads a new page. The class kills its app, so it has its own.</summary>
public sealed class PostFormTests(Chromium chromium, AppProcess app)
    : BrowserTest(chromium, app), IClassFixture<AppProcess>
{
    private ILocator Form => Page.Locator("form:has([value=rename])");

    private ILocator Name => Form.GetByLabel("Name");

    private ILocator Rename => Form.GetByRole(AriaRole.Button);

    public override async ValueTask InitializeAsync()
    {
        await App.Start();
        await base.InitializeAsync();
        var (email, teamUrl, _) = await App.CreateTeamWithSet();
        await new AccountPages(Page, App) { Email = email }.SignIn(HiringTeam.Password);
        await Expect(Page.Locator("h1")).ToHaveTextAsync("Account");
        await Open($"{teamUrl}/settings");
    }

    [Fact]
    public async Task A_refusal_gets_the_focus_and_the_corrected_form_goes_through()
    {
        await Name.FillAsync("See https://example.org");
        await Rename.ClickAsync();

        await Expect(Form.GetByRole(AriaRole.Alert)).ToBeFocusedAsync();
        await Expect(Name).ToHaveValueAsync("See https://example.org");
        await Name.FillAsync("Ledger");
        await Name.PressAsync("Enter");
        await Expect(Page.Locator(".form-notice")).ToHaveTextAsync("The team is renamed.");
    }

    [Fact]
    public async Task A_confirmed_form_closes_its_question_and_shows_its_result()
    {
        await Open(Page.Url.Replace("/settings", "/integrations", StringComparison.Ordinal));
        await Page.GetByRole(AriaRole.Button, new() { Name = "Connect Greenhouse" }).ClickAsync();
        var key = Page.Locator("#tracker-key");
        var first = await key.InputValueAsync();

        await Page.GetByRole(AriaRole.Button, new() { Name = "Replace the key for Greenhouse" }).ClickAsync();
        await Page.GetByRole(AriaRole.Button, new() { Name = "Replace key" }).ClickAsync();

        await Expect(key).Not.ToHaveValueAsync(first);
        await Expect(key).ToBeInViewportAsync();
        await Expect(Page.Locator("dialog:popover-open")).ToHaveCountAsync(0);
    }

    [Fact]
    [Trait("Category", "CI")]
    public async Task A_press_while_the_server_is_down_stays_on_the_screen_and_goes_through_once()
    {
        var before = App.Database.CountRows()["audit_entries"];
        await Name.FillAsync("Ledger");
        await Page.WaitForFunctionAsync("() => customElements.get('pending-save')");
        Visitor.ExpectLostServer();
        await App.Kill();

        await Rename.DblClickAsync();
        await Expect(Page.NotSavedYet()).ToBeVisibleAsync();
        await Expect(Name).ToHaveValueAsync("Ledger");
        await App.Start();

        await Expect(Page.Locator(".form-notice")).ToHaveTextAsync("The team is renamed.");
        Assert.Equal(before + 1, App.Database.CountRows()["audit_entries"]);
    }

    /// <summary>The script that sends forms loads once someone uses the page.</summary>
    private async Task Open(string url)
    {
        await Page.GotoAsync(url);
        await Page.Keyboard.PressAsync("Tab");
        await Page.WaitForFunctionAsync("() => window.resendsForms");
    }
}
