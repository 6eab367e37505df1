using Interview.Simulation.Sandbox.Runs;
using Interview.Web.Shared.Scheduling;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Simulations.Sandbox;

/// <summary>Endpoints for the sandbox script. Each response depends only on its URL.</summary>
internal static class SandboxEndpoints
{
    public static void MapSandbox(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/sandbox/stretch", Play).ExcludeFromDescription();
        routes.MapGet("/sandbox/search", Search).ExcludeFromDescription();
    }

    public static (SandboxPlan? Plan, string? Refusal) ReadPlan(this HttpRequest request) =>
        SandboxPlan.Parse(name => request.Query[name]);

    private static async Task<IResult> Play(
        HttpRequest request, ComputationScheduler scheduler, SandboxCheckpoints checkpoints)
    {
        var (plan, refusal) = request.ReadPlan();
        if (plan is null)
        {
            return Reject(refusal);
        }

        if (ReadTimeRange(request) is not (int from, int until))
        {
            return Reject(
                "A time range needs two whole numbers of milliseconds: from, and an until that isn't earlier.");
        }

        if (until > SandboxPlan.MaxRunMs)
        {
            return Reject("A run lasts at most 10 minutes.");
        }

        if (until - from > SandboxPlan.MaxSegmentMs)
        {
            return Reject("A time range can span at most 20 seconds.");
        }

        var segment = new Computation<RunSegment>(cancel => checkpoints.Resume(plan, from, cancel).Play(from, until));
        return await Compute(request.HttpContext, scheduler, segment);
    }

    private static (int From, int Until)? ReadTimeRange(HttpRequest request)
    {
        if (SandboxPlan.ParseNumber(request.Query["from"], fallback: 0) is not { } from)
        {
            return null;
        }

        if (SandboxPlan.ParseNumber(request.Query["until"], fallback: from) is not { } until || until < from)
        {
            return null;
        }

        return (from, until);
    }

    private static async Task<IResult> Search(HttpContext context, ComputationScheduler scheduler)
    {
        var (plan, refusal) = context.Request.ReadPlan();
        if (plan is null)
        {
            return Reject(refusal);
        }

        var search = new Computation<ViolationSearchResult>(cancel => ViolationSearch.Find(plan, cancel))
        {
            CacheKey = (plan.System, plan.Servers, plan.Rule),
            EstimateBytes = found => sizeof(char) * found.Acts.Length,
        };
        return await Compute(context, scheduler, search);
    }

    private static async Task<IResult> Compute<T>(
        HttpContext context, ComputationScheduler scheduler, Computation<T> computation)
        where T : class
    {
        var (result, problem) = await scheduler.TryRun(Requester.From(context), computation, context.RequestAborted);
        return result is null ? Reject(problem, StatusCodes.Status503ServiceUnavailable) : TypedResults.Json(result);
    }

    private static JsonHttpResult<ErrorResponse> Reject(
        string? refusal, int status = StatusCodes.Status400BadRequest) =>
        TypedResults.Json(new ErrorResponse(refusal), statusCode: status);

    private sealed record ErrorResponse(string? Refusal);
}
