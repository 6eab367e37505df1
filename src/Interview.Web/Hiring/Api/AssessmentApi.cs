using System.ComponentModel;
using Interview.Data.Hiring.Assessing;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Hiring.Api;

/// <summary>The assessment endpoints. Any key can read them, because other calls need their IDs.</summary>
internal static class AssessmentApi
{
    public static void MapAssessments(this IEndpointRouteBuilder api)
    {
        api.MapGet("/assessments", List)
            .WithNameAndSummary("listAssessments", "List assessments")
            .ProducesProblems(400);
        api.MapGet("/assessments/{assessment:guid}", Find)
            .WithNameAndSummary("getAssessment", "Get an assessment")
            .ProducesProblems(404);
    }

    private static Task<Results<Ok<ApiPage<ApiAssessment>>, ProblemHttpResult>> List(
        CallerIdentity caller, [AsParameters] PageQuery query, Assessments assessments, CancellationToken cancel) =>
        query.LoadPage<Guid, Assessment, ApiAssessment>(
            (after, size) => assessments.ListPage(caller.Key, caller.Team, after, size, cancel),
            assessment => assessment.Id,
            ApiAssessment.Of,
            "team");

    private static async Task<Results<Ok<ApiAssessment>, ProblemHttpResult>> Find(
        CallerIdentity caller, Guid assessment, Assessments assessments, CancellationToken cancel) =>
        await assessments.Find(caller.Key, caller.Team, assessment, cancel) is { } found
            ? TypedResults.Ok(ApiAssessment.Of(found))
            : ApiProblems.NotFound("assessment");
}

/// <summary>An assessment.</summary>
internal sealed record ApiAssessment(
    Guid Id,
    string Title,
    [property: Description("The id of its question set.")] Guid QuestionSetId,
    int SetVersion,
    [property: Description("When candidates can start.")] DateTimeOffset OpensAt,
    [property: Description("The deadline for candidates to start.")] DateTimeOffset ClosesAt,
    [property: Description("How many days each candidate has to start, or null for until closesAt.")] int? DaysToStart,
    [property: Description("The time limit, in minutes.")] int Minutes,
    [property: Description("How many candidates are invited.")] int Invited,
    [property: Description("How many of them have started.")] int Started)
{
    /// <summary>
    /// The earlier name of <see cref="QuestionSetId"/>. The OpenAPI document omits it, because in a Java client it
    /// clashes with the setter of <see cref="Id"/>.
    /// </summary>
    public Guid SetId => QuestionSetId;

    public static ApiAssessment Of(Assessment assessment) => new(
        assessment.Id,
        assessment.Terms.Title,
        assessment.Set,
        assessment.Version,
        assessment.Terms.OpensAt,
        assessment.Terms.ClosesAt,
        assessment.Terms.DaysToStart,
        assessment.Terms.Minutes,
        assessment.Candidates,
        assessment.Started);
}
