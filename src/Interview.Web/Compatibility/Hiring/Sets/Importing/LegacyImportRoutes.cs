using Interview.Data.Teams;
using Interview.Data.Teams.Members;

namespace Interview.Web.Hiring.Sets.Importing;

/// <summary>Redirects earlier releases' import pages to the Add dialog.</summary>
internal static class LegacyImportRoutes
{
    public static void MapLegacyImports(this IEndpointRouteBuilder team)
    {
        foreach (var pattern in (string[])["/import", "/import/{preview:guid}", "/sets/import"])
        {
            team.MapMethods(pattern, [HttpMethods.Get, HttpMethods.Post], Redirect);
        }
    }

    private static async Task<IResult> Redirect(Guid teamId, TeamStore teams, HttpContext context)
    {
        var team = await teams.Find(context.GetMemberId(), teamId, context.RequestAborted);
        if (team is null || !team.Role.Allows(TeamRight.Curate))
        {
            return TypedResults.NotFound();
        }

        return TypedResults.LocalRedirect($"/teams/{teamId}/items?add=paste");
    }
}
