using Interview.Data.Problems;

namespace Interview.Web.Features.Curating;

/// <summary>The button that closes a report, and opens it again.</summary>
internal static class ProblemClosing
{
    public static void MapReportClosing(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/coverage/reports/{report:guid}", Close);

    private static async Task<IResult> Close(
        Guid report, IFormCollection form, Curators curators, ProblemReports reports, HttpContext context)
    {
        if (!await curators.Include(context.User))
        {
            return TypedResults.NotFound();
        }

        await reports.Close(report, form["closed"] == "on");
        return TypedResults.LocalRedirect("/coverage/reports");
    }
}
