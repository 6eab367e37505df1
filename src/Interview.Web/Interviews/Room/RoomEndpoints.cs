using Interview.Data.Drafts;
using Interview.Data.Mocks;
using Interview.Mocks.Sessions;
using Interview.Web.Interviews.Coding;
using Interview.Web.Interviews.Solo;
using Interview.Web.Shared;
using Interview.Web.Shared.Drafts;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Room;

/// <summary>The endpoints that a room's scripts call.</summary>
internal static class RoomEndpoints
{
    public static void MapMocks(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/mock/sessions/{id:guid}/act", RoomCommandEndpoints.Execute);
        routes.MapPut("/mock/sessions/{id:guid}/reply", ReplyEndpoint.Hear);
        routes.MapPost("/mock/sessions/{id:guid}/papers/{paper}", SaveDocument);
        routes.MapPut("/mock/sessions/{id:guid}/papers/{paper}", SaveDraft).WithMetadata(DraftEndpoints.SizeLimit);
        routes.MapGet("/mock/sessions/{id:guid}/changes", RoomChangeStream.Stream);
        routes.MapTimedExercises();
        routes.MapCalculator();
    }

    /// <summary>The URL of an interview's room.</summary>
    public static string GetUrl(Guid id) => $"/mock/sessions/{id}";

    public static string GetDocumentUrl(Guid id, MockDocument document) => $"{GetUrl(id)}/papers/{document}";

    private static async Task<IResult> SaveDocument(
        Guid id,
        MockDocument paper,
        [FromForm(Name = "text")] string? typed,
        [FromForm] string? number,
        MockDocuments documents,
        HttpContext context)
    {
        var text = (typed ?? "").ReplaceLineEndings("\n");
        if (text.Length > MockDocuments.MaxLength)
        {
            return DraftChange.TooLarge;
        }

        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var result = await documents.Write(user, id, paper, text, FormText.ParseInt(number));
        return result is DocumentText written
            ? TypedResults.Ok(new { written.Number, IsSaved = written.Text == text })
            : TypedResults.NotFound();
    }

    private static async Task<IResult> SaveDraft(
        Guid id,
        MockDocument paper,
        DraftChange change,
        MockDocuments documents,
        DeletedSubjects subjects,
        HttpContext context)
    {
        var field = paper == MockDocument.Code ? "code" : "text";
        var text = string.Concat(change.GetValues(field));
        if (text.Length > MockDocuments.MaxLength)
        {
            return DraftChange.TooLarge;
        }

        if (context.User.GetVisitorId() is not { } user)
        {
            return await Refuse();
        }

        var result = await documents.Write(user, id, paper, text, change.Number);
        if (result is not DocumentText written)
        {
            return await Refuse();
        }

        return DraftChange.CreateResponse(
            text,
            new(written.Text, written.Number),
            otherText => new Dictionary<string, string[]>(StringComparer.Ordinal) { [field] = [otherText] });

        async Task<IResult> Refuse() =>
            await subjects.IsMockDeleted(id) ? DraftChange.Deleted : TypedResults.NotFound();
    }
}
