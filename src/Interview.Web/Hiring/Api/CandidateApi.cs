using System.ComponentModel;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Web.Hiring.Inviting;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Api;

/// <summary>The endpoints that list, invite, update, and withdraw an assessment's candidates.</summary>
internal static class CandidateApi
{
    public static void MapCandidates(this IEndpointRouteBuilder api)
    {
        var candidates = api.MapGroup("/assessments/{assessment:guid}/candidates").ProducesProblems(404);
        candidates.MapGet("", List)
            .RequireScope(ApiScopes.ManageCandidates)
            .WithNameAndSummary("listCandidates", "List candidates")
            .ProducesProblems(400);
        candidates.MapPost("", Invite)
            .RequireScope(ApiScopes.ManageCandidates)
            .WithNameAndSummary("inviteCandidates", "Invite candidates")
            .ProducesProblems(400, 409, 422);
        candidates.MapPatch("/{candidate:guid}", Update)
            .RequireScope(ApiScopes.ManageCandidates)
            .WithNameAndSummary("changeCandidate", "Change a candidate's extra time or deadline")
            .ProducesProblems(400, 409);
        candidates.MapDelete("/{candidate:guid}", Withdraw)
            .RequireScope(ApiScopes.ManageCandidates)
            .WithNameAndSummary("withdrawCandidate", "Withdraw an invitation")
            .ProducesProblems(409);
    }

    private static Task<Results<Ok<ApiPage<ApiCandidate>>, ProblemHttpResult>> List(
        CallerIdentity caller,
        Guid assessment,
        [AsParameters] PageQuery query,
        Candidates candidates,
        CancellationToken cancel) =>
        query.LoadPage<int, Candidate, ApiCandidate>(
            (after, size) => candidates.ListPage(caller.Key, caller.Team, assessment, after, size, cancel),
            candidate => candidate.Number,
            ApiCandidate.Of,
            "assessment");

    private static Task<Results<Created<InvitedCandidates>, ProblemHttpResult>> Invite(
        CallerIdentity caller,
        Guid assessment,
        CandidatesToInvite body,
        [FromHeader(Name = ApiInvitationHandler.IdempotencyHeader)]
        [Description("A random string. If you send the same request again within 24 hours, it invites no one twice.")]
        string? idempotencyKey,
        ApiInvitationHandler handler,
        HttpContext context) =>
        handler.Invite(caller, assessment, body, idempotencyKey, context);

    private static async Task<Results<NoContent, ProblemHttpResult>> Update(
        CallerIdentity caller,
        Guid assessment,
        Guid candidate,
        CandidateChange body,
        Candidates candidates,
        InvitationEditor editor,
        CancellationToken cancel)
    {
        var isEmpty = body is { ExtraMinutes: null, Deadline: null };
        if (isEmpty || body.ExtraMinutes is < 0 or > Candidates.MaxExtraMinutes)
        {
            return ApiProblems.Create(
                StatusCodes.Status400BadRequest,
                $"Send extraMinutes, from 0 to {Candidates.MaxExtraMinutes}, or a deadline.");
        }

        var (key, team) = caller;
        if (await candidates.Find(key, team, assessment, candidate, cancel) is null)
        {
            return ApiProblems.NotFound("candidate");
        }

        // A request that names one candidate's deadline is its own confirmation.
        var result = await editor.UpdateInvitation(
            key, team, candidate, body.ExtraMinutes, body.Deadline, mayShorten: true);
        return ToResult(result.Refusal);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> Withdraw(
        CallerIdentity caller, Guid assessment, Guid candidate, Candidates candidates, CancellationToken cancel)
    {
        if (await candidates.Find(caller.Key, caller.Team, assessment, candidate, cancel) is null)
        {
            return ApiProblems.NotFound("candidate");
        }

        var result = await candidates.Withdraw(caller.Key, caller.Team, candidate, cancel);
        return ToResult(result.Refusal);
    }

    private static Results<NoContent, ProblemHttpResult> ToResult(Refusal? refusal) => refusal switch
    {
        null => TypedResults.NoContent(),
        Refusal.NotFound => ApiProblems.NotFound("candidate"),
        TeamRefusal.InvalidMinutes or TeamRefusal.InvalidDeadline =>
            ApiProblems.Create(StatusCodes.Status400BadRequest, refusal.Message),
        _ => ApiProblems.Create(StatusCodes.Status409Conflict, refusal.Message),
    };
}

/// <summary>The request body for updating a candidate.</summary>
internal sealed record CandidateChange(
    [property: Description("How much longer they have than others. It can change until they start.")]
    int? ExtraMinutes = null,
    [property: Description("When they have to start by. A new deadline reopens an expired invitation.")]
    DateTimeOffset? Deadline = null);
