using Interview.Data.Teams;
using Interview.Data.Teams.Members;
using Interview.Data.Teams.Sets;
using Interview.Web.Hiring.Sets.Files;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Sets;

/// <summary>Serves question sets as files.</summary>
internal static class QuestionSetEndpoints
{
    public static void MapSets(this IEndpointRouteBuilder team) =>
        team.MapGet("/sets/{set:guid}/folder.zip", Export);

    private static async Task<IResult> Export(
        Guid organization, Guid set, SetFolders folders, AuditLog log, HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        var zip = await folders.Export(context.GetMemberId(), organization, set, context.RequestAborted);
        if (zip is null)
        {
            return TypedResults.NotFound();
        }

        var outcome = await log.RecordDownload(context.GetMemberId(), organization, set, Download.Set);
        return outcome == TeamOutcome.Succeeded
            ? TypedResults.File(zip, "application/zip", "question-set.zip")
            : TypedResults.NotFound();
    }
}
