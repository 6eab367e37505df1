using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using Interview.Data.Hiring;
using Interview.Web.Tests.Accounts;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Routing;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Hiring;

/// <summary>Every team URL hides the team's data from nonmembers.</summary>
/// <remarks>The app isn't shared, so that nothing else writes to its database.</remarks>
public sealed partial class OtherTeamTests(WebhookApp app) : IClassFixture<WebhookApp>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task No_address_of_another_team_answers()
    {
        var (owner, stranger) = (await Member.Register(app), await Member.Register(app));
        var team = await owner.CreatesTeam();
        var found = new List<string>();

        foreach (var (address, method) in await FillTeam(owner, team))
        {
            using var answer = method == HttpMethod.Get.Method
                ? await stranger.Browser.GetAsync(new Uri(address, UriKind.Relative), Cancel)
                : await stranger.Browser.Post(address);
            if (answer.StatusCode is not (HttpStatusCode.NotFound or HttpStatusCode.BadRequest))
            {
                found.Add($"{method} {address}: {answer.StatusCode}");
            }
        }

        Assert.Empty(found);
        await owner.Browser.Page(team);
    }

    [Fact]
    public async Task No_form_of_another_team_changes_anything()
    {
        await using var receiver = new WebhookReceiver();
        var (owner, stranger) = (await Member.Register(app), await Member.Register(app));
        var team = await owner.CreatesTeam();
        await stranger.CreatesTeam();
        await AddAccess(owner, team, receiver);
        var forms = await FindForms(owner, team, await FillTeam(owner, team));
        await using var database = new SqliteConnection(app.Connection);
        await database.OpenAsync(Cancel);
        var before = await ReadDataVersion(database);

        foreach (var (address, fields) in forms)
        {
            using var answer = await stranger.Browser.Post(address, fields);
            var sent = $"{address} {string.Join(' ', fields)}";
            Assert.True(answer.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.BadRequest, sent);
            Assert.True(await ReadDataVersion(database) == before, sent);
        }

        Assert.InRange(forms.Count, 30, int.MaxValue);
        Assert.True(receiver.IsEmpty);
        using var renamed = await owner.Sends($"{team}/settings", "rename", ("name", "Ledger"));
        Assert.NotEqual(before, await ReadDataVersion(database));
    }

    /// <summary>Returns a number that changes whenever another connection changes the database.</summary>
    private static async Task<long> ReadDataVersion(SqliteConnection database)
    {
        await using var command = new SqliteCommand("PRAGMA data_version", database);
        return (long)(await command.ExecuteScalarAsync(Cancel))!;
    }

    /// <summary>Adds a viewer, an invitation, an API key, a tracking system, and a webhook with a delivery.</summary>
    private static async Task AddAccess(Member owner, string team, WebhookReceiver receiver)
    {
        var integrations = $"{team}/integrations";
        await owner.Invites(team, TeamRole.Viewer);
        using var invited = await owner.Sends($"{team}/members", "invite", ("role", "Viewer"));
        using var created = await owner.Sends(integrations, "create", ("name", "Tracker"), ("scope", "ReadSets"));
        using var connected = await owner.Sends(integrations, "greenhouse");
        using var added = await owner.Sends(integrations, "add", ("address", receiver.Address));
        using var tested = await owner.Browser.Submit(integrations, "form:has([value^=test-])");
        await receiver.Next();
    }

    /// <summary>Lists what each button on the owner's pages would post.</summary>
    private static async Task<List<(string Address, (string Name, string Value)[] Fields)>> FindForms(
        Member owner, string team, List<(string Address, string Method)> routes)
    {
        var forms = new List<(string Address, (string Name, string Value)[] Fields)>();
        foreach (var (address, _) in routes.Where(route => route.Method == HttpMethod.Get.Method))
        {
            using var answer = await owner.Browser.GetAsync(new Uri(address, UriKind.Relative), Cancel);
            forms.AddRange(
                from button in (await answer.Page()).QuerySelectorAll<IHtmlButtonElement>("button")
                where button.Type == "submit" && button.Form?.GetAttribute("method") == "post"
                let action = button.GetAttribute("formaction") ?? button.Form!.GetAttribute("action") ?? address
                where action.StartsWith(team, StringComparison.Ordinal)
                select (action, Fill(button)));
        }

        return forms;
    }

    /// <summary>Checks every box, and leaves out the form's owner, so that only the team's rights can refuse.</summary>
    private static (string Name, string Value)[] Fill(IHtmlButtonElement button) =>
    [
        .. from input in button.Form!.QuerySelectorAll("input, select, textarea").Append(button)
           let name = input.GetAttribute("name")
           where name is not (null or "_owner")
           select (name, input switch
           {
               IHtmlSelectElement list => list.Value ?? "",
               _ when input.GetAttribute("value") is { Length: > 0 } value => value,
               _ => "on",
           }),
    ];

    /// <summary>Gives a team a test, a candidate, and an interview, and returns its URLs with their methods.</summary>
    private async Task<List<(string Address, string Method)>> FillTeam(Member owner, string team)
    {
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
        return [.. Routes().Select(entry => (Parameter().Replace(entry.Route, FindId), entry.Method))];

        string FindId(Match part) => ids.GetValueOrDefault(
            part.Groups["name"].Value.Replace("Id", "", StringComparison.Ordinal) is { Length: > 0 } name ? name : "id",
            $"{Guid.Empty}");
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
