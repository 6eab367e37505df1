using Interview.Web.Hiring.Interviewing;
using Interview.Web.Hiring.Sets;

namespace Interview.Web.Hiring;

/// <summary>The endpoints for the buttons on team pages.</summary>
internal static class TeamEndpoints
{
    public static void MapTeams(this IEndpointRouteBuilder routes)
    {
        var team = routes.MapGroup("/teams/{teamId:guid}").RequireAuthorization();
        team.MapSets();
        team.MapInterviews();
        team.MapScreenControls();
        routes.MapCandidateScreens();
        team.MapTeamRedirects();
        routes.MapGet($"/quiz/{SetTrial.Slug}", () => TypedResults.LocalRedirect("/teams"));
        routes.MapGet(
            SetTrial.Route, (Guid team, Guid set) => TypedResults.LocalRedirect($"/teams/{team}/sets/{set}"));
    }
}
