using System.Text.Json.Serialization;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Integrations;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Hiring.Api.Trackers;

/// <summary>Ashby's assessments framework.</summary>
/// <remarks>https://developers.ashbyhq.com/docs/creating-an-assessments-integration</remarks>
internal static class AshbyApi
{
    public static void MapAshby(this IEndpointRouteBuilder ashby)
    {
        ashby.MapPost("/assessment.list", List);
        ashby.MapPost("/assessment.start", Start);
        ashby.MapPost("/assessment.cancel", Cancel);
    }

    private static async Task<IResult> List(
        CallerIdentity caller, TrackerInvitationHandler handler, CancellationToken cancel)
    {
        var assessments = await handler.ListOpen(caller, cancel);
        return CreateSuccess(assessments.Select(assessment => new
        {
            assessment_type_id = assessment.Id,
            name = assessment.Terms.Title,
            description = $"{assessment.Terms.Minutes} minutes",
        }));
    }

    private static async Task<IResult> Start(
        StartRequest body,
        TrackerInvitationHandler handler,
        TrackedResults results,
        SiteUrl site,
        TimeProvider time,
        HttpContext context)
    {
        if (body.Application?.Id is not { Length: > 0 } application)
        {
            return CreateError("Send the application's ashby_id.");
        }

        var person = new CandidateToInvite(
            $"{body.Candidate?.FirstName} {body.Candidate?.LastName}".Trim(),
            body.Candidate?.Email,
            ExternalId: application);
        var start = await handler.Start(Tracker.Ashby, body.Assessment, person, address: null, context);
        if (start.Problem is { } problem)
        {
            return CreateError(problem, start.Status == StatusCodes.Status409Conflict ? start.Status : null);
        }

        var siteUrl = new Uri(site.ToAbsolute("/", context.Request));
        var result = await results.Find(CallerIdentity.Of(context), start.Candidate, context.RequestAborted);
        if (result is null)
        {
            return CreateError("The team has deleted this candidate.");
        }

        return CreateSuccess(start.Candidate, AshbyUpdate.Of(result, time.GetUtcNow(), siteUrl));
    }

    /// <summary>
    /// Cancels an invitation. A candidate who has started can finish: the team keeps the result, but Ashby gets no more
    /// updates.
    /// </summary>
    private static async Task<IResult> Cancel(
        CallerIdentity caller, CancelRequest body, TrackedCandidates tracked, Candidates candidates, TimeProvider time)
    {
        var notFound = TypedResults.Ok(new { success = false, errors = new List<string> { "assessment_not_found" } });
        if (!Guid.TryParse(body.Candidate, out var id))
        {
            return notFound;
        }

        var unlinked = await tracked.Unlink(caller.Key, caller.Team, id);
        if (unlinked is not Done)
        {
            return notFound;
        }

        var result = await candidates.Withdraw(caller.Key, caller.Team, id);
        var now = time.GetUtcNow();
        var update = result is Done
            ? AshbyUpdate.CreateCanceled(id, now)
            : AshbyUpdate.CreateCanceled(id, now, "The candidate had started. The result stays in Interview.");
        return CreateSuccess(id, update);
    }

    private static Ok<object> CreateSuccess(Guid candidate, AshbyUpdate update) =>
        CreateSuccess(new { assessment_id = candidate, update_request = update });

    private static Ok<object> CreateSuccess(object results) => TypedResults.Ok<object>(new { success = true, results });

    /// <summary>Ashby shows the message of a 422 response to the recruiter.</summary>
    private static JsonHttpResult<object> CreateError(string message, int? status = null) =>
        TypedResults.Json<object>(new { message }, statusCode: status ?? StatusCodes.Status422UnprocessableEntity);

    internal sealed record StartRequest(
        [property: JsonPropertyName("assessment_type_id")] string? Assessment,
        Person? Candidate,
        EntityReference? Application);

    internal sealed record Person(
        [property: JsonPropertyName("first_name")] string? FirstName,
        [property: JsonPropertyName("last_name")] string? LastName,
        string? Email);

    internal sealed record EntityReference([property: JsonPropertyName("ashby_id")] string? Id);

    internal sealed record CancelRequest([property: JsonPropertyName("assessment_id")] string? Candidate);
}
