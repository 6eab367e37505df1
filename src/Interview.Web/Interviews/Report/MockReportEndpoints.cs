using Interview.Data.Mocks;
using Interview.Mocks.Reports;
using Interview.Mocks.Runs;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Web.Interviews.Room;
using Interview.Web.Interviews.Verdicts;
using Interview.Web.Shared.Content;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Interviews.Report;

/// <summary>A report's form endpoints and services.</summary>
internal static class MockReportEndpoints
{
    public static IServiceCollection AddMockReports(this IServiceCollection services) =>
        services.AddPerBank<MockReportBuilder>().AddPerBank<MockAnalysisCache>()
            .AddPerBank<RunWidgetFactory>();

    public static void MapMockReports(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/mock/sessions/{id:guid}/mark", GradePoint);
        routes.MapReviews();
        routes.MapPost("/mock/sessions/{id:guid}/share", Share);
        routes.MapPost("/mock/sessions/{id:guid}/delete", Delete);
    }

    /// <summary>The URL of an interview's report.</summary>
    public static string GetUrl(Guid id) => $"{RoomEndpoints.GetUrl(id)}/report";

    private static async Task<IResult> GradePoint(
        Guid id,
        [FromForm(Name = "point")] string? place,
        [FromForm(Name = "mark")] string? grade,
        QuestionBank bank,
        MockSessions sessions,
        HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var session = await sessions.Find(user, id, context.RequestAborted);
        if (session is null || bank.FindMock(session) is not { } mock)
        {
            return TypedResults.NotFound();
        }

        var point = MockPlace.Read(place ?? "");
        if (point is null || mock.FindPoint(point) is null || !MockGrades.IsValidGrade(grade ?? ""))
        {
            return TypedResults.NotFound();
        }

        var givenGrade = new PointGraded(session.Role, point, MockGrades.ParseGrade(grade));
        return await sessions.Add(user, id, stored => IsRepeat(stored, givenGrade) ? [] : [givenGrade]) switch
        {
            Refusal refusal => refusal.ToConflict(),
            Done => TypedResults.LocalRedirect($"{GetUrl(id)}#{StageIds.GetSlug(mock.Stages[point.Stage])}"),
        };
    }

    /// <summary>The browser sends a grade again if it got no response.</summary>
    private static bool IsRepeat(MockSession session, PointGraded grade) => session.Events is [.., PointGraded last]
        && (last.By, last.Place, last.IsMet, last.Evidence) == (grade.By, grade.Place, grade.IsMet, grade.Evidence);

    private static async Task<IResult> Share(
        Guid id, [FromForm] string? shared, MockSessions sessions, MockShareLinks links, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var session = await sessions.Find(user, id, context.RequestAborted);
        if (session is not { Role: MockRole.Candidate, ShowsReport: true })
        {
            return TypedResults.NotFound();
        }

        if (shared == "on")
        {
            await links.Share(user, id);
        }
        else
        {
            await links.Revoke(user, id);
        }

        return TypedResults.LocalRedirect($"{GetUrl(id)}#{ShareMockReportForm.Anchor}");
    }

    private static async Task<IResult> Delete(
        Guid id, MockSessions sessions, HttpContext context)
    {
        if (context.User.GetVisitorId() is not { } user)
        {
            return TypedResults.NotFound();
        }

        var deleted = await sessions.Delete(user, id);
        return deleted is Done ? TypedResults.LocalRedirect("/mock") : TypedResults.NotFound();
    }
}
