using System.Text.RegularExpressions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Site.Startup;

[Collection(nameof(SharedSmallApps))]
public sealed partial class ResetCommandTests(SmallApp app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Slow")]
    [Trait("Category", "CI")]
    public async Task An_operator_makes_a_link_behind_which_the_owner_chooses_a_new_password()
    {
        var browser = app.CreateClient();
        var email = await browser.Register();

        var (exit, said) = await Run("reset-password", email);
        using var done = await app.CreateClient().Submit(
            Link().Match(said).Value, "main form", ("password", "another horse battery"));
        using var signedIn = await app.CreateClient().SignIn(email, "another horse battery");

        Assert.Equal(0, exit);
        Assert.Equal("/account", signedIn.Target());
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task An_operator_helps_somebody_who_lost_their_second_factor()
    {
        var browser = app.CreateClient();
        var email = await browser.Register();
        using var device = new PasskeyDevice();
        using var added = await device.Fills(browser, "/account", "create");
        using var begun = await browser.Submit("/account/authenticator", "main form:has([value=begin])");
        await Phone.Scans(app, browser, "/account/authenticator", await begun.Page());
        using var asked = await app.CreateClient().SignIn(email);
        Assert.Equal("/account/code?returnUrl=%2Faccount", asked.Target());

        var (exit, _) = await Run("reset-second-factor", email);
        using var signedIn = await app.CreateClient().SignIn(email);
        using var passkey = await device.Fills(app.CreateClient(), "/account/sign-in", "get");

        Assert.Equal(0, exit);
        Assert.Equal("/account", signedIn.Target());
        Assert.Contains("This passkey doesn't belong", await passkey.Text(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Slow")]
    public async Task An_address_without_an_account_is_named() => Assert.Equal(
        (1, "No account has the email address nobody@example.org.\n"),
            await Run("reset-password", "nobody@example.org"));

    [Theory]
    [InlineData("reset-password", "needs the email address")]
    [InlineData("backup", "needs the name of the new file")]
    [InlineData("restore", "needs the name of the backup")]
    [InlineData("move", "needs the empty PostgreSQL database")]
    [InlineData("reset-pasword", "There is no command \"reset-pasword\"")]
    public async Task A_command_that_is_not_whole_starts_no_server(string command, string says)
    {
        using var program = AppProcess.Start(
            AppProcess.Program, command, $"--ConnectionStrings:Interview={app.Connection}");
        var error = await program.StandardError.ReadToEndAsync(Cancel);
        await program.WaitForExitAsync(Cancel);

        Assert.Equal(1, program.ExitCode);
        Assert.Contains(says, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_help_lists_the_commands_and_starts_no_server()
    {
        var (exit, said) = await Run("--help", "");

        Assert.Equal(0, exit);
        Assert.Contains("delete-user ADDRESS", said, StringComparison.Ordinal);
    }

    private async Task<(int Exit, string Said)> Run(string name, string email)
    {
        using var command = AppProcess.Start(
            AppProcess.Program, name, email, $"--ConnectionStrings:Interview={app.Connection}");
        var errors = command.StandardError.ReadToEndAsync(Cancel);
        var said = await command.StandardOutput.ReadToEndAsync(Cancel);
        await command.WaitForExitAsync(Cancel);
        return (command.ExitCode, (said + await errors).ReplaceLineEndings("\n"));
    }

    [GeneratedRegex("^/account/reset.*$", RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex Link();
}
