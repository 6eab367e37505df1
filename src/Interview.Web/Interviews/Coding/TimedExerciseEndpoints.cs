using Interview.Data.Mocks;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Interviews.Room;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Coding;

/// <summary>The endpoint that the room's script sends a timed exercise's code to.</summary>
internal static class TimedExerciseEndpoints
{
    public static void MapTimedExercises(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/mock/sessions/{id:guid}/run", Run);

    /// <summary>The next exercise, for a second mock.</summary>
    public static string GetNextExercise(CodeQuestion exercise, QuestionBank bank)
    {
        var later = bank.Exercises.SkipWhile(other => other.Id != exercise.Id).Skip(1);
        var next = later.FirstOrDefault() ?? bank.Exercises.FirstOrDefault() ?? exercise;
        return next.Id;
    }

    private static async Task<IResult> Run(
        Guid id,
        [FromForm] string? code,
        [FromForm] string? number,
        MockSessions sessions,
        MockDocuments documents,
        TimedExercises timedExercises,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var session = await sessions.Find(user, id, context.RequestAborted);
        if (session is not { Role: MockRole.Candidate })
        {
            return TypedResults.NotFound();
        }

        // If a script has already saved the code, this version number is stale.
        var text = (code ?? "").Replace("\r\n", "\n", StringComparison.Ordinal);
        await documents.Write(user, id, MockDocument.Code, text, FormText.ParseInt(number));
        var problem = await timedExercises.Submit(user, id, text, context.RequestAborted);
        return problem is null
            ? TypedResults.LocalRedirect(RoomEndpoints.GetUrl(id))
            : TypedResults.Text(problem, statusCode: StatusCodes.Status422UnprocessableEntity);
    }
}
