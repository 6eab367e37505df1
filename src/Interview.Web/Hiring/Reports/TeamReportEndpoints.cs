using Interview.Web.Hiring.People.Table;

namespace Interview.Web.Hiring.Reports;

/// <summary>Maps all non-page endpoints for assessment reports.</summary>
internal static class TeamReportEndpoints
{
    public static void MapTeamReports(this IEndpointRouteBuilder routes)
    {
        var assessment = routes
            .MapGroup("/teams/{teamId:guid}/assessments/{assessment:guid}").RequireAuthorization();
        assessment.MapExports();
        routes.MapCandidateExport();
    }
}
