using System.Net;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.Testing;

namespace Interview.Web.Tests.Site;

[Collection(nameof(SharedApp))]
public sealed class TransportTests(App app)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/")]
    [InlineData("/nowhere")]
    [InlineData("/shared/app.css")]
    [InlineData("/healthz")]
    public async Task Over_https_a_browser_is_told_to_keep_to_it_for_a_year(string address)
    {
        using var answer = await Over(app, "https://interview.example")
            .GetAsync(new Uri(address, UriKind.Relative), Cancel);

        var told = Assert.Single(answer.Headers.GetValues("Strict-Transport-Security"));
        Assert.Equal("max-age=31536000", told);
    }

    [Fact]
    public async Task Over_plain_http_it_is_not()
    {
        using var answer = await Over(app, "http://interview.example").GetAsync(new Uri("/", UriKind.Relative), Cancel);

        Assert.False(answer.Headers.Contains("Strict-Transport-Security"));
    }

    [Fact]
    public async Task In_development_it_is_not()
    {
        await using var development = app.WithWebHostBuilder(host => host.UseEnvironment("Development"));

        using var answer = await Over(development, "https://interview.example")
            .GetAsync(new Uri("/", UriKind.Relative), Cancel);

        Assert.False(answer.Headers.Contains("Strict-Transport-Security"));
    }

    [Theory]
    [InlineData("127.0.0.1", "198.51.100.9", true)]
    [InlineData("203.0.113.7", "203.0.113.7", false)]
    public async Task Only_a_proxy_on_the_same_machine_says_who_a_visitor_is(string from, string seen, bool isSecure)
    {
        var answer = await app.Server.SendAsync(
            context =>
            {
                context.Connection.RemoteIpAddress = IPAddress.Parse(from);
                context.Request.Method = HttpMethods.Get;
                context.Request.Scheme = "http";
                context.Request.Host = new HostString("interview.example");
                context.Request.Path = "/healthz";
                context.Request.Headers["X-Forwarded-For"] = "198.51.100.9";
                context.Request.Headers["X-Forwarded-Proto"] = "https";
            },
            Cancel);

        Assert.Equal(IPAddress.Parse(seen), answer.Connection.RemoteIpAddress);
        Assert.Equal(isSecure, answer.Response.Headers.ContainsKey("Strict-Transport-Security"));
    }

    private static HttpClient Over(WebApplicationFactory<Program> app, string origin) =>
        app.CreateClient(new() { BaseAddress = new Uri(origin), AllowAutoRedirect = false });
}
