using Interview.Simulation.Scenarios;

namespace Interview.Web.Simulations.Catalog;

internal static class ScenarioThumbnailEndpoints
{
    /// <summary>Maps the endpoint that gallery cards call when they scroll into view.</summary>
    public static void MapScenarioThumbnails(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/scenarios/{slug}/still.json", Get);

    private static IResult Get(string slug, ScenarioThumbnails thumbnails)
    {
        var scenario = ScenarioCatalog.Find(slug);
        if (scenario is null)
        {
            return TypedResults.NotFound();
        }

        return TypedResults.Text(thumbnails.GetJson(scenario), "application/json");
    }
}
