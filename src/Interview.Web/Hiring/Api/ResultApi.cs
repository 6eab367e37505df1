using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Reports;
using Interview.Questions;
using Interview.Web.Hiring.People;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Hiring.Api;

/// <summary>The endpoints that return an assessment's results.</summary>
internal static class ResultApi
{
    public static void MapResults(this IEndpointRouteBuilder api)
    {
        var results = api.MapGroup("/assessments/{assessment:guid}/results").ProducesProblems(404);
        results.MapGet("", List)
            .RequireScope(ApiScopes.ReadResults)
            .WithNameAndSummary("listResults", "List results")
            .ProducesProblems(400);
        results.MapGet("/{candidate:guid}", Find)
            .RequireScope(ApiScopes.ReadResults).WithNameAndSummary("getResult", "Get a candidate's result");
    }

    private static Task<Results<Ok<ApiPage<ApiResult>>, ProblemHttpResult>> List(
        CallerIdentity caller,
        Guid assessment,
        [AsParameters] PageQuery query,
        CandidateResults results,
        QuestionBank bank,
        SiteUrl site,
        HttpRequest request,
        CancellationToken cancel) =>
        query.LoadPage<int, CandidateResult, ApiResult>(
            (after, size) => results.ListPage(caller.Key, caller.Team, assessment, after, size, cancel),
            result => result.Candidate.Number,
            result => ApiResult.Of(
                result,
                bank,
                site.ToAbsolute(CandidateUrls.GetPage(caller.Team, assessment, result.Candidate.Id), request)),
            "assessment");

    private static async Task<Results<Ok<ApiResult>, ProblemHttpResult>> Find(
        CallerIdentity caller,
        Guid assessment,
        Guid candidate,
        CandidateResults results,
        QuestionBank bank,
        SiteUrl site,
        HttpRequest request,
        CancellationToken cancel)
    {
        var result = await results.Find(caller.Key, caller.Team, assessment, candidate, cancel);
        if (result is null)
        {
            return ApiProblems.NotFound("result");
        }

        var reportUrl = site.ToAbsolute(CandidateUrls.GetPage(caller.Team, assessment, candidate), request);
        return TypedResults.Ok(ApiResult.Of(result, bank, reportUrl));
    }
}
