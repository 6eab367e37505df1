using System.Net;
using System.Text;
using Interview.Data.Accounts;
using Interview.Web.Site.Operating.Users;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Site.Operating;

public sealed class UserPageTests(App app) : IClassFixture<App>
{
    private const string List = "/operating/users";
    private const string ExportForm = "form[action$=export]";

    private readonly HttpClient _operator = app.CreateClient();
    private readonly HttpClient _user = app.CreateClient();

    [Fact]
    public async Task A_blocked_user_is_out_and_is_told_so_only_after_proving_who_they_are()
    {
        var (email, page) = await Meet();
        using var device = new PasskeyDevice();
        using var added = await device.Fills(_user, "/account", "create");

        using var blocked = await Press(page, UserAction.Block);
        using var wrong = await _user.SignIn(email, "a wrong password");
        using var right = await _user.SignIn(email);
        using var passkey = await device.Fills(_user, "/account/sign-in", "get");

        Assert.DoesNotContain("blocked", await wrong.Text(), StringComparison.Ordinal);
        Assert.Contains("This account is blocked.", await right.Text(), StringComparison.Ordinal);
        Assert.Contains("This account is blocked.", await passkey.Text(), StringComparison.Ordinal);
        Assert.False(await RequiringApp.IsSignedIn(_user));
        using var unblocked = await Press(page, UserAction.Unblock);
        using var back = await _user.SignIn(email);
        Assert.Equal("/account", back.Target());
    }

    [Fact]
    public async Task An_operator_is_made_and_removed_without_a_restart()
    {
        var (email, page) = await Meet();
        await Command("confirm-user", email);

        using var made = await Press(page, UserAction.MakeOperator);
        await _user.Page(List);
        using var removed = await Press(page, UserAction.RemoveOperator);

        await _user.Page(List, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_command_makes_no_operator_of_an_unconfirmed_address_and_says_how_to_confirm_it()
    {
        var email = await _user.Register();

        var refusal = await Command("make-operator", email, exitCode: 1);

        Assert.Contains($"confirm-user {email}", refusal, StringComparison.Ordinal);
        await _user.Page(List, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_page_makes_no_operator_of_an_unconfirmed_address()
    {
        var (_, page) = await Meet();
        var shown = await _operator.Page(page);

        using var made = await _operator.SubmitEarlierForm(page, "MakeOperator");

        Assert.Null(shown.QuerySelector("[value=MakeOperator]"));
        await _user.Page(List, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task An_operator_ends_all_sessions_of_an_account()
    {
        var (_, page) = await Meet();

        using var ended = await Press(page, UserAction.SignOut);

        var said = (await _operator.Page(ended.Target()!)).QuerySelector("main [role=status]")!.TextContent;
        Assert.Contains("This user will be signed out everywhere", said, StringComparison.Ordinal);
        Assert.False(await RequiringApp.IsSignedIn(_user));
    }

    [Fact]
    public async Task An_operator_exports_and_deletes_a_user_and_the_log_stays_without_the_address()
    {
        var (email, page) = await Meet();
        var run = await _user.StartQuiz();

        using var file = await _operator.Submit(page, ExportForm);
        using var unsure = await Press(page, UserAction.Delete);
        Assert.StartsWith("Check the box", (await unsure.Page()).Read("[open] [role=alert]"), StringComparison.Ordinal);
        Assert.True(await RequiringApp.IsSignedIn(_user));
        using var deleted = await _operator.Submit(page, "form:has([value=Delete])", ("sure", "on"));

        var json = await file.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        var left = (await _operator.Page(deleted.Target()!)).QuerySelector("main")!;
        Assert.Contains(run.Split('/')[^1], json, StringComparison.Ordinal);
        Assert.False(await RequiringApp.IsSignedIn(_user));
        Assert.DoesNotContain(email, left.TextContent, StringComparison.Ordinal);
        Assert.Equal(2, left.QuerySelectorAll(".line").Length);
    }

    [Fact]
    public async Task An_added_user_chooses_a_password_behind_a_link()
    {
        await Meet();
        var email = Owner.NewAddress();

        using var added = await _operator.Submit($"{List}/new", "main form", ("email", email));
        using var twice = await _operator.Submit($"{List}/new", "main form", ("email", email));
        var link = new Uri((await added.Page()).QuerySelector("[name=link]")!.GetAttribute("value")!);
        using var chosen = await _user.Submit(link.PathAndQuery, "main form", ("password", Owner.Password));
        using var signedIn = await _user.SignIn(email);

        Assert.Contains("already has an account", await twice.Text(), StringComparison.Ordinal);
        Assert.Equal("/account", signedIn.Target());
    }

    [Fact]
    public async Task It_takes_an_operator_who_has_signed_in_recently()
    {
        var (email, page) = await Meet();
        await Command("confirm-user", email);
        foreach (var address in new[] { List, page, $"{List}/new" })
        {
            await _user.Page(address, HttpStatusCode.NotFound);
        }

        using var own = await _user.SubmitEarlierForm(page, "MakeOperator");
        using var ownExport = await _user.Post($"{page}/export");
        app.Clock.Offset += TimeSpan.FromMinutes(16);
        using var late = await Press(page, UserAction.MakeOperator);
        using var lateExport = await _operator.Submit(page, ExportForm);
        using var lateDeletion = await _operator.SubmitEarlierForm(page, "Delete", ("sure", "on"));

        Assert.Equal(HttpStatusCode.NotFound, own.StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, ownExport.StatusCode);
        Assert.All(
            [late, lateExport, lateDeletion],
            response => Assert.Equal($"/account/sign-in?returnUrl={page}", response.Target()));
        Assert.True(await RequiringApp.IsSignedIn(_user));
        await _user.Page(List, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task The_commands_do_the_same()
    {
        var email = Owner.NewAddress();

        Assert.Contains("/account/reset", await Command("add-user", email), StringComparison.Ordinal);
        await Command("block-user", email);
        var listed = (await Command("users", email)).Split('\n')[1].TrimEnd().Split('\t');
        Assert.Equal([email, "-", "No way to sign in yet", "blocked"], listed[1..]);
        Assert.Contains(email, await Command("export-user", listed[0]), StringComparison.Ordinal);
        await Command("delete-user", email);
        Assert.DoesNotContain(email, await Command("users", ""), StringComparison.Ordinal);
    }

    private Task<HttpResponseMessage> Press(string page, UserAction action) =>
        _operator.Submit(page, $"form:has([value={action}])");

    /// <summary>Makes an operator and a user, and finds the user's page.</summary>
    private async Task<(string Email, string Page)> Meet()
    {
        var operatorEmail = await _operator.Register();
        await Command("confirm-user", operatorEmail);
        await Command("make-operator", operatorEmail);
        var email = await _user.Register();
        var found = (await _operator.Page($"{List}?q={email[..20]}")).QuerySelectorAll("tbody a");
        return (email, Assert.Single(found).GetAttribute("href")!);
    }

    private async Task<string> Command(string name, string word, int exitCode = 0)
    {
        await using var scope = app.Services.CreateAsyncScope();
        using var output = new MemoryStream();
        await using var errors = new StringWriter();
        var console = ActivatorUtilities.CreateInstance<UserConsole>(scope.ServiceProvider, output, errors);
        Assert.Equal(exitCode, await UserCommand.All.Single(command => command.Name == name).Work(console, word));
        return $"{Encoding.UTF8.GetString(output.ToArray())}{errors}";
    }
}
