using System.Net;
using Interview.Web.Tests.Hiring.Assessing;
using Interview.Web.Tests.Hosting;
using Interview.Web.Tests.Interviews.Room;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Accounts;

public sealed class RequiredSignInTests(RequiredSignInTests.PrivateApp app)
    : IClassFixture<RequiredSignInTests.PrivateApp>
{
    private const string Guide = "/guides/replication/lag";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_stranger_opens_only_these_addresses_without_a_key()
    {
        var (stranger, opened) = (app.CreateClient(), new List<string>());
        var addresses = app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.RoutePattern.Parameters.Count == 0)
            .Where(endpoint => endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is null)
            .Select(endpoint => $"/{endpoint.RoutePattern.RawText!.TrimStart('/')}")
            .Where(address => address.Split('/')[1] is not ("account" or "healthz" or ['_', ..]))
            .Concat([Guide, "/docs/operating", "/docs/privacy", "/mock/url-shortener", "/embed/scenarios/quorum"]);

        foreach (var address in addresses.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal))
        {
            using var answer = await Get(stranger, address);
            opened.AddRange(answer.IsSuccessStatusCode ? [address] : []);
        }

        Assert.Equal(
            ["/api/v1/openapi-3.0.json", "/docs/privacy", "/error", "/keys", "/offline"], opened);
    }

    [Fact]
    public async Task A_stranger_signs_in_and_goes_on_to_the_page_and_a_script_is_refused()
    {
        var (email, browser) = (await app.CreateClient().Register(), app.CreateClient());

        using var asked = await Get(browser, Guide);
        await browser.Page("/search/results?q=lease", HttpStatusCode.Unauthorized);
        await browser.Page("/healthz/live");
        foreach (var file in (await browser.Page(asked.Target()!)).Files())
        {
            await browser.Page(file);
        }

        using var signedIn = await browser.Submit(
            asked.Target()!, "main form", ("email", email), ("password", Owner.Password));
        Assert.Equal(Guide, signedIn.Target());
        await browser.Page(Guide);
    }

    [Fact]
    public async Task A_candidate_takes_an_assessment_and_gets_no_further()
    {
        var team = await HiringTeam.Create(app.Services, HiringTeam.Terms, "replication/quorum-overlap");
        var (link, candidate) = ($"/assess/{(await team.Invite()).Key}", app.CreateClient());

        using var started = await candidate.Submit(link, "main form");
        using var guide = await Get(candidate, Guide);

        Assert.NotNull((await candidate.Page(started.Target()!)).QuerySelector(".quiz"));
        Assert.StartsWith("/account/sign-in", guide.Target(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_partner_joins_a_room_by_its_link()
    {
        var (host, partner) = (app.CreateClient(), app.CreateClient());
        await host.Register();
        using var room = await host.Submit(
            "/mock/url-shortener", "form.mock-setup", ("partner", "candidate"));

        using var joined = await partner.Submit(await host.Invitation(room.Target()!), "main form");

        Assert.Equal(room.Target(), joined.Target());
        await partner.Page(joined.Target()!);
    }

    [Fact]
    public async Task A_partner_without_an_account_cannot_start_to_practice_from_their_report()
    {
        var (host, partner) = (app.CreateClient(), app.CreateClient());
        await host.Register();
        using var created = await host.Submit("/mock/url-shortener", "form.mock-setup", ("partner", "interviewer"));
        var room = created.Target()!;
        using var joined = await partner.Submit(await host.Invitation(room), "main form");
        await host.Act(room, "start");
        await host.Act(room, "mark", ("place", "0.0"), ("mark", "met"));
        using var ended = await host.Post($"{room}/act", ("act", "end"));

        using var started = await partner.SubmitEarlierForm($"{room}/report", "practice");

        Assert.Equal(HttpStatusCode.BadRequest, started.StatusCode);
        Assert.Null((await partner.Page($"{room}/report")).QuerySelector(".next")!.QuerySelector("form"));
    }

    [Fact]
    public async Task A_partner_without_an_account_gets_the_results_of_the_sizing_sheet()
    {
        var (host, partner) = (app.CreateClient(), app.CreateClient());
        await host.Register();
        using var room = await host.Submit(
            "/mock/url-shortener", "form.mock-setup", ("partner", "interviewer"));
        using var joined = await partner.Submit(await host.Invitation(room.Target()!), "main form");
        await partner.Page(joined.Target()!);

        using var results = await partner.Post("/mock/calculator/sheet", ("text", "6M / day"));

        Assert.Equal(HttpStatusCode.OK, results.StatusCode);
        Assert.Equal("""["69/s"]""", await results.Content.ReadAsStringAsync(Cancel));
    }

    [Theory]
    [InlineData("/reports/unknown"), InlineData("/mock/reports/unknown"), InlineData("/plans/calendar/unknown.ics")]
    public async Task Other_links_are_judged_by_their_key(string link)
    {
        using var answer = await Get(app.CreateClient(), link);

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
    }

    [Fact]
    public async Task Without_the_database_guides_open_for_no_one_because_an_account_may_be_blocked()
    {
        var (member, candidate) = (app.CreateClient(), app.CreateClient());
        await member.Register();
        var team = await HiringTeam.Create(app.Services, HiringTeam.Terms, "replication/quorum-overlap");
        using var started = await candidate.Submit($"/assess/{(await team.Invite()).Key}", "main form");
        await app.Query("ALTER TABLE accounts RENAME TO away");
        try
        {
            using var account = await Get(member, Guide);
            using var visitor = await Get(candidate, Guide);
            using var stranger = await Get(app.CreateClient(), Guide);

            Assert.Equal(HttpStatusCode.InternalServerError, account.StatusCode);
            Assert.StartsWith("/account/sign-in", visitor.Target(), StringComparison.Ordinal);
            Assert.StartsWith("/account/sign-in", stranger.Target(), StringComparison.Ordinal);
        }
        finally
        {
            await app.Query("ALTER TABLE away RENAME TO accounts");
        }
    }

    private static Task<HttpResponseMessage> Get(HttpClient browser, string address) =>
        browser.GetAsync(new Uri(address, UriKind.Relative), Cancel);

    /// <summary>The app with sign-in required.</summary>
    public sealed class PrivateApp : App
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("Site:RequireSignIn", "true");
        }
    }
}
