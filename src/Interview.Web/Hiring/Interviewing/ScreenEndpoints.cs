using Interview.Data.Drafts;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Mocks;
using Interview.Web.Shared;
using Interview.Web.Shared.Drafts;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>The endpoints that keep the candidate's screen and the interviewers' pages in step.</summary>
internal static class ScreenEndpoints
{
    public static void MapScreenControls(this IEndpointRouteBuilder team)
    {
        team.MapGet("/interviews/{interview:guid}/screen", GetForMember);
        team.MapPost("/interviews/{interview:guid}/screen", Change);
    }

    public static void MapCandidateScreens(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/assess/live/{key}/state", GetForCandidate);
        routes.MapPut("/assess/live/{key}/board", SaveBoard).WithMetadata(DraftEndpoints.SizeLimit);
    }

    private static async Task<IResult> GetForCandidate(string key, CandidateScreens screens, HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        return await screens.Find(key, context.RequestAborted) is { } screen
            ? TypedResults.Ok(ScreenState.Create(screen))
            : TypedResults.NotFound();
    }

    private static async Task<IResult> GetForMember(
        Guid teamId, Guid interview, string? board, CandidateScreens screens, HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        var user = context.GetMemberId();
        if (await screens.FindForMember(user, teamId, interview, context.RequestAborted) is not { } screen)
        {
            return TypedResults.NotFound();
        }

        var isUpToDate = FormText.ParseInt(board) == screen.Board.Number;
        return TypedResults.Ok(ScreenState.Create(screen) with { Drawing = isUpToDate ? null : screen.Board.Text });
    }

    private static async Task<IResult> Change(
        Guid teamId,
        Guid interview,
        [FromForm] string? show,
        CandidateScreens screens,
        LiveInterviewControls controls,
        HttpContext context)
    {
        var user = context.GetMemberId();
        var result = await (show switch
        {
            "end" => controls.End(user, teamId, interview),
            "board" => screens.ShowBoard(user, teamId, interview, isShown: true),
            "no board" => screens.ShowBoard(user, teamId, interview, isShown: false),
            _ => screens.Show(user, teamId, interview, ParseChange(show ?? "")),
        });
        return result is Done ? TypedResults.NoContent() : TypedResults.NotFound();
    }

    /// <summary>Parses a question's index, <c>widget</c>, <c>play</c>, and <c>restart</c>. Each is optional.</summary>
    private static ScreenChange ParseChange(string text)
    {
        var words = text.Split(' ');
        var index = FormText.ParseInt(words[0]);
        var showsWidget = words is [_, "widget", ..];
        var playsRun = words is [_, "widget", "play", ..];
        var restartsClock = words[^1] == "restart";
        return new ScreenChange(index, showsWidget, restartsClock, playsRun);
    }

    private static async Task<IResult> SaveBoard(string key, DraftChange change, CandidateScreens screens)
    {
        var drawing = change.GetValues("text").FirstOrDefault("");
        if (drawing.Length > MockDocuments.MaxLength)
        {
            return DraftChange.TooLarge;
        }

        if (await screens.SaveBoard(key, new Draft(drawing, change.Number)) is not { } current)
        {
            return await screens.Find(key) is null ? DraftChange.Deleted : TypedResults.NotFound();
        }

        return DraftChange.CreateResponse(drawing, current, other => new { Text = new[] { other } });
    }
}
