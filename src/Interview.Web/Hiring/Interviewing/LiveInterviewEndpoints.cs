using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Web.Hiring.Reports;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>The endpoints that change live interviews, and download their kits and scorecards.</summary>
internal static class LiveInterviewEndpoints
{
    public static void MapInterviews(this IEndpointRouteBuilder team)
    {
        team.MapPost("/interviews/{interview:guid}/panel", SetPanel);
        team.MapPost("/interviews/{interview:guid}/link", ReplaceLink);
        team.MapPost("/interviews/{interview:guid}/cancel", Cancel);
        team.MapGet("/scorecards.{format}", ExportTeam);
        team.MapGet("/sets/{set:guid}/kit.html", DownloadKit);
        team.MapGet("/sets/{set:guid}/scorecards.{format}", ExportSet);
    }

    private static async Task<IResult> SetPanel(
        Guid teamId,
        Guid interview,
        [FromForm] Guid[]? panel,
        LiveInterviewControls controls,
        HttpContext context)
    {
        var result = await controls.SetPanel(context.GetMemberId(), teamId, interview, [.. panel ?? []]);
        return result.RedirectOrNotFound(LiveInterviewText.GetUrl(teamId, interview));
    }

    private static async Task<IResult> ReplaceLink(
        Guid teamId, Guid interview, LiveInterviewControls controls, HttpContext context)
    {
        var result = await controls.ReplaceLink(context.GetMemberId(), teamId, interview);
        return result.RedirectOrNotFound(LiveInterviewText.GetUrl(teamId, interview));
    }

    private static async Task<IResult> Cancel(
        Guid teamId, Guid interview, [FromForm] string? sure, LiveInterviewControls controls, HttpContext context)
    {
        if (sure != "on")
        {
            return TypedResults.NotFound();
        }

        var result = await controls.Cancel(context.GetMemberId(), teamId, interview);
        return result.RedirectOrNotFound(LiveInterviewText.GetUrl(teamId, interview));
    }

    private static async Task<IResult> DownloadKit(
        Guid teamId, Guid set, string? answers, LiveInterviewKits kits, AuditLog log, HttpContext context)
    {
        var result = await kits.GetForSet(context.GetMemberId(), teamId, set, context.RequestAborted);
        if (result is not LiveInterviewKit kit)
        {
            return result.Refusal!.ToNotFound();
        }

        await log.RecordDownload(context.GetMemberId(), teamId, set, Download.Set);
        context.Response.Headers.CacheControl = "no-store";
        var hasAnswers = answers != "no";
        var fileName = hasAnswers ? "interview-kit-with-answers.html" : "interview-kit.html";
        context.Response.Headers.ContentDisposition = $"attachment; filename={fileName}";
        return new RazorComponentResult<KitFile>(new { Kit = kit, HasAnswers = hasAnswers });
    }

    private static Task<IResult> ExportTeam(
        Guid teamId, string format, Scorecards scorecards, AuditLog log, HttpContext context) =>
        Export(teamId, set: null, format, scorecards, log, context);

    private static Task<IResult> ExportSet(
        Guid teamId, Guid set, string format, Scorecards scorecards, AuditLog log, HttpContext context) =>
        Export(teamId, set, format, scorecards, log, context);

    private static async Task<IResult> Export(
        Guid teamId, Guid? set, string format, Scorecards scorecards, AuditLog log, HttpContext context)
    {
        var user = context.GetMemberId();
        var tables = ScorecardTables.Build(await scorecards.List(user, teamId, new(Set: set)) ?? []);
        context.Response.Headers.CacheControl = "no-store";
        if (ResultExportEndpoints.Serialize(tables, format, tables[0]) is not { } file)
        {
            return TypedResults.NotFound();
        }

        var result = await log.RecordDownload(user, teamId, set ?? teamId, Download.Results);
        return result is Done
            ? TypedResults.File(file.Bytes, file.Type, $"scorecards.{format}")
            : TypedResults.NotFound();
    }
}
