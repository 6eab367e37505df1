using Interview.Data.Hiring.Members;
using Interview.Web.Hiring.Sets.Files;

namespace Interview.Web.Hiring.Sets;

/// <summary>Serves question sets as files.</summary>
internal static class QuestionSetEndpoints
{
    public static void MapSets(this IEndpointRouteBuilder team) =>
        team.MapGet("/sets/{set:guid}/folder.zip", Export);

    private static async Task<IResult> Export(
        Guid teamId, Guid set, SetFolders folders, AuditLog log, HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        var zip = await folders.Export(context.GetMemberId(), teamId, set, context.RequestAborted);
        if (zip is null)
        {
            return TypedResults.NotFound();
        }

        var result = await log.RecordDownload(context.GetMemberId(), teamId, set, Download.Set);
        return result is Done
            ? TypedResults.File(zip, "application/zip", "question-set.zip")
            : TypedResults.NotFound();
    }
}
