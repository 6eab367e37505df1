using System.Net;
using System.Text.RegularExpressions;
using Interview.Architecture.Tests;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Errors;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Promises;

/// <summary>Bookmarks, links on other sites and calendars lead to these addresses.</summary>
[Collection(nameof(SharedApp))]
public sealed partial class PromisedRouteTests(App app)
{
    private const string Page = "page";

    [Fact]
    public async Task Every_address_of_a_release_is_still_answered()
    {
        var browser = app.CreateClient();
        await browser.Register();
        app.Services.GetRequiredService<BankSearch>().Build(); // until then, the node isn't ready
        var offered = new List<string>();
        foreach (var route in Routes())
        {
            if (await Opens(browser, route))
            {
                offered.Add(route);
            }
        }

        var shapes = offered.Select(Shape).ToHashSet(StringComparer.Ordinal);
        Promised.StillWorks("routes.txt", offered, entry => shapes.Contains(Shape(entry)) || IsRedirected(entry));

        // A team page that moved is an endpoint now. LegacyTeamRouteTests follows each one.
        bool IsRedirected(string entry) => entry.StartsWith("/teams/", StringComparison.Ordinal)
            && entry.Split(' ') is [var path, Page]
            && shapes.Contains(Shape($"{path} GET"))
            && shapes.Contains(Shape($"{path} POST"));
    }

    /// <summary>Lists every route with its methods, or with "page" for a page, which accepts GET and POST.</summary>
    private IEnumerable<string> Routes() =>
        from endpoint in app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        let path = $"/{endpoint.RoutePattern.RawText!.TrimStart('/')}"
        let component = endpoint.Metadata.GetMetadata<ComponentTypeMetadata>()?.Type
        where !IsOfTheFramework(path) && component?.Namespace != typeof(NotFoundPage).Namespace
            && endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is null
        from method in component is null
            ? endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? [HttpMethod.Get.Method]
            : [Page]
        select $"{path} {method}";

    private static bool IsOfTheFramework(string path) =>
        path.StartsWith("/_", StringComparison.Ordinal) || path.Contains("**", StringComparison.Ordinal);

    /// <summary>
    /// Determines whether a route responds to a signed-in user. Only routes without parameters are requested.
    /// </summary>
    private static async Task<bool> Opens(HttpClient browser, string route)
    {
        if (route.Contains('{', StringComparison.Ordinal) || route.EndsWith(" POST", StringComparison.Ordinal))
        {
            return true;
        }

        using var answer = await browser.GetAsync(
            new Uri(route.Split(' ')[0], UriKind.Relative), TestContext.Current.CancellationToken);

        // The API asks for a key instead.
        return answer.StatusCode is HttpStatusCode.OK or HttpStatusCode.Redirect or HttpStatusCode.Unauthorized;
    }

    /// <summary>Removes a route's parameter names, which are allowed to change.</summary>
    private static string Shape(string route) => Name().Replace(route, "{");

    [GeneratedRegex(@"\{\w+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Name();
}
