using System.ComponentModel;
using Interview.Data.Teams.Keys;
using Interview.Data.Teams.Reports;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Features.Api;

/// <summary>How the candidates of an assessment did.</summary>
internal static class ResultApi
{
    public static void MapResults(this IEndpointRouteBuilder api)
    {
        var results = api.MapGroup("/assessments/{assessment:guid}/results");
        results.MapGet("", List).Needs(ApiScopes.ReadResults).WithSummary("List results");
        results.MapGet("/{candidate:guid}", Find).Needs(ApiScopes.ReadResults).WithSummary("Get a candidate's result");
    }

    private static Task<Results<Ok<ApiPage<ApiResult>>, ProblemHttpResult>> List(
        Caller caller,
        Guid assessment,
        [AsParameters] PageQuery query,
        CandidateResults results,
        CancellationToken cancel) =>
        query.Page<int, CandidateResult, ApiResult>(
            (after, size) => results.Page(caller.Key, caller.Team, assessment, after, size, cancel),
            one => one.Candidate.Number,
            one => ApiResult.Of(one.Candidate, one.Time),
            "assessment");

    private static async Task<Results<Ok<ApiResult>, ProblemHttpResult>> Find(
        Caller caller,
        Guid assessment,
        Guid candidate,
        AssessmentReports reports,
        AttemptTimes attempts,
        CancellationToken cancel) =>
        (await attempts.Of(caller.Key, caller.Team, assessment, cancel))?.GetValueOrDefault(candidate) is { } time
            && await reports.Find(caller.Key, caller.Team, candidate, cancel) is { } report
            ? TypedResults.Ok(ApiResult.Of(report.Candidate, time))
            : ApiProblems.NotFound("result");
}

/// <summary>How a candidate did.</summary>
internal sealed record ApiResult(
    Guid CandidateId,
    [property: Description("Counts the candidates of an assessment, from 1.")] int Number,
    [property: Description("Null if the candidate deleted it.")] string? Name,
    double Points,
    [property: Description("The most points that the marked answers could have.")] double PointsPossible,
    [property: Description("Where the points would likely settle with more questions like these.")] double? LikelyFrom,
    double? LikelyTo,
    [property: Description("Whether a reviewer still has to mark an answer.")] bool NeedsReview,
    [property: Description("open, advance, or decline.")] string Decision,
    DateTimeOffset StartedAt,
    DateTimeOffset FinishedAt)
{
    public static ApiResult Of(RankedCandidate one, AttemptTime time) => new(
        one.Id,
        one.Number,
        one.Name,
        one.Points,
        one.Highest,
        one.LikelyPoints?.Low,
        one.LikelyPoints?.High,
        one.NeedsReview,
        $"{one.Decision}".ToLowerInvariant(),
        time.StartedAt,
        time.EndedAt);
}
