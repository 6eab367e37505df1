using Interview.Data.Questions;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Previews a learner's own question during editing, without saving it.</summary>
internal static class EditPreviewEndpoints
{
    public static void MapEditPreviews(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/questions/own/{slug}/preview", Preview);

    private static async Task<IResult> Preview(
        string slug,
        [FromForm] string? title,
        [FromForm] string? answer,
        [FromForm] string? body,
        OwnQuestions own,
        HttpContext context)
    {
        var question = await own.Find(context.User.GetVisitorId(), $"{OwnQuestions.SubjectSlug}/{slug}");
        if (question is null)
        {
            return TypedResults.NotFound();
        }

        var source = EditableQuestion.Of(question, title, answer, body).ApplyTo(question.Source);
        return new RazorComponentResult(typeof(QuestionEditPreview), new { Reading = own.Parse(question.Id, source) });
    }
}
