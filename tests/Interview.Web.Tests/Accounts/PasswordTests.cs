using System.Net;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Accounts;

[Collection(nameof(SharedApp))]
public sealed class PasswordTests(App app)
{
    [Theory]
    [InlineData("only small letters and spaces")]
    [InlineData("Größe 東京 🎉 ' OR 1=1 --")]
    [InlineData("a passphrase of more than sixty-four characters, which a password manager would make up")]
    public async Task Any_characters_make_a_password_and_all_of_them_count(string password)
    {
        var email = Owner.NewAddress();
        using var registered = await Register(email, password);
        Assert.Equal("/account", registered.Target());

        using var whole = await app.CreateClient().SignIn(email, password);
        using var cut = await app.CreateClient().SignIn(email, password[..^1]);
        using var louder = await app.CreateClient().SignIn(email, password.ToUpperInvariant());

        Assert.Equal("/account", whole.Target());
        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK), (cut.StatusCode, louder.StatusCode));
    }

    [Theory]
    [InlineData("too short")]
    [InlineData("aaaaaaaaaaaaaaaa")]
    public async Task A_password_that_is_soon_guessed_is_refused(string password)
    {
        using var refused = await Register(Owner.NewAddress(), password);

        Assert.Equal(HttpStatusCode.OK, refused.StatusCode);
    }

    [Theory]
    [InlineData("basketball")]
    [InlineData("PassWord123")]
    [InlineData("1Q2W3E4R5T")]
    public async Task One_of_the_most_common_passwords_is_refused_whatever_its_case(string password)
    {
        using var refused = await Register(Owner.NewAddress(), password);

        Assert.Contains("one of the most common passwords", await refused.Text(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Interview2026")]
    [InlineData("lovelace-1815")]
    [InlineData("lovelace@example.org")]
    public async Task A_password_that_is_little_more_than_the_address_or_the_site_is_refused(string password)
    {
        using var refused = await Register("lovelace@example.org", password);

        Assert.Contains("too close to your email address", await refused.Text(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_password_may_not_be_a_common_one_either()
    {
        var browser = app.CreateClient();
        var email = await browser.Register();

        using var refused = await browser.Submit(
            "/account/password", "main form", ("current", Owner.Password), ("password", "basketball"));

        Assert.Contains("one of the most common passwords", await refused.Text(), StringComparison.Ordinal);
        using var before = await app.CreateClient().SignIn(email);
        Assert.Equal("/account", before.Target());
    }

    [Theory]
    [InlineData("a wrong password")]
    [InlineData("")]
    public async Task Who_does_not_know_the_password_cannot_change_it(string current)
    {
        var browser = app.CreateClient();
        var email = await browser.Register();

        using var refused = await browser.Submit(
            "/account/password", "main form", ("current", current), ("password", "another horse battery"));

        Assert.Contains("Your current password is wrong.", await refused.Text(), StringComparison.Ordinal);
        using var before = await app.CreateClient().SignIn(email);
        Assert.Equal("/account", before.Target());
    }

    [Fact]
    public async Task A_password_is_masked_and_its_field_leaves_room_for_a_password_manager()
    {
        var field = (await app.CreateClient().Page("/account/register")).QuerySelector("input[name=password]")!;

        Assert.Equal(("password", "new-password"), (field.GetAttribute("type"), field.GetAttribute("autocomplete")));
        Assert.False(field.HasAttribute("maxlength"));
        Assert.False(field.HasAttribute("onpaste"));
    }

    private Task<HttpResponseMessage> Register(string email, string password) => app.CreateClient().Submit(
        "/account/register", "main form", ("email", email), ("password", password));
}
