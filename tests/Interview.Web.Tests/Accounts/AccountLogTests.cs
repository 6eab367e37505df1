using System.Net;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Accounts;

public sealed class AccountLogTests(AccountLogTests.LoggedApp app) : IClassFixture<AccountLogTests.LoggedApp>
{
    private const string Wrong = "a wrong password";
    private const string Next = "another horse battery";

    private readonly HttpClient _browser = app.CreateClient();

    [Fact]
    public async Task Sign_ins_and_changes_are_logged_with_ids_and_without_what_was_typed()
    {
        var email = await _browser.Register();
        using var failed = await app.CreateClient().SignIn(email, Wrong);
        using var changed = await _browser.Submit(
            "/account/password", "main form", ("current", Owner.Password), ("password", Next));

        var account = Guid.Parse(
            (string)(await app.Query("SELECT id FROM accounts WHERE email = $email", ("$email", email)))!);
        Assert.Contains($"Account {account} changed: created.", app.Log, StringComparison.Ordinal);
        Assert.Contains($"Account {account} signed in: sign-in ", app.Log, StringComparison.Ordinal);
        Assert.Contains($"failed: wrong password for account {account}.", app.Log, StringComparison.Ordinal);
        Assert.Contains($"Account {account} changed: new password.", app.Log, StringComparison.Ordinal);
        foreach (var typed in new[] { email, Owner.Password, Wrong, Next })
        {
            Assert.DoesNotContain(typed, app.Log, StringComparison.OrdinalIgnoreCase);
        }
    }

    [Fact]
    public async Task Refusals_are_logged()
    {
        var email = Owner.NewAddress();
        for (var i = 0; i < 11; i++)
        {
            using var failed = await _browser.SignIn(email, Wrong);
        }

        using var forged = await _browser.PostFromAnotherSite("/account/sign-in", ("email", email));

        Assert.Contains("failed: wrong password for account .", app.Log, StringComparison.Ordinal);
        Assert.Contains("SignInPage rejected an attempt: rate limit reached.", app.Log, StringComparison.Ordinal);
        Assert.Contains("A form was refused, because it came from another site.", app.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Asking_for_what_belongs_to_others_is_logged()
    {
        var theirs = await app.CreateClient().StartQuiz();
        var email = await _browser.Register();

        await _browser.Page(theirs, HttpStatusCode.NotFound);
        await _browser.Page("/questions/no/such", HttpStatusCode.NotFound);

        var account = await app.Query("SELECT id FROM accounts WHERE email = $email", ("$email", email));
        var session = theirs.Split('/')[^1];
        Assert.Contains(
            $"Account {Guid.Parse((string)account!)} was refused /quiz/{{Slug}}/{{SessionId:guid}}: {session}.",
            app.Log,
            StringComparison.Ordinal);
        Assert.DoesNotContain("refused /questions", app.Log, StringComparison.Ordinal);
    }

    /// <summary>The app with its log captured.</summary>
    public sealed class LoggedApp : App
    {
        private readonly KeptLog _log = new();

        public string Log => _log.Text;

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.ConfigureLogging(logging => logging.AddProvider(_log));
        }
    }
}
