using System.Net;
using System.Text.RegularExpressions;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>Every team URL hides the team's data from nonmembers.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed partial class OtherTeamTests(SmallApp app)
{
    [Fact]
    public async Task No_address_of_another_team_answers()
    {
        var (owner, stranger) = (await Member.Register(app), await Member.Register(app));
        var team = await owner.CreatesTeam();
        var set = await owner.Publishes(team);
        var candidates = await owner.Assesses(team, set);
        using var invited = await owner.Sends(candidates, "invite", ("people", "Some Name <name@example.org>"));
        var candidate = Member.FindCandidate(await owner.OpenList(candidates));
        using var interview = await owner.Sends(
            $"{set}/interviews", "start-interview", ("name", "Other Name"), ("panel", $"{owner.Id}"));
        var ids = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase)
        {
            ["id"] = Last(team),
            ["teamId"] = Last(team),
            ["set"] = Last(set),
            ["assessment"] = candidates.Split('/')[^2],
            ["candidate"] = candidate,
            ["interview"] = Last(interview.Target()!),
            ["format"] = "csv",
            ["member"] = $"{owner.Id}",
        };
        var found = new List<string>();

        foreach (var (route, method) in Routes())
        {
            var address = Parameter().Replace(route, part => ids.GetValueOrDefault(
                part.Groups["name"].Value.Replace("Id", "", StringComparison.Ordinal) is { Length: > 0 } name
                    ? name
                    : "id",
                $"{Guid.Empty}"));
            using var answer = method == HttpMethod.Get.Method
                ? await stranger.Browser.GetAsync(
                    new Uri(address, UriKind.Relative), TestContext.Current.CancellationToken)
                : await stranger.Browser.Post(address);
            if (answer.StatusCode is not (HttpStatusCode.NotFound or HttpStatusCode.BadRequest))
            {
                found.Add($"{method} {address}: {answer.StatusCode}");
            }
        }

        Assert.Empty(found);
        await owner.Browser.Page(team);
    }

    /// <summary>Lists the team routes and their methods. Pages also accept POST.</summary>
    private IEnumerable<(string Route, string Method)> Routes() =>
        from endpoint in app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        let route = $"/{endpoint.RoutePattern.RawText!.TrimStart('/')}"
        where route.StartsWith("/teams/{", StringComparison.Ordinal)
        from method in endpoint.Metadata.GetMetadata<ComponentTypeMetadata>() is null
            ? endpoint.Metadata.GetMetadata<HttpMethodMetadata>()!.HttpMethods
            : [HttpMethod.Get.Method, HttpMethod.Post.Method]
        select (route, method);

    private static string Last(string address) => address.Split('/')[^1];

    [GeneratedRegex(@"\{(?<name>\w+)[^}]*\}", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Parameter();
}
