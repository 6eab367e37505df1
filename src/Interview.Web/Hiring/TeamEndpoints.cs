using Interview.Web.Hiring.Integrations;
using Interview.Web.Hiring.Interviewing;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Hiring.Members;
using Interview.Web.Hiring.Sets;
using Interview.Web.Hiring.TeamQuestions;
using Interview.Web.Hiring.Webhooks;

namespace Interview.Web.Hiring;

/// <summary>The endpoints for the buttons on team pages.</summary>
internal static class TeamEndpoints
{
    public static void MapTeams(this IEndpointRouteBuilder routes)
    {
        var team = routes.MapGroup("/teams/{teamId:guid}").RequireAuthorization();
        team.MapMembers();
        team.MapSets();
        team.MapTeamQuestions();
        team.MapCandidates();
        team.MapInterviews();
        team.MapScreenControls();
        routes.MapCandidateScreens();
        team.MapKeys();
        team.MapWebhooks();
        team.MapTeamRedirects();
        routes.MapGet($"/quiz/{SetTrial.Slug}", () => TypedResults.LocalRedirect("/teams"));
        routes.MapGet(
            SetTrial.Route, (Guid team, Guid set) => TypedResults.LocalRedirect($"/teams/{team}/sets/{set}"));
    }
}
