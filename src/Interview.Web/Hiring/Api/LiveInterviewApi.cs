using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Interviewing;
using Interview.Web.Hiring.Interviewing;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Hiring.Api;

/// <summary>The endpoint that lists a team's live interviews with their scorecards.</summary>
internal static class LiveInterviewApi
{
    public static void MapInterviews(this IEndpointRouteBuilder api) => api.MapGet("/interviews", List)
        .RequireScope(ApiScopes.ReadResults)
        .WithNameAndSummary("listInterviews", "List interviews and their scorecards")
        .ProducesProblems(400);

    private static Task<Results<Ok<ApiPage<ApiInterview>>, ProblemHttpResult>> List(
        CallerIdentity caller,
        [AsParameters] PageQuery query,
        Scorecards scorecards,
        SiteUrl site,
        HttpRequest request,
        CancellationToken cancel) =>
        query.LoadPage<Guid, LiveInterview, ApiInterview>(
            (after, size) => scorecards.ListPage(caller.Key, caller.Team, after, size, cancel),
            interview => interview.Id,
            interview => ApiInterview.Create(
                interview, site.ToAbsolute(LiveInterviewText.GetReportUrl(caller.Team, interview.Candidate), request)),
            "team");
}
