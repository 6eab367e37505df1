using System.ComponentModel;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Sets;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Hiring.Api;

/// <summary>The endpoint that lists a team's question sets.</summary>
internal static class SetApi
{
    public static void MapSets(this IEndpointRouteBuilder api) => api.MapGet("/sets", List)
        .RequireScope(ApiScopes.ReadSets).WithNameAndSummary("listSets", "List question sets").ProducesProblems(400);

    private static Task<Results<Ok<ApiPage<ApiSet>>, ProblemHttpResult>> List(
        CallerIdentity caller, [AsParameters] PageQuery query, QuestionSets sets, CancellationToken cancel) =>
        query.LoadPage<Guid, SetSummary, ApiSet>(
            (after, size) => sets.ListPage(caller.Key, caller.Team, after, size, cancel),
            set => set.Id,
            set => new ApiSet(set.Id, set.Title, set.Version, set.ChangedAt),
            "team");
}

/// <summary>A question set.</summary>
internal sealed record ApiSet(
    Guid Id,
    string Title,
    [property: Description("The number of the latest published version; null if there is none.")] int? Version,
    DateTimeOffset ChangedAt);
