using System.Net;
using Interview.EndToEnd.Tests.App;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Interview.EndToEnd.Tests.Cluster;

/// <summary>Runs each proxy as its Compose file configures it, in front of a server that echoes headers.</summary>
public sealed class ProxyTests : IAsyncLifetime
{
    /// <summary>As long as a room's key, which is the shortest.</summary>
    private const string Key = "kQx-LmNpRsTuVwYz_aBcDg";

    private readonly WebApplication _echo;

    public ProxyTests()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        _echo = builder.Build();
        _echo.MapFallback((HttpRequest request) =>
            $"{request.Headers["X-Forwarded-For"]} {request.Headers["X-Forwarded-Proto"]}");
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private Uri EchoAddress => new(_echo.Urls.Single());

    public async ValueTask InitializeAsync() => await _echo.StartAsync(Cancel);

    public ValueTask DisposeAsync() => _echo.DisposeAsync();

    [Theory]
    [InlineData(null, "198.51.100.9", "https", "127.0.0.1 http")]
    [InlineData("TRUSTED_PROXY=127.0.0.2", "198.51.100.9", "https", "127.0.0.1 http")]
    [InlineData("TRUSTED_PROXY=127.0.0.1", "198.51.100.9", "http", "198.51.100.9 http")]
    [InlineData("TRUSTED_PROXY=127.0.0.1", "127.0.0.1", "https", "127.0.0.1 https")]
    [InlineData("TRUSTED_PROXY=127.0.0.0/24", "203.0.113.7, 198.51.100.9", "https", "198.51.100.9 https")]
    public async Task Nginx_accepts_forwarded_headers_only_from_the_trusted_proxy(
        string? settings, string forwardedFor, string forwardedProto, string expected)
    {
        var services = await ComposeFile.ReadEnvironments("compose.yaml", settings);
        await using var nginx = new Nginx { TrustedProxy = services["nginx"].GetValueOrDefault("TRUSTED_PROXY") };
        await nginx.Start(EchoAddress, EchoAddress);
        using var client = CreateClient(nginx.Thumbprint, forwardedFor, forwardedProto);

        Assert.Equal(expected, await client.GetStringAsync(nginx.Address, Cancel));
    }

    [Theory]
    [InlineData("Site__SignUp=value", "Site__SignUp")]
    [InlineData("Metrics__Token=value", "Metrics__Token")]
    [InlineData("METRICS_TOKEN=value", "Metrics__Token")]
    public async Task Both_nodes_get_the_settings_file(string settings, string key)
    {
        var services = await ComposeFile.ReadEnvironments("compose.yaml", settings);

        Assert.Equal("value", services["node-1"][key]);
        Assert.Equal("value", services["node-2"][key]);
    }

    [Fact]
    public async Task Caddy_replaces_forwarded_headers_and_serves_nothing_over_plain_HTTP()
    {
        await using var caddy = new Caddy();
        await caddy.Start(EchoAddress, (await SingleNodeTests.ReadEnvironments())["proxy"]);
        using var client = CreateClient(caddy.Thumbprint, "198.51.100.9", "http");

        using var page = await client.GetAsync(new Uri(caddy.HttpAddress, "/guides?q=1"), Cancel);
        using var api = await client.GetAsync(new Uri(caddy.HttpAddress, "/api/v1/assessments"), Cancel);

        Assert.Equal(new Uri("https://127.0.0.1/guides?q=1"), page.Headers.Location);
        Assert.Equal(HttpStatusCode.Forbidden, api.StatusCode);
        Assert.Equal("127.0.0.1 https", await client.GetStringAsync(caddy.HttpsAddress, Cancel));
    }

    [Fact]
    public async Task Caddy_shows_a_page_while_the_app_is_stopped()
    {
        await using var caddy = new Caddy();
        await caddy.Start(EchoAddress, (await SingleNodeTests.ReadEnvironments())["proxy"]);

        await AssertPageWhileStopped(caddy.HttpsAddress, caddy.Thumbprint);
    }

    [Fact]
    public async Task Nginx_shows_a_page_while_every_node_is_stopped()
    {
        await using var nginx = new Nginx();
        await nginx.Start(EchoAddress, EchoAddress);

        await AssertPageWhileStopped(nginx.HttpsAddress, nginx.Thumbprint);
    }

    [Theory, InlineData(null, "127.0.0.1"), InlineData("BIND_ADDRESS=10.0.1.5", "10.0.1.5")]
    public async Task The_plain_HTTP_port_is_published_only_on_loopback_by_default(string? settings, string address)
    {
        var services = await ComposeFile.ReadServices("compose.yaml", settings);

        var port = Assert.Single(services.SelectMany(service => service.Value!["ports"]?.AsArray() ?? []));
        Assert.Equal(address, (string?)port!["host_ip"]);
    }

    [Fact]
    public async Task Nginx_logs_no_private_link()
    {
        await using var nginx = new Nginx();
        await nginx.Start(EchoAddress, EchoAddress);

        await OpenPrivateLinks(nginx.HttpsAddress, nginx.RedirectAddress, nginx.Thumbprint, () => nginx.Log);

        Assert.DoesNotContain(Key, nginx.Log, StringComparison.Ordinal);
        Assert.Contains("GET /mock/room/", nginx.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Caddy_logs_no_private_link()
    {
        await using var caddy = new Caddy { IsDebugging = true };
        await caddy.Start(EchoAddress, (await SingleNodeTests.ReadEnvironments())["proxy"]);

        await OpenPrivateLinks(caddy.HttpsAddress, caddy.HttpAddress, caddy.Thumbprint, () => caddy.Log);

        Assert.DoesNotContain(Key, caddy.Log, StringComparison.Ordinal);
    }

    /// <summary>Opens links while the app runs and while it's stopped, and waits until the log has them.</summary>
    private async Task OpenPrivateLinks(Uri https, Uri http, string thumbprint, Func<string> readLog)
    {
        string[] paths = [$"/mock/room/{Key}", $"/assess/{Key}/file.html", $"/account/reset?token={Key}"];
        using var client = ServerProcess.CreateClient(thumbprint);
        client.DefaultRequestHeaders.Referrer = new Uri(https, paths[0]);
        await OpenAll(http);
        await OpenAll(https);
        await _echo.StopAsync(Cancel);
        await OpenAll(https);

        using var last = await client.DeleteAsync(https, Cancel);
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (!readLog().Contains("DELETE", StringComparison.Ordinal))
        {
            await timer.WaitForNextTickAsync(deadline.Token);
        }

        async Task OpenAll(Uri site)
        {
            foreach (var path in paths)
            {
                using var response = await client.GetAsync(new Uri(site, path), Cancel);
            }
        }
    }

    /// <summary>Scripts still see a failure, and only the page for a GET reloads.</summary>
    private async Task AssertPageWhileStopped(Uri proxy, string thumbprint)
    {
        await _echo.StopAsync(Cancel);
        using var client = ServerProcess.CreateClient(thumbprint);

        using var page = await client.GetAsync(new Uri(proxy, "/guides"), Cancel);
        using var form = await client.PostAsync(new Uri(proxy, "/settings"), content: null, Cancel);

        Assert.All([page, form], response =>
        {
            Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
            Assert.Equal("text/html", response.Content.Headers.ContentType?.MediaType);
            Assert.True(response.Headers.CacheControl?.NoStore);
        });
        Assert.Contains("location.reload", await page.Content.ReadAsStringAsync(Cancel), StringComparison.Ordinal);
        var formPage = await form.Content.ReadAsStringAsync(Cancel);
        Assert.Contains("may not have been saved", formPage, StringComparison.Ordinal);
        Assert.DoesNotMatch("<script|http-equiv", formPage);
    }

    private static HttpClient CreateClient(string thumbprint, string forwardedFor, string forwardedProto)
    {
        var client = ServerProcess.CreateClient(thumbprint);
        client.DefaultRequestHeaders.Add("X-Forwarded-For", forwardedFor);
        client.DefaultRequestHeaders.Add("X-Forwarded-Proto", forwardedProto);
        return client;
    }
}
