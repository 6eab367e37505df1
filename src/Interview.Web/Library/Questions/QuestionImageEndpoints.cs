using Interview.Questions;
using Interview.Web.Shared.Content;
using AspNetResults = Microsoft.AspNetCore.Http.Results;

namespace Interview.Web.Library.Questions;

/// <summary>Serves the images stored next to the questions, and no other file in the content folder.</summary>
internal static class QuestionImageEndpoints
{
    public static void MapQuestionImages(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/pictures/{subject}/{name}", GetImage);

    private static IResult GetImage(string subject, string name, ContentSource content)
    {
        var path = content.Find(folder => PictureFile.GetPath(folder, PictureFile.GetAddress(subject, name)));
        return path is null ? AspNetResults.NotFound() : AspNetResults.File(path, PictureFile.GetMediaType(name));
    }
}
