using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Accounts;

public sealed class MergePageTests(ProviderTests.ConnectedApp app) : IClassFixture<ProviderTests.ConnectedApp>
{
    private const string Confirm = "/account/merge/confirm";

    private readonly HttpClient _browser = app.CreateClient();

    [Theory, InlineData(0), InlineData(1)]
    public async Task Who_signs_in_to_both_keeps_either_one_with_the_runs_and_passkeys_of_both(int kept)
    {
        HttpClient[] browsers = [_browser, app.CreateClient()];
        string[] emails = [await browsers[0].Register(), await browsers[1].Register()];
        string[] runs = [await browsers[0].StartQuiz(), await browsers[1].StartQuiz()];
        using var device = new PasskeyDevice();
        using var added = await device.Fills(browsers[1 - kept], "/account", "create");

        using var begun = await _browser.Submit("/account/merge", "main form");
        using var second = await _browser.Submit(
            begun.Target()!, "main form", ("email", emails[1]), ("password", Owner.Password));
        using var merged = await Keep(kept);

        var phone = app.CreateClient();
        using var byPasskey = await device.Fills(phone, "/account/sign-in", "get");
        var account = await _browser.Page(merged.Target()!);
        Assert.StartsWith("Your accounts are merged.", account.Read(".form-notice"), StringComparison.Ordinal);
        Assert.Contains(emails[kept], account.Body!.TextContent, StringComparison.Ordinal);
        Assert.False(await RequiringApp.IsSignedIn(browsers[1]));
        await phone.Page(runs[0]);
        await phone.Page(runs[1]);
    }

    [Fact]
    public async Task The_second_sign_in_can_be_the_company_s()
    {
        var other = app.CreateClient();
        using var asked = await app.SignInWith(other, "Company", 1);
        using var made = await other.Submit("/account/provider", "main form");
        var email = await _browser.Register();

        using var begun = await _browser.Submit("/account/merge", "main form");
        using var second = await app.SignInWith(_browser, $"Company?returnUrl={Confirm}", 1);
        using var merged = await Keep(1);

        var later = app.CreateClient();
        using var back = await app.SignInWith(later, "Company", 1);
        using var byPassword = await app.CreateClient().SignIn(email);
        Assert.Contains(email, (await later.Page("/account")).Body!.TextContent, StringComparison.Ordinal);
        Assert.Equal("/account", byPassword.Target());
    }

    [Fact]
    public async Task Signing_out_leaves_nothing_to_merge_for_the_next_person()
    {
        var (second, next) = (await app.CreateClient().Register(), await app.CreateClient().Register());
        await _browser.Register();
        using var begun = await _browser.Submit("/account/merge", "main form");
        Assert.Null((await _browser.Page(Confirm)).QuerySelector("main form"));
        using var both = await _browser.SignIn(second, then: Confirm);

        using var left = await _browser.Submit("/account", "form:has([value=sign-out])");
        using var came = await _browser.SignIn(next, then: Confirm);

        Assert.Null((await _browser.Page(Confirm)).QuerySelector("main form"));
    }

    [Fact]
    public async Task Confirming_too_late_merges_nothing_and_offers_to_start_over()
    {
        var second = await app.CreateClient().Register();
        var first = await _browser.Register();
        using var begun = await _browser.Submit("/account/merge", "main form");
        using var both = await _browser.SignIn(second, then: Confirm);
        var kept = (await _browser.Page(Confirm)).QuerySelector("[name=kept]")!.GetAttribute("value")!;
        app.Clock.Offset += TimeSpan.FromMinutes(11);

        using var late = await _browser.SubmitEarlierForm(Confirm, "merge", ("kept", kept));

        Assert.Contains("That didn't go through", await late.Text(), StringComparison.Ordinal);
        Assert.Contains("Start over", await late.Text(), StringComparison.Ordinal);
        Assert.DoesNotContain(first, (await _browser.Page("/account")).Read("main"), StringComparison.Ordinal);
    }

    private async Task<HttpResponseMessage> Keep(int index)
    {
        var choice = (await _browser.Page(Confirm)).QuerySelectorAll("[name=kept]")[index];
        return await _browser.Submit(Confirm, "main form", ("kept", choice.GetAttribute("value")!));
    }
}
