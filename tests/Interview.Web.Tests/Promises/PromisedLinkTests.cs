using System.Net;
using System.Text.RegularExpressions;
using Interview.Architecture.Tests;
using Interview.Web.Shared.Errors;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Promises;

/// <summary>The URLs that the user docs show, and those that the app gives out to be kept.</summary>
[Collection(nameof(SharedApp))]
public sealed partial class PromisedLinkTests(App app)
{
    /// <summary>The docs' paths that are files or folders, another server's, or served outside the routes.</summary>
    private static readonly string[] OtherPaths =
        ["/audio/", "/backups", "/etc/", "/images/", "/metrics", "/opt/", "/run/", "/tmp", "/var/"];

    [Fact]
    public async Task Every_link_of_the_user_docs_opens()
    {
        var browser = app.CreateClient();
        await browser.Register();
        var links = FindInDocs(Link());
        var broken = new List<string>();
        foreach (var link in links)
        {
            using var response = await browser.GetAsync(link, TestContext.Current.CancellationToken);
            if (response.StatusCode is not (HttpStatusCode.OK or HttpStatusCode.Redirect))
            {
                broken.Add($"{link}: {response.StatusCode}");
            }
        }

        Assert.NotEmpty(links);
        Repository.AssertNone(broken);
    }

    [Fact]
    public void Every_path_that_the_user_docs_name_has_a_route()
    {
        var routes = ListRoutes();
        var paths = FindInDocs(QuotedPath()).FindAll(path => !OtherPaths.Any(other => StartsWith(path, other)));

        Assert.NotEmpty(paths);
        Repository.AssertNone(paths.Where(path => !routes.Exists(route => StartsWith(route, RemoveNames(path)))));
    }

    /// <summary>These are in people's inboxes and calendars, and on other sites.</summary>
    [Theory]
    [InlineData("/account/confirm"), InlineData("/account/register/finish"), InlineData("/account/reset")]
    [InlineData("/assess/{key}"), InlineData("/assess/live/{key}"), InlineData("/teams/join/{key}")]
    [InlineData("/reports/{key}"), InlineData("/mock/reports/{key}"), InlineData("/mock/room/{key}")]
    [InlineData("/plans/calendar/{key}.ics"), InlineData("/partners/calendar/{key}.ics"), InlineData("/partners/{id}")]
    [InlineData("/emails/off/{key}"), InlineData("/embed/sandbox"), InlineData("/embed/scenarios/{name}")]
    [InlineData("/sandbox"), InlineData("/scenarios/{name}"), InlineData("/try/programs")]
    public void A_link_that_the_app_gave_out_keeps_its_route(string path) =>
        Assert.Contains(RemoveNames(path), ListRoutes());

    private static List<string> FindInDocs(Regex pattern) =>
    [
        .. Repository.Files("content/docs", "*.md").Append(Path.Combine(Repository.Root, "README.md"))
            .Where(file => Path.GetFileName(file) != "changelog.md") // it also names what was removed
            .SelectMany(file => pattern.Matches(File.ReadAllText(file)))
            .Select(match => match.Groups["url"].Value)
            .Distinct(StringComparer.Ordinal),
    ];

    private List<string> ListRoutes() =>
    [
        .. from endpoint in app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
           where endpoint.Metadata.GetMetadata<ComponentTypeMetadata>()?.Type != typeof(NotFoundPage)
           select RemoveNames($"/{endpoint.RoutePattern.RawText!.TrimStart('/')}"),
    ];

    private static bool StartsWith(string text, string start) => text.StartsWith(start, StringComparison.Ordinal);

    private static string RemoveNames(string path) => Parameter().Replace(path, "*");

    [GeneratedRegex(@"http://localhost:5080(?<url>/[^\s)`""#]*)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Link();

    [GeneratedRegex("`(GET |POST )?(?<url>/[a-z][^`? ]*)[^`]*`", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex QuotedPath();

    [GeneratedRegex("{[^}]*}|<[^>]*>", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Parameter();
}
