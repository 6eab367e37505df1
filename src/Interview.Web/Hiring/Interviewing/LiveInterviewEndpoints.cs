using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Members;
using Interview.Web.Hiring.Reports;
using Interview.Web.Shared.Errors;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Hiring.Interviewing;

/// <summary>The endpoints that download the kits and scorecards of live interviews.</summary>
internal static class LiveInterviewEndpoints
{
    public static void MapInterviews(this IEndpointRouteBuilder team)
    {
        team.MapGet("/scorecards.{format}", ExportTeam);
        team.MapGet("/sets/{set:guid}/kit.html", DownloadKit);
        team.MapGet("/sets/{set:guid}/scorecards.{format}", ExportSet);
    }

    private static async Task<IResult> DownloadKit(
        Guid teamId, Guid set, string? answers, LiveInterviewKits kits, AuditLog log, HttpContext context)
    {
        var result = await kits.GetForSet(context.GetMemberId(), teamId, set, context.RequestAborted);
        if (result is not LiveInterviewKit kit)
        {
            // Someone who may not know that the set exists gets no reason.
            return result is Refusal.NotFound ? TypedResults.NotFound() : new RefusalResult(result.Refusal!.Message);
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
