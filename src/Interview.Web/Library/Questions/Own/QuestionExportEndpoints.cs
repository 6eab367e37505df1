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
        var fileFormat = FileFormats.All.FirstOrDefault(known => known.Name == format);
        if (fileFormat is null)
        {
            return TypedResults.NotFound();
        }

        var file = await exports.Write(context.User.GetVisitorId(), fileFormat, context.RequestAborted);
        if (file is null)
        {
            return TypedResults.NotFound();
        }

        return TypedResults.File(file.Bytes, "application/octet-stream", $"questions{fileFormat.Extension}");
    }
}
