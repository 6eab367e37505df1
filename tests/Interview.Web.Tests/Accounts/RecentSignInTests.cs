using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Accounts;

public sealed class RecentSignInTests(App app) : IClassFixture<App>
{
    [Fact]
    public async Task A_browser_that_was_left_alone_asks_who_is_there_before_it_changes_an_account()
    {
        var browser = app.CreateClient();
        var email = await browser.Register();
        await browser.Page("/account/password");

        app.Clock.Offset += TimeSpan.FromMinutes(16);

        using var change = await browser.GetAsync(
            new Uri("/account/password", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Equal("/account/sign-in?returnUrl=%2Faccount%2Fpassword", change.Target());
        using var delete = await browser.Submit("/account/data", "main form", ("sure", "on"));
        Assert.Equal("/account/sign-in?returnUrl=/account/data", delete.Target());
        await browser.Page("/account");

        using var again = await browser.SignIn(email, then: "/account/password");
        await browser.Page(again.Target()!);
        Assert.Single((await browser.Page("/account")).QuerySelectorAll(".account-list li"));
    }
}
