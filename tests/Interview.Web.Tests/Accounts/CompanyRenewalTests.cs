using System.Net;
using System.Security.Claims;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Tests.Hiring;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Solo;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Accounts;

/// <summary>A company sign-in goes back through its provider every day.</summary>
public sealed class CompanyRenewalTests(CompanyRenewalTests.CompanyApp app)
    : IClassFixture<CompanyRenewalTests.CompanyApp>, IAsyncLifetime
{
    private const string Url = "/questions?topic=replication%2Fquorum";

    private static int _people;

    private readonly HttpClient _browser = app.CreateClient();
    private readonly int _person = Interlocked.Increment(ref _people);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Email => $"person{_person}@example.org";

    private int Renewals => app.Provider.Prompts.Count(prompt => prompt == "none");

    public async ValueTask InitializeAsync()
    {
        app.Provider.Email = Email;
        app.Provider.Error = null;
        app.Provider.RejectTokenRequest = null;
        using var prompt = await app.SignInWith(_browser, "Company", _person);
        using var created = await _browser.Submit("/account/provider", "main form");
        app.Provider.Prompts.Clear();
    }

    public ValueTask DisposeAsync()
    {
        _browser.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(23, 0)]
    [InlineData(25, 1)]
    [InlineData(24 * 7, 1)]
    public async Task After_a_day_a_page_leads_through_the_provider_once_and_back(int hours, int renewals)
    {
        var user = await FindUser();
        Pass(hours);

        Assert.Equal(Url, await Open(Url));
        Pass(20 * renewals);
        Assert.Equal("/account", await Open("/account"));

        Assert.Equal(renewals, Renewals);
        Assert.True(await IsValidForCircuits(user));
    }

    [Theory]
    [InlineData("login_required")]
    [InlineData("access_denied")]
    public async Task Someone_whom_the_provider_refuses_is_signed_out(string error)
    {
        var user = await FindUser();
        app.Provider.Error = error;
        Pass(25);

        Assert.Equal($"/account/sign-in?refused=expired&returnUrl={Uri.EscapeDataString(Url)}", await Open(Url));
        Assert.False(await IsValidForCircuits(user));
    }

    [Theory]
    [InlineData(1000, "example.org")]
    [InlineData(0, "private.example")]
    public async Task Another_person_or_domain_at_the_provider_renews_nothing(int offset, string domain)
    {
        app.Provider.Person += offset;
        app.Provider.Email = $"person{_person}@{domain}";
        Pass(25);

        Assert.StartsWith("/account/sign-in?refused=expired", await Open(Url), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_open_tab_keeps_saving_for_36_hours_and_then_waits_for_the_provider()
    {
        var user = await FindUser();
        Pass(35);
        Assert.Equal(HttpStatusCode.OK, await SaveDraft());
        Assert.True(await IsValidForCircuits(user));

        Pass(2);
        Assert.Equal(HttpStatusCode.Unauthorized, await SaveDraft());
        Assert.False(await IsValidForCircuits(user));

        Assert.Equal(Url, await Open(Url));
        Assert.Equal(HttpStatusCode.OK, await SaveDraft());
    }

    [Fact]
    public async Task An_overdue_sign_in_can_still_be_signed_out()
    {
        var user = await FindUser();
        Pass(37);

        using var signedOut = await _browser.SubmitEarlierForm("/account", "sign-out");

        Assert.Equal("/", signedOut.Target());
        Assert.StartsWith("/account/sign-in", await Open("/account"), StringComparison.Ordinal);
        Assert.Equal(0, Renewals);
        Assert.False(await IsValidForCircuits(user));
    }

    [Fact]
    public async Task The_page_with_my_data_renews_an_overdue_sign_in_instead_of_showing_nothing()
    {
        Pass(37);

        Assert.Equal("/account/data", await Open("/account/data"));
        Assert.Equal(1, Renewals);
    }

    [Fact]
    public async Task A_typed_answer_that_is_sent_too_late_is_told_to_sign_in()
    {
        var session = (await _browser.StartQuiz()).Split('/')[^1];
        Pass(37);
        var draft = new { fields = new { answer = (string[])["12"] }, number = 0 };

        using var response = await _browser.PutAsJsonAsync($"/drafts/answers/{session}/0", draft, Cancel);

        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
    }

    [Fact]
    public async Task A_form_that_is_sent_too_late_gives_its_text_back()
    {
        var step = await _browser.SkipTo(await _browser.StartSolo(), "dive-1");
        Pass(37);
        _browser.DefaultRequestHeaders.Accept.ParseAdd("text/html");

        var page = await _browser.Step(step, "answer", ("text", "Random codes."));

        Assert.Contains("sign-in", page.Read("main [role=alert]"), StringComparison.Ordinal);
        Assert.Equal("Random codes.", page.Read("main textarea"));
    }

    [Fact]
    public async Task An_event_stream_ends_with_its_sign_in()
    {
        var room = await _browser.StartSolo();
        using var events = new StreamReader(
            await _browser.GetStreamAsync(new Uri($"{room}/changes", UriKind.Relative), Cancel));
        await events.ReadLineAsync(Cancel);
        Pass(37);

        using var phone = app.CreateClient();
        using var signedIn = await app.SignInWith(phone, "Company", _person);
        await phone.Step(room, "next");

        var rest = await events.ReadToEndAsync(Cancel).WaitAsync(TimeSpan.FromSeconds(30), Cancel);
        Assert.DoesNotContain("data", rest, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("exam")]
    [InlineData("mock")]
    [InlineData("interview")]
    [InlineData("hiring test")]
    public async Task What_is_running_is_not_interrupted_but_cannot_put_off_the_provider_for_long(string activity)
    {
        Pass(23.9);
        var page = await Start(activity);
        app.Provider.Error = "login_required";

        Pass(0.2);
        Assert.Equal(page, await Open(page));
        Assert.Equal(0, Renewals);

        Pass(6);
        Assert.StartsWith("/account/sign-in", await Open(Url), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Starting_one_mock_after_another_does_not_put_off_the_provider()
    {
        Pass(31);
        await _browser.StartSolo();

        await Open(Url);

        Assert.Equal(1, Renewals);
    }

    [Fact]
    public async Task A_provider_that_fails_is_asked_once_an_hour_and_locks_out_only_after_36_hours()
    {
        app.Provider.RejectTokenRequest = _ => Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
        Pass(25);
        Assert.Equal((Url, Url, 1), (await Open(Url), await Open(Url), Renewals));

        Pass(12);
        Assert.StartsWith("/account/sign-in?refused=provider", await Open(Url), StringComparison.Ordinal);

        app.Provider.RejectTokenRequest = null;
        Assert.Equal(Url, await Open(Url));
    }

    [Fact]
    public async Task A_password_does_not_replace_the_provider()
    {
        using var added = await _browser.Submit("/account/password", "main form", ("password", Owner.Password));
        using var removed = await _browser.Submit("/account", "form:has([value^=disconnect])");
        Pass(25);

        Assert.StartsWith("/account/sign-in", await Open(Url), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Changing_the_account_does_not_count_as_a_visit_to_the_provider()
    {
        Pass(0.2);
        using var added = await _browser.Submit("/account/password", "main form", ("password", Owner.Password));
        Pass(23.9);

        await Open(Url);

        Assert.Equal(1, Renewals);
    }

    private void Pass(double hours) => app.Clock.Offset += TimeSpan.FromHours(hours);

    private async Task<string> Start(string activity)
    {
        switch (activity)
        {
            case "exam":
                return await _browser.StartQuiz(mode: "exam");
            case "mock":
                return await _browser.StartSolo();
            case "interview":
                return await StartInterview();
            default:
                var terms = Hiring.Assessing.HiringTeam.GetTerms(app.Clock.GetUtcNow());
                var team = await Hiring.Assessing.HiringTeam.Create(app.Services, terms, "replication/quorum-overlap");
                var link = $"/assess/{(await team.Invite()).Key}";
                (await _browser.Submit(link, "main form")).Dispose();
                return link;
        }
    }

    private async Task<string> StartInterview()
    {
        var member = await Member.FindByEmail(app, _browser, Email);
        var set = await member.Publishes(await member.CreatesTeam(), "replication/quorum-overlap");
        using var created = await member.Sends(
            $"{set}/interviews", "start-interview", ("name", "Some Name"), ("same", "new"), ("panel", $"{member.Id}"));
        using var shown = await _browser.Submit(created.Target()!, "#screen", ("show", "0"));
        return created.Target()!;
    }

    /// <summary>Navigates as a browser does, and returns the URL at which the redirects end.</summary>
    private async Task<string> Open(string url)
    {
        using var elsewhere = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false });
        for (var redirects = 0; redirects < 10; redirects++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, url) { Headers = { { "Accept", "text/html" } } };
            var client = url.StartsWith(app.Provider.Address, StringComparison.Ordinal) ? elsewhere : _browser;
            using var response = await client.SendAsync(request, Cancel);
            if (response.Headers.Location is not { } next)
            {
                response.EnsureSuccessStatusCode();
                return url;
            }

            url = next.OriginalString;
        }

        throw new InvalidOperationException($"The redirects don't end: {url}");
    }

    private async Task<HttpStatusCode> SaveDraft()
    {
        var draft = new { fields = new { text = (string[])["Notes."] }, number = 0 };
        using var response = await _browser.PutAsJsonAsync($"/drafts/form?name={Guid.NewGuid()}", draft, Cancel);
        return response.StatusCode;
    }

    /// <summary>Returns the user that an open interactive page holds.</summary>
    private async Task<ClaimsPrincipal> FindUser()
    {
        var account = (await Member.FindByEmail(app, _browser, Email)).Id;
        var signIn = await app.Query("SELECT id FROM sign_ins WHERE account_id = $id", ("$id", account));
        return new ClaimsPrincipal(new ClaimsIdentity(
        [
            new Claim(ClaimTypes.NameIdentifier, $"{account}"),
            new Claim(ClaimTypes.Sid, (string)signIn!),
            SignInClaims.CreateCompanyClaim(),
        ]));
    }

    private async Task<bool> IsValidForCircuits(ClaimsPrincipal user) =>
        await app.Services.GetRequiredService<CookieValidator>().IsValid(user);

    public sealed class CompanyApp : ProviderTests.ConnectedApp
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("Site:SignUp", "company,@example.org").UseSetting("Site:RequireCompanySignIn", "true");
        }
    }
}
