using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Accounts;

/// <summary>A passkey verifies its user, so it counts as both factors.</summary>
public sealed class RequiredPasskeyTests(RequiringApp app) : IClassFixture<RequiringApp>, IDisposable
{
    private readonly HttpClient _browser = app.CreateClient();
    private readonly PasskeyDevice _device = new();

    [Fact]
    public async Task A_passkey_can_be_the_second_factor_and_signs_in_alone()
    {
        await RequiringApp.Registers(_browser);

        using var added = await _device.Fills(_browser, $"{RequiringApp.Setup}?returnUrl=/progress", "create");
        Assert.Equal("/progress", added.Target());
        Assert.True(await RequiringApp.IsSignedIn(_browser));

        var other = app.CreateClient();
        using var signedIn = await _device.Fills(other, "/account/sign-in?returnUrl=/progress", "get");
        Assert.Equal("/progress", signedIn.Target());
        Assert.True(await RequiringApp.IsSignedIn(other));
    }

    [Fact]
    public async Task A_password_adds_no_factor_to_an_account_that_has_a_passkey()
    {
        var email = await RequiringApp.Registers(_browser);
        var before = await _browser.Page(RequiringApp.Setup);
        var other = app.CreateClient();
        using var password = await other.SignIn(email);
        using var added = await _device.Fills(other, RequiringApp.Setup, "create");

        Assert.Contains(
            "Use your passkey", (await _browser.Page(RequiringApp.Setup)).Body!.TextContent, StringComparison.Ordinal);
        await Phone.Scans(app, _browser, RequiringApp.Setup, before);
        Assert.False(await RequiringApp.IsSignedIn(_browser));

        using var signedIn = await _device.Fills(_browser, RequiringApp.Setup, "get");
        Assert.True(await RequiringApp.IsSignedIn(_browser));
    }

    [Fact]
    public async Task The_last_passkey_stays_until_there_is_an_app_and_then_either_can_go()
    {
        await RequiringApp.Registers(_browser);
        using var added = await _device.Fills(_browser, RequiringApp.Setup, "create");
        var account = await _browser.Page("/account");
        Assert.Contains("This site requires a second factor.", account.Body!.TextContent, StringComparison.Ordinal);
        Assert.Null(account.QuerySelector(Remove));

        using var begun = await _browser.Submit("/account/authenticator", "main form:has([value=begin])");
        await Phone.Scans(app, _browser, "/account/authenticator", await begun.Page());

        Assert.NotNull((await _browser.Page("/account")).QuerySelector(Remove));
        using var off = await _browser.Submit("/account/authenticator", "main form:has([value=off])");
        Assert.Equal("/account", off.Target());
        Assert.Null((await _browser.Page("/account")).QuerySelector(Remove));
    }

    [Fact]
    public async Task A_form_from_before_cannot_remove_the_last_passkey()
    {
        await app.RegistersWithApp(_browser);
        using var added = await _device.Fills(_browser, "/account", "create");
        var form = (await _browser.Page("/account")).QuerySelector(Remove)!;
        var fields = form.QuerySelectorAll("input")
            .Select(field => (field.GetAttribute("name")!, field.GetAttribute("value")!)).ToArray();
        using var off = await _browser.Submit("/account/authenticator", "main form:has([value=off])");

        using var removed = await _browser.Post("/account", fields);

        Assert.Contains("That didn't go through", await removed.Text(), StringComparison.Ordinal);
        Assert.NotNull((await _browser.Page("/account")).QuerySelector("form[data-passkey=create]"));
        Assert.Contains(
            "before you remove your last passkey",
            (await _browser.Page("/account")).Body!.TextContent,
            StringComparison.Ordinal);
    }

    public void Dispose() => _device.Dispose();

    private const string Remove = "form:has([value^=remove-passkey])";
}
