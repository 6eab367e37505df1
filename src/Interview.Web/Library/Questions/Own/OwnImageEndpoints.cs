using Interview.Data.Questions;
using Interview.Questions;
using Interview.Web.Library.Questions.Imports;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Serves the images in learners' own questions, each only to its owner.</summary>
internal static class OwnImageEndpoints
{
    /// <summary>The location of questions' images once the questions are saved.</summary>
    public const string UrlPrefix = $"/pictures/{OwnQuestions.SubjectSlug}/";

    public static void MapOwnImages(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(UrlPrefix + "{name}", SendSaved);
        routes.MapGet("/questions/import/{id:guid}/{name}", SendFromPreview);
    }

    private static async Task<IResult> SendSaved(string name, OwnPictures pictures, HttpContext context)
    {
        var picture = await pictures.Find(context.User.GetVisitorId(), name, context.RequestAborted);
        return Send(context, name, picture);
    }

    private static IResult SendFromPreview(Guid id, string name, OwnQuestionImporter imports, HttpContext context)
    {
        var preview = imports.FindPreview(context.User.GetVisitorId(), id);
        return Send(context, name, preview?.Pictures.GetValueOrDefault(name));
    }

    private static IResult Send(HttpContext context, string name, ReadOnlyMemory<byte>? picture)
    {
        context.Response.Headers.CacheControl = "no-store";
        return picture is { IsEmpty: false } bytes
            ? TypedResults.Bytes(bytes, PictureFile.GetMediaType(name))
            : TypedResults.NotFound();
    }
}
