using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Browser;
using Interview.EndToEnd.Tests.Pages;
using Microsoft.Playwright;

namespace Interview.EndToEnd.Tests.Accounts;

public sealed class AccountTests(Chromium chromium, AppProcess app) : BrowserTest(chromium, app)
{
    [Fact]
    public async Task Who_registers_after_a_quiz_finds_it_in_another_browser()
    {
        var quiz = await QuizPage.Start(Page);
        await quiz.Check(1);
        var account = new AccountPages(Page, App);
        await account.Register();

        var other = await CreateVisitor();
        await new AccountPages(other.Page, App) { Email = account.Email }.SignIn();
        await other.Page.GotoAsync("/progress");

        await Expect(other.Page.Locator(".score-row .figure")).ToContainTextAsync(" of 1");
    }

    [Fact]
    public async Task A_quiz_that_is_open_while_its_learner_signs_in_goes_on_in_the_account()
    {
        var account = new AccountPages(Page, App);
        await account.Register();
        var other = await CreateVisitor();
        var quiz = await QuizPage.Start(other.Page);
        await quiz.Check(1);

        await new AccountPages(await other.Context.NewPageAsync(), App) { Email = account.Email }.SignIn();
        await quiz.Primary.ClickAsync(); // the page notices that its visitor is gone, and is loaded again

        await quiz.IsAt(1);
        await quiz.AdvanceTo(2);
        await quiz.Check(1);
        await Page.GotoAsync("/progress");
        await Expect(Page.Locator(".score-row .figure")).ToContainTextAsync(" of 2");
    }

    [Fact]
    public async Task Signing_out_everywhere_ends_a_live_page_in_another_browser()
    {
        var account = new AccountPages(Page, App);
        await account.Register();
        var other = await CreateVisitor();
        await new AccountPages(other.Page, App) { Email = account.Email }.SignIn();
        var quiz = await QuizPage.Start(other.Page);
        await Page.ReloadAsync();
        await Expect(Page.GetByRole(AriaRole.Listitem).Filter(new() { HasText = "Chrome on Linux" }))
            .ToHaveCountAsync(2);

        other.ExpectNotFound();
        await account.Press("Sign out everywhere");
        await quiz.Pick(1);
        await quiz.Primary.ClickAsync();

        await Expect(other.Page.GetByText("Page not found")).ToBeVisibleAsync();
        await Expect(Page.GetByRole(AriaRole.Link, new() { Name = "Sign in" })).ToBeVisibleAsync();
    }

    [Fact]
    public async Task A_live_page_that_reconnects_after_its_sign_in_has_ended_saves_nothing()
    {
        using var line = new CutLine(App.Address);
        var account = new AccountPages(Page, App);
        await account.Register();
        var page = await Visitor.Context.NewPageAsync();
        await page.GotoAsync(new Uri(line.Address, $"/quiz/{QuizPage.Slug}?mode=exam").ToString());
        await page.GetByRole(AriaRole.Button, new() { Name = "Take it timed" }).ClickAsync();
        var quiz = new QuizPage(page);
        await quiz.IsAt(1);
        var session = quiz.Session;
        await page.RouteAsync("**/healthz/pages", route => route.AbortAsync()); // or the page reloads by itself
        await page.EvaluateAsync("""
            () => {
              const dialog = document.getElementById("components-reconnect-modal");
              const pick = () => document.querySelector(".choice input").click();
              new MutationObserver(() => dialog.matches(".components-reconnect-hide") && pick())
                .observe(dialog, { attributeFilter: ["class"] });
            }
            """);
        Visitor.ExpectLostServer();
        Visitor.ExpectNotFound();

        line.Cut();
        await account.SignOut();
        line.Restore();

        await Expect(page.GetByText("Page not found").Or(page.GetByText("Saved."))).ToBeVisibleAsync();
        Assert.Empty(App.Database.Answers(session));
    }

    [Fact]
    public async Task The_pages_of_an_account_have_no_finding()
    {
        await new AccountPages(Page, App).Register();
        var findings = new List<string>();
        foreach (var address in new[] { "/account", "/account/password", "/account/email", "/account/data" })
        {
            await Page.GotoAsync(address);
            findings.AddRange(await Axe.Findings(Page, address));
        }

        Assert.Empty(findings);
    }

    [Fact]
    public async Task A_forgotten_password_is_replaced_by_way_of_a_mail()
    {
        var account = new AccountPages(Page, App);
        await account.Register();
        await account.SignOut();

        await Page.GotoAsync("/account/forgot");
        await Page.GetByLabel("Email address").FillAsync(account.Email);
        await account.Press("Send the link");
        await Page.GotoAsync(await App.Mails.Link(account.Email, "Choose a new password"));
        await Page.GetByLabel("New password").FillAsync("another horse battery");
        await account.Press("Save password");
        await Expect(account.Heading).ToHaveTextAsync("Your new password is set");

        await account.SignIn("another horse battery");
        await Expect(account.Heading).ToHaveTextAsync("Account");
    }
}
