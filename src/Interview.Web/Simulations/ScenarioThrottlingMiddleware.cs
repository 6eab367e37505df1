using Interview.Web.Shared.Scheduling;
using Interview.Web.Simulations.Widgets;

namespace Interview.Web.Simulations;

/// <summary>
/// A scenario with custom settings is computed per request, so its page needs a slot from the scheduler. Any request
/// that finds the queue full, and has no message of its own, gets a 503.
/// </summary>
internal sealed class ScenarioThrottlingMiddleware(RequestDelegate next, ComputationScheduler scheduler)
{
    public async Task InvokeAsync(HttpContext context)
    {
        try
        {
            if (NeedsComputation(context.Request) && !context.IsFramesRequest())
            {
                await RenderInSlot(context);
            }
            else
            {
                await next(context);
            }
        }
        catch (QueueFullException) when (!context.Response.HasStarted)
        {
            context.Response.Clear();
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            context.Response.Headers.RetryAfter = "5";
        }
    }

    private static bool NeedsComputation(HttpRequest request) =>
        request.QueryString.HasValue && (IsScenarioPage(request.Path) || IsScenarioEmbed(request.Path));

    private static bool IsScenarioPage(PathString path) =>
        path.StartsWithSegments("/scenarios", StringComparison.OrdinalIgnoreCase, out var rest) && rest.HasValue;

    private static bool IsScenarioEmbed(PathString path) =>
        path.StartsWithSegments("/embed", StringComparison.OrdinalIgnoreCase, out var rest) && rest != "/sandbox";

    private async Task RenderInSlot(HttpContext context)
    {
        using var job = await scheduler.AcquireSlot(Requester.From(context), context.RequestAborted);
        context.Features.Set(job);

        // The page is finished before its first byte leaves, so a slow connection holds no slot.
        context.Response.OnStarting(() =>
        {
            job.Dispose();
            return Task.CompletedTask;
        });
        await next(context);
    }
}
