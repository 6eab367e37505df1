using Interview.Playback.Playground;
using Interview.Playback.Playground.Programs;
using Interview.Playback.Races;
using Interview.Playback.Runs;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;
using Interview.Web.Shared.Scheduling;

namespace Interview.Web.Simulations.Widgets;

/// <summary>Serves the frames that a widget's script displays.</summary>
internal static class WidgetEndpoints
{
    public const string Route = "/scenarios/{slug}/frames";
    private const string ProgramRoute = $"{ProgramWidget.Route}/frames";
    private const int MaxFrames = 200;

    public static void MapWidgets(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(Route, (string slug, HttpContext context) => GetFrames(slug, context)).ExcludeFromDescription();
        routes.MapGet(ProgramRoute, GetProgramFrames).ExcludeFromDescription();
        routes.MapGet(PictureModules.Route, PictureModules.List).ExcludeFromDescription();
    }

    public static bool IsFramesRequest(this HttpContext context) =>
        (context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText is { } route
        && (route == ProgramRoute || route.EndsWith(Route, StringComparison.Ordinal));

    /// <summary>Returns a frame for each <c>with</c> parameter, which changes the query in <c>settings</c>.</summary>
    public static async Task<IResult> GetFrames(string slug, HttpContext context, Func<string, string>? rename = null)
    {
        if (ScenarioCatalog.Find(slug) is not { } scenario)
        {
            return TypedResults.NotFound();
        }

        var cache = context.RequestServices.GetRequiredService<WidgetFrameCache>();
        var slots = FigureSlots.Filter(context.Request.QueryString.Value);
        return await ListFrames(context, async query =>
        {
            var key = FrameKey.Parse(scenario, query) with { Slots = slots };
            if (rename is null && cache.Find(key) is { } cached)
            {
                return cached;
            }

            return await Compute(context, () => cache.GetOrCreate(key, rename));
        });
    }

    private static async Task<IResult> GetProgramFrames(string? shared, HttpContext context)
    {
        if (UrlTextCodec.Decode(shared ?? "", ProgramWidget.MaxEncodedLength) is not { } program)
        {
            return TypedResults.BadRequest("The link is incomplete.");
        }

        try
        {
            return await ListFrames(context, query => Compute(context, () => CreateProgramFrame(program, query)));
        }
        catch (FormatException exception)
        {
            return TypedResults.BadRequest(exception.Message);
        }
    }

    private static WidgetFrame CreateProgramFrame(string program, string query)
    {
        var selection = UrlQuery.Parse(query)[ScenarioState.SelectionKey].FirstOrDefault("");
        return ProgramWidget.CreateFrame(program, selection) ?? throw new FormatException(RaceCache.TooLargeMessage);
    }

    public static async Task<IResult> ListFrames(HttpContext context, Func<string, Task<WidgetFrame>> getFrame)
    {
        var changes = context.Request.Query["with"];
        if (changes.Count > MaxFrames)
        {
            return TypedResults.BadRequest($"A request can ask for at most {MaxFrames} frames.");
        }

        var frames = new List<WidgetFrame>();
        foreach (var change in changes)
        {
            frames.Add(await getFrame($"{change}&{context.Request.Query["settings"]}"));
        }

        return TypedResults.Json(frames, WidgetFrame.JsonOptions);
    }

    /// <summary>Each frame queues separately, so a sweep doesn't hold up the one that a user is waiting for.</summary>
    /// <remarks>A frame is too quick to be worth starting a thread for.</remarks>
    public static async Task<T> Compute<T>(HttpContext context, Func<T> create)
    {
        await Task.Yield();
        var scheduler = context.RequestServices.GetRequiredService<ComputationScheduler>();
        using var slot = await scheduler.AcquireSlot(Requester.From(context), context.RequestAborted);
        return create();
    }
}
