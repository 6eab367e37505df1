using System.Net;
using Interview.Architecture.Tests;
using Interview.Data;
using Interview.Web.Shared.Configuration;
using Interview.Web.Site.Operating.Monitoring;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;

namespace Interview.Web.Tests.Site.Operating;

[Collection(nameof(SharedApp))]
public sealed class InstallationTests(App app)
{
    private const string Address = "https://interview.example";
    private const string WrongHost = "The Host header doesn't match Site:Address";
    private const string NoHttps = "The app doesn't see HTTPS";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Address, "https", "interview.example")]
    [InlineData(Address, "https", "Interview.Example:443")]
    [InlineData(Address, "http", "interview.example", NoHttps)]
    [InlineData(Address, "http", "127.0.0.1:8080", WrongHost, NoHttps)]
    [InlineData(null, "http", "interview.lan", NoHttps)]
    [InlineData(null, "http", "localhost:5080")]
    public void The_proxy_is_checked(string? address, string scheme, string host, params string[] expected)
    {
        var context = new DefaultHttpContext { Request = { Scheme = scheme, Host = new HostString(host) } };

        var troubles = InstallationChecks.CheckProxy(context.Request, ReadAddress(address));

        Assert.Equal(expected, troubles.Select(trouble => trouble.Title));
    }

    [Theory]
    [InlineData("Host=db", 4, false)]
    [InlineData("Host=db", 5, true)]
    [InlineData("Host=db;MaxPoolSize=10", 5, false)]
    [InlineData("Host=db;Maximum Pool Size=100", 1, true)]
    [InlineData("Host=db;Minimum Pool Size=50", 2, true)]
    public void The_pools_of_all_nodes_must_fit_into_PostgreSQL(string connection, int nodeCount, bool warns)
    {
        var options = new DatabaseOptions(DatabaseProvider.PostgreSQL, connection);
        var node = Node(new NodeMetrics { MaxConnections = options.MaxConnections() });

        var troubles = InstallationChecks.CheckNodes([.. Enumerable.Repeat(node, nodeCount)], connectionLimit: 97);

        Assert.Equal(warns, troubles.Any());
    }

    [Fact]
    public void An_unwritable_temp_folder_is_reported_with_a_link_to_the_manual()
    {
        var node = Node(new NodeMetrics { UnwritableTempFolder = "/scratch" });

        var trouble = Assert.Single(SiteProblemDetector.Detect(new SiteSnapshot(), [node], DateTimeOffset.UnixEpoch));

        Assert.StartsWith("/scratch isn't writable", trouble.Detail, StringComparison.Ordinal);
        var manual = ShippedContent.Bank.Docs.Single(document => document.Slug == "operating");
        Assert.Contains(manual.Sections, section => trouble.GetHelpUrl() == $"/docs/operating#{section.Anchor}");
    }

    [Fact]
    public void A_site_address_with_a_path_is_rejected()
    {
        var error = Assert.Throws<SettingException>(() => ReadAddress("https://example.org/interview"));

        Assert.Contains("can't run under a path", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Behind_a_proxy_that_rewrites_Host_the_site_address_connects_and_other_origins_are_logged()
    {
        using var log = new KeptLog();
        await using var proxied = app.WithWebHostBuilder(host => host
            .UseSetting("Site:Address", Address)
            .ConfigureLogging(logging => logging.AddProvider(log)));

        Assert.Equal(HttpStatusCode.OK, await Connect(Address));
        Assert.Equal(HttpStatusCode.Forbidden, await Connect($"{Address}:8443"));
        Assert.Contains("A page on interview.example:8443 couldn't connect", log.Text, StringComparison.Ordinal);

        async Task<HttpStatusCode> Connect(string origin)
        {
            var client = proxied.CreateClient();
            client.DefaultRequestHeaders.Add("Origin", origin);
            using var response = await client.Post("/_blazor/negotiate?negotiateVersion=1");
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task Crawlers_are_kept_off_URLs_with_a_query() =>
        Assert.Contains("Disallow: /*?", (await app.CreateClient().GetStringAsync("/robots.txt", Cancel)).Split('\n'));

    [Theory]
    [InlineData("/simulations/stage/stage.js", true)]
    [InlineData("/fonts/inter.woff2?v=5", true), InlineData("/progress", false)]
    public async Task Other_origins_can_read_only_scripts_and_fonts(string path, bool isAllowed)
    {
        using var response = await app.CreateClient().GetAsync(path, Cancel);

        Assert.Equal(isAllowed, response.Headers.Contains("Access-Control-Allow-Origin"));
    }

    private static SiteUrl ReadAddress(string? address) =>
        SiteUrl.Read(new ConfigurationBuilder().AddInMemoryCollection([new("Site:Address", address)]).Build());

    private static SiteNodeStatus Node(NodeMetrics figures) => new("node", figures, TimeSpan.Zero, IsLocal: false);
}
