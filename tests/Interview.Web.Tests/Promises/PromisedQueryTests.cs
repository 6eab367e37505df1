using System.Reflection;
using System.Text.Json;
using Interview.Architecture.Tests;
using Interview.Playback.Runs;
using Interview.Questions;
using Interview.Simulation.Scenarios;
using Interview.Web.Hiring.Deciding;
using Interview.Web.Hiring.Grading;
using Interview.Web.Hiring.Integrations;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.People;
using Interview.Web.Hiring.Sets;
using Interview.Web.Interviews.Room;
using Interview.Web.Interviews.Solo;
using Interview.Web.Library.Search;
using Interview.Web.Study.Progress;
using Interview.Web.Tests.Hosting;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Promises;

/// <summary>Query parameters from earlier releases must keep working, because saved links depend on them.</summary>
[Collection(nameof(SharedApp))]
public sealed class PromisedQueryTests(App app)
{
    private const string Run = "run=1.lost-update.1.1.clients_2~~steps_2~~style_read-then-write~~view_one-schedule.";

    /// <summary>URLs of pages that parse their own query. The last parameter of each must have an effect.</summary>
    private static readonly string[] Read =
    [
        "/questions?kept=bookmarks", "/questions?status=due", "/search?kept=notes", "/search?status=due",
        "/questions?kind=order", "/questions?level=3", "/questions?page=2", "/questions?q=lease",
        "/questions?topic=replication", "/questions?topic=replication/quorum", "/search?in=guides",
        "/search?in=questions", "/search?in=scenarios", "/search?kind=order", "/search?level=3", "/search?page=2",
        "/search?q=lease", "/search?topic=replication", "/scenarios/lost-update?ask=most-lost",
        "/scenarios/lost-update?clients=3", $"/scenarios/lost-update?{Run}&by-hand=yes",
        $"/scenarios/lost-update?{Run}AAAA", $"/scenarios/lost-update?{Run}AAAA&at=1",
        $"/scenarios/lost-update?{Run}AAAA&beside=clients_3", "/scenarios/lost-update?run=yes",
        "/scenarios/lost-update?said=2", "/scenarios/lost-update?seed=7",
    ];

    /// <summary>Pages that redirect with their query, and the components that read it now.</summary>
    private static readonly (string Route, Type Reader)[] Moved =
    [
        ("/history", typeof(ProgressPage)),
        ("/teams/{Id:guid}/assessments/{AssessmentId:guid}/candidates", typeof(InvitePage)),
        ("/teams/{Id:guid}/assessments/{AssessmentId:guid}/candidates", typeof(CandidatesPage)),
        ("/teams/{Id:guid}/assessments/{AssessmentId:guid}/decisions", typeof(DecisionLink)),
        ("/teams/{Id:guid}/sets/{Set:guid}/decisions", typeof(DecisionLink)),
        ("/teams/{Id:guid}/assessments/{AssessmentId:guid}/estimate", typeof(GradingPage)),
        ("/teams/{Id:guid}/assessments/{AssessmentId:guid}/questions", typeof(GradingPage)),
        ("/teams/{Id:guid}/assessments/{AssessmentId:guid}/questions/rescore", typeof(LegacySetLinks)),
        ("/teams/{Id:guid}/sets/{Set:guid}/changes", typeof(LegacySetLinks)),
        ("/teams/{Id:guid}/webhooks", typeof(WebhookSection)),
    ];

    [Fact]
    public void Every_parameter_in_an_address_of_a_release_still_has_an_effect()
    {
        var supplied = Supplied().ToHashSet(StringComparer.Ordinal);
        var bank = app.Services.GetRequiredService<QuestionBank>();

        Promised.StillWorks("queries.txt", [.. supplied, .. Read], address => address.Split('?') switch
        {
            ["/search", var query] => HasEffect(query, part => Find(bank, only: null, part)),
            ["/questions", var query] => HasEffect(query, part => Find(bank, SearchCategory.Questions, part)),
            [var page, var query] when page.StartsWith("/scenarios/", StringComparison.Ordinal) =>
                HasEffect(query, part => Show(page.Split('/')[^1], part)),

            // These paged through a preview that expired within an hour. TeamImportTests follows their redirects.
            ["/teams/{Id:guid}/import" or "/teams/{Id:guid}/sets/import", "page="] => true,
            ["/teams/{Id:guid}/import/{PreviewId:guid}", "page="] => true,

            // This only repeated how many were just sent. The table that it leads to shows who's left.
            [var page, "told="] => page.EndsWith("/decisions", StringComparison.Ordinal),
            _ => supplied.Contains(address)
                || Moved.Any(moved => ListParameters(moved.Route, moved.Reader).Contains(address, supplied.Comparer)),
        });
    }

    /// <summary>The parameters that pages declare, each with the address of its page.</summary>
    private static IEnumerable<string> Supplied() =>
        from page in typeof(SearchQuery).Assembly.GetTypes()
        from route in page.GetCustomAttributes<RouteAttribute>()
        from type in Ancestry(page).Concat(ListQueryReaders(page))
        from address in ListParameters(route.Template, type)
        select address;

    private static IEnumerable<string> ListParameters(string route, Type type) =>
        from property in type.GetProperties(
            BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
        from query in property.GetCustomAttributes<SupplyParameterFromQueryAttribute>()
        select $"{route}?{JsonNamingPolicy.CamelCase.ConvertName(query.Name ?? property.Name)}=";

    /// <summary>The components that read a page's parameters for it.</summary>
    private static Type[] ListQueryReaders(Type page) => page == typeof(RoomPage) ? [typeof(SoloRunner)] : [];

    private static IEnumerable<Type> Ancestry(Type? type)
    {
        for (; type is not null; type = type.BaseType)
        {
            yield return type;
        }
    }

    /// <summary>Determines whether a query's last parameter is recognized and changes the page.</summary>
    private static bool HasEffect(string query, Func<string, string?> shown)
    {
        var cut = query.LastIndexOf('&');
        return shown(query) is { } with && with != shown(cut < 0 ? "" : query[..cut]);
    }

    private static string? Find(QuestionBank bank, SearchCategory? only, string query)
    {
        var read = SearchQuery.Parse(bank, only, $"?{query}");
        return read.Notices.IsEmpty ? read.GetPageUrl(read.Page) : null;
    }

    private static string? Show(string scenario, string query)
    {
        var state = ScenarioState.Parse(
            ScenarioCatalog.Find(scenario)!,
            QueryHelpers.ParseQuery(query).Select(pair => KeyValuePair.Create(pair.Key, pair.Value.ToString())));
        return state.Notices.IsEmpty ? state.Address : null;
    }
}
