using Interview.Data.Code;
using Interview.Data.Mocks;
using Interview.Data.Preferences;
using Interview.Data.Visitors;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Interviews.Room;
using Interview.Web.Library.Code;
using Interview.Web.Library.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Errors;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Coding;

/// <summary>The form endpoints specific to timed exercises.</summary>
internal static class TimedExerciseEndpoints
{
    public static void MapTimedExercises(this IEndpointRouteBuilder routes)
    {
        routes.MapPost(TimedExerciseDialog.StartUrl, Start);
        routes.MapPost("/mock/sessions/{id:guid}/run", Run);
    }

    /// <summary>The next exercise, for a second mock.</summary>
    public static string GetNextExercise(CodeQuestion exercise, QuestionBank bank)
    {
        var later = bank.Exercises.SkipWhile(other => other.Id != exercise.Id).Skip(1);
        var next = later.FirstOrDefault() ?? bank.Exercises.FirstOrDefault() ?? exercise;
        return next.Id;
    }

    private static async Task<IResult> Start(
        [FromForm(Name = "exercise")] string? name,
        [FromForm] string? minutes,
        [FromForm] string? when,
        [FromForm(Name = "partner")] string? role,
        QuestionBank bank,
        MockSessions sessions,
        CodeAttempts attempts,
        SavedSettings settings,
        VisitorAccounts visitors,
        TimeProvider time,
        HttpContext context)
    {
        var requestedExercise = bank.FindExercise(name ?? "");
        var canPickExercise = string.IsNullOrEmpty(name) && !bank.Exercises.IsEmpty;
        if (requestedExercise is null && !canPickExercise)
        {
            return TypedResults.NotFound();
        }

        var partner = RoomEndpoints.ParsePartner(role, AppointmentParser.Parse(when, time.GetUtcNow()));
        if (partner is not null && AppointmentParser.FindProblem(when, time.GetUtcNow()) is { } problem)
        {
            return new RefusalResult(problem);
        }

        var user = await context.EnsureVisitor(visitors);
        var level = (await settings.Get(user)).Level ?? InterviewLevel.Senior;
        var length = FormText.ParseInt(minutes) is { } posted && TimedExerciseDialog.Lengths.Contains(posted)
            ? posted
            : TimedExerciseDialog.DefaultMinutes;
        var exercise = requestedExercise ?? PickExercise(bank, await attempts.GetStatuses(user), level, length);
        return await RoomEndpoints.CreateRoom(sessions, user, exercise.Id, level, length, partner);
    }

    /// <summary>Picks an exercise that's new to the learner and fits their level and the time available.</summary>
    private static CodeQuestion PickExercise(
        QuestionBank bank, IReadOnlyDictionary<string, ExerciseStatus> tried, InterviewLevel level, int minutes)
    {
        // An exercise that was never tried has no status, so it sorts before the unsolved and the solved ones.
        return bank.Exercises
            .OrderBy(exercise => tried.GetValueOrDefault(exercise.Id)?.IsSolved)
            .ThenBy(IsTooHardOrLong)
            .ThenBy(_ => Random.Shared.Next())
            .First();

        bool IsTooHardOrLong(CodeQuestion exercise) =>
            exercise.Level > DifficultyLevels.GetMax(level) || exercise.Minutes >= minutes;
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
