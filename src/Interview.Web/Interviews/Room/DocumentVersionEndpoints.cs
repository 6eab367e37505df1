using Interview.Data.Mocks;
using Interview.Mocks.Sessions;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Room;

/// <summary>The earlier versions of notes, estimates, and whiteboard, for room/versions.js.</summary>
internal static class DocumentVersionEndpoints
{
    private const string Route = "/mock/sessions/{id:guid}/papers/{paper}/versions";

    public static void MapDocumentVersions(this IEndpointRouteBuilder routes)
    {
        routes.MapGet(Route, List);
        routes.MapPost(Route, Restore);
    }

    private static async Task<IResult> List(
        Guid id,
        MockDocument paper,
        MockSessions sessions,
        MockDocuments documents,
        TimeProvider time,
        HttpContext context)
    {
        if (await sessions.Find(context.User.GetVisitorId(), id, context.RequestAborted) is not { } session)
        {
            return TypedResults.NotFound();
        }

        context.Response.Headers.CacheControl = "no-store";
        var now = time.GetUtcNow();
        return TypedResults.Ok(
            from version in await documents.ListVersions(session, paper, context.RequestAborted)
            select new { version.Number, version.Text, SecondsAgo = (long)(now - version.Until).TotalSeconds });
    }

    private static async Task<IResult> Restore(
        Guid id, MockDocument paper, [FromForm] string? version, MockDocuments documents, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user || FormText.ParseInt(version) is not { } number)
        {
            return TypedResults.NotFound();
        }

        var restored = await documents.Restore(user, id, paper, number);
        return restored is DocumentText text ? TypedResults.Ok(text) : TypedResults.NotFound();
    }
}
