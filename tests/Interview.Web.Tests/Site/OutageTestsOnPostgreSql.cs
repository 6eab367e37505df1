using System.Net;
using Interview.Data.Tests.Databases;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;

namespace Interview.Web.Tests.Site;

/// <summary>What a signed-in user gets while PostgreSQL is down.</summary>
public sealed class OutageTestsOnPostgreSql(OutageTestsOnPostgreSql.AppInOutage app)
    : IClassFixture<OutageTestsOnPostgreSql.AppInOutage>, IAsyncLifetime
{
    private const string Id = "0199f4bb-0000-7000-8000-000000000000";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => app.Start();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory]
    [InlineData("/"), InlineData("/guides/replication/lag"), InlineData("/docs/runbook"), InlineData("/glossary")]
    [InlineData("/questions"), InlineData("/questions/replication/quorum-overlap"), InlineData("/code")]
    [InlineData("/mock"), InlineData("/mock/url-shortener"), InlineData("/scenarios/quorum"), InlineData("/sandbox")]
    [InlineData("/search/results?q=lease"), InlineData("/scenarios/quorum/still.json"), InlineData("/healthz/live")]
    public async Task A_public_page_responds_and_leaves_the_cookies_alone(string path)
    {
        using var response = await app.Browser.GetAsync(path, Cancel);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.False(response.Headers.Contains("Set-Cookie"));
    }

    [Theory]
    [InlineData($"/mock/sessions/{Id}"), InlineData($"/mock/sessions/{Id}/report"), InlineData("/mock/room/key")]
    [InlineData($"/quiz/any/{Id}"), InlineData("/assess/key"), InlineData("/progress"), InlineData("/account")]
    [InlineData("/partners"), InlineData("/operating/users"), InlineData("/operating")]
    public async Task A_personal_page_returns_a_503_that_retries(string path)
    {
        using var response = await app.Browser.GetAsync(path, Cancel);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.NotNull(response.Headers.RetryAfter);
        Assert.False(response.Headers.Contains("Set-Cookie"));
        Assert.NotNull((await response.Page()).QuerySelector("reload-when-ready"));
    }

    [Fact]
    public async Task A_form_is_not_resubmitted_automatically()
    {
        using var response = await app.CreateClient()
            .Submit("/questions/replication/quorum-overlap", "main form", ("answer", "0"));

        var page = await response.Page();
        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Equal("Temporarily unavailable", page.QuerySelector("h1")!.TextContent);
        Assert.Null(page.QuerySelector("reload-when-ready"));
    }

    [Fact]
    public async Task Drafts_the_API_and_the_readiness_check_return_503_without_a_page()
    {
        var client = app.CreateClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", "interview_key");

        using var draft = await app.Browser.PutAsJsonAsync("/drafts/form?name=note", new { number = 0 }, Cancel);
        using var api = await client.GetAsync("/api/v1/sets", Cancel);
        using var ready = await app.Browser.GetAsync("/healthz/ready", Cancel);

        Assert.All([draft, api, ready], response => Assert.Equal(503, (int)response.StatusCode));
        Assert.Empty(await draft.Content.ReadAsStringAsync(Cancel));
        Assert.Equal("application/problem+json", api.Content.Headers.ContentType?.MediaType);
        Assert.Equal("Unhealthy", await ready.Content.ReadAsStringAsync(Cancel));
    }

    public sealed class AppInOutage : App
    {
        private string? _connection;

        public HttpClient Browser { get; private set; } = null!;

        public async ValueTask Start()
        {
            if (_connection is null)
            {
                await using var server = new OwnServer(); // stops at the end of this block
                _connection = await server.CreateDatabase();
                Browser = CreateClient();
                await Browser.Register();
            }
        }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("Database:Provider", "PostgreSQL");
            builder.UseSetting("ConnectionStrings:Interview", _connection);
        }
    }
}
