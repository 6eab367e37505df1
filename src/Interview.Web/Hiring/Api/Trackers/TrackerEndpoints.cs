using Interview.Data.Hiring.Integrations;

namespace Interview.Web.Hiring.Api.Trackers;

/// <summary>
/// The endpoints that applicant tracking systems call. The vendors define them, so they aren't in our OpenAPI document.
/// </summary>
internal static class TrackerEndpoints
{
    public static IServiceCollection AddTrackers(this IServiceCollection services) => services
        .AddSingleton(provider => AshbyUrl.Read(provider.GetRequiredService<IConfiguration>()))
        .AddSingleton<TrackerInvitationHandler>()
        .AddSingleton<TrackedResults>()
        .AddSingleton<TrackerClient>();

    public static void MapTrackers(this IEndpointRouteBuilder api)
    {
        MapTrackerGroup(api, Tracker.Greenhouse).MapGreenhouse();
        MapTrackerGroup(api, Tracker.Ashby).MapAshby();
    }

    /// <summary>The base path of the URLs that a tracking system calls.</summary>
    public static string GetBasePath(Tracker tracker) => ApiEndpoints.BasePath + GetPathSegment(tracker);

    private static string GetPathSegment(Tracker tracker) => $"/{tracker}".ToLowerInvariant();

    /// <summary>
    /// Maps a route group that requires the tracking system's own key. Results couldn't be delivered for candidates
    /// invited with another key.
    /// </summary>
    private static RouteGroupBuilder MapTrackerGroup(IEndpointRouteBuilder api, Tracker tracker) => api
        .MapGroup(GetPathSegment(tracker))
        .ExcludeFromDescription()
        .AddEndpointFilter(async (call, next) =>
        {
            var context = call.HttpContext;
            var connections = context.RequestServices.GetRequiredService<TrackerConnections>();
            if (!await connections.IsTrackerKey(tracker, CallerIdentity.Of(context).Key, context.RequestAborted))
            {
                return ApiProblems.Create(
                    StatusCodes.Status403Forbidden,
                    $"Use the key that an owner gets by connecting {tracker} on the team's page.");
            }

            return await next(call);
        });
}
