using Interview.Data.Teams.Reports;
using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Web.Interviews.Room;
using Interview.Web.Shared;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Reports;

/// <summary>The endpoints for the mock rooms that earlier releases offered on a candidate's page.</summary>
internal static class CandidateMockEndpoints
{
    public static void MapCandidateInterviews(this IEndpointRouteBuilder assessment)
    {
        var interviews = assessment.MapGroup("/candidates/{candidate:guid}/report/interviews");
        interviews.MapPost("", Create);
        interviews.MapPost("/add", Attach);
        interviews.MapPost("/{session:guid}/notes", Annotate);
    }

    public static void MapOpenerGrades(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/mock/sessions/{session:guid}/openers", GradeOpener).RequireAuthorization();

    /// <summary>The interview ID in a room or report URL, or null for any other URL.</summary>
    private static Guid? ParseSessionId(string address)
    {
        var id = address.Split('/', '?', '#').SkipWhile(part => part != "sessions").ElementAtOrDefault(1);
        return Guid.TryParse(id, out var session) ? session : null;
    }

    private static async Task<IResult> Create(
        Guid teamId,
        Guid candidate,
        [FromForm] string? mock,
        [FromForm] string? level,
        [FromForm] string? minutes,
        [FromForm] string? when,
        QuestionBank bank,
        CandidateMocks interviews,
        TimeProvider time,
        HttpContext context)
    {
        if (!bank.Mocks.Any(interview => interview.Slug == mock)
            || FormText.ParseEnum<InterviewLevel>(level) is not { } interviewLevel)
        {
            return TypedResults.NotFound();
        }

        if (FormText.ParseInt(minutes) is not { } length || !StageDurations.Lengths.Contains(length))
        {
            return TypedResults.NotFound();
        }

        var session = await interviews.Create(
            context.GetMemberId(),
            teamId,
            candidate,
            mock!,
            interviewLevel,
            length,
            AppointmentParser.Parse(when, time.GetUtcNow()));
        return session is { } id ? TypedResults.LocalRedirect(RoomEndpoints.GetUrl(id)) : TypedResults.NotFound();
    }

    /// <summary>Adds a finished round to a candidate's page.</summary>
    private static async Task<IResult> Attach(
        Guid teamId,
        Guid assessment,
        Guid candidate,
        [FromForm] string? link,
        CandidateMocks interviews,
        HttpContext context)
    {
        if (ParseSessionId(link ?? "") is not { } session)
        {
            return TypedResults.NotFound();
        }

        var outcome = await interviews.Attach(context.GetMemberId(), teamId, candidate, session);
        return outcome.RedirectOrNotFound(GetReportUrl(teamId, assessment, candidate));
    }

    private static async Task<IResult> Annotate(
        Guid teamId,
        Guid assessment,
        Guid candidate,
        Guid session,
        [FromForm] string? notes,
        CandidateMocks interviews,
        HttpContext context)
    {
        var outcome = await interviews.Annotate(
            context.GetMemberId(), teamId, candidate, session, FormText.NormalizeLines(notes));
        return outcome.RedirectOrNotFound(GetReportUrl(teamId, assessment, candidate), notes);
    }

    /// <summary>
    /// Records how the candidate did when asked about one of their answers. An empty grade clears it.
    /// </summary>
    private static async Task<IResult> GradeOpener(
        Guid session, [FromForm] string? place, [FromForm] string? mark, Openers openers, HttpContext context)
    {
        var user = context.GetMemberId();
        if (FormText.ParseInt(place) is not { } number || await openers.FindInterview(user, session) is not { } room)
        {
            return TypedResults.NotFound();
        }

        var grade = FormText.ParseEnum<OpenerGrade>(mark);
        var outcome = await openers.SaveGrade(user, room.TeamId, room.Candidate, session, number, grade);
        return outcome.RedirectOrNotFound(RoomEndpoints.GetUrl(session));
    }

    private static string GetReportUrl(Guid teamId, Guid assessment, Guid candidate) =>
        $"/teams/{teamId}/assessments/{assessment}/candidates/{candidate}/report#interviews";
}
