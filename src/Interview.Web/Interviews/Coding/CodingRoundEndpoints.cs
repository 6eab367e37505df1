using Interview.Data.Code;
using Interview.Data.Mocks;
using Interview.Data.Preferences;
using Interview.Data.Visitors;
using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Web.Interviews.Room;
using Interview.Web.Library.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Coding;

/// <summary>The form endpoints specific to coding rounds.</summary>
internal static class CodingRoundEndpoints
{
    /// <summary>The default length of a round, in minutes.</summary>
    public const int DefaultMinutes = 30;

    /// <summary>How long a round can last, in minutes.</summary>
    public static readonly IReadOnlyList<int> Lengths = [20, DefaultMinutes, 45];

    public static void MapCodingRounds(this IEndpointRouteBuilder routes)
    {
        routes.MapPost($"{CodingRound.Url}/start", Start);
        routes.MapPost("/mock/sessions/{id:guid}/run", Run);
    }

    /// <summary>The next exercise, for a second round.</summary>
    public static string GetNextExercise(CodeQuestion exercise, QuestionBank bank) =>
        bank.Exercises.SkipWhile(other => other.Id != exercise.Id).Skip(1).Concat(bank.Exercises)
            .FirstOrDefault(exercise).Id;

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
        var named = bank.FindExercise(name ?? "");
        if (named is null && (name is { Length: > 0 } || bank.Exercises.IsEmpty))
        {
            return TypedResults.NotFound();
        }

        var user = await context.EnsureVisitor(visitors);
        var level = (await settings.Get(user)).Level ?? InterviewLevel.Senior;
        var length = FormText.ParseInt(minutes) is { } sent && Lengths.Contains(sent) ? sent : DefaultMinutes;
        var exercise = named ?? PickExercise(bank, await attempts.GetStatuses(user), level, length);
        var partner = RoomEndpoints.ParsePartner(role, AppointmentParser.Parse(when, time.GetUtcNow()));
        return await RoomEndpoints.CreateRoom(sessions, user, exercise.Id, level, length, partner);
    }

    /// <summary>Picks an exercise that's new to the learner and fits their level and the time available.</summary>
    private static CodeQuestion PickExercise(
        QuestionBank bank, IReadOnlyDictionary<string, ExerciseStatus> tried, InterviewLevel level, int minutes) =>
        bank.Exercises.MinBy(exercise => (
            tried.GetValueOrDefault(exercise.Id)?.IsSolved,
            exercise.Level > DifficultyLevels.GetMax(level) || exercise.Minutes >= minutes,
            Random.Shared.Next()))!;

    private static async Task<IResult> Run(
        Guid id,
        [FromForm] string? code,
        [FromForm] string? number,
        MockSessions sessions,
        MockDocuments documents,
        CodingRounds rounds,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user
            || await sessions.Find(user, id, context.RequestAborted) is not { Role: MockRole.Candidate })
        {
            return TypedResults.NotFound();
        }

        // If a script has already saved the code, this version number is stale.
        var text = (code ?? "").Replace("\r\n", "\n", StringComparison.Ordinal);
        await documents.Write(user, id, MockDocument.Code, text, FormText.ParseInt(number));
        return await rounds.Submit(user, id, text, context.RequestAborted) is { } problem
            ? TypedResults.Text(problem, statusCode: StatusCodes.Status422UnprocessableEntity)
            : TypedResults.LocalRedirect(RoomEndpoints.GetUrl(id));
    }
}
