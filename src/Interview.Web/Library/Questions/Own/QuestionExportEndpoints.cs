using Interview.Web.Shared.Visitors;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Lets learners download their own questions as a file.</summary>
internal static class QuestionExportEndpoints
{
    public static void MapExportDownload(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/questions/export/{format}", Send);

    private static async Task<IResult> Send(string format, OwnQuestionExporter exports, HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        if (FileFormats.All.FirstOrDefault(known => known.Name == format) is { } found
            && await exports.Write(context.User.GetVisitorId(), found, context.RequestAborted) is { } written)
        {
            return TypedResults.File(written.Bytes, "application/octet-stream", $"questions{found.Extension}");
        }

        return TypedResults.NotFound();
    }
}
