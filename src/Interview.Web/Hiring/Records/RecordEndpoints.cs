using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Records;
using Interview.Web.Hiring.Reports;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Hiring.Records;

/// <summary>Serves a team's records, and a candidate's own file.</summary>
internal static class RecordEndpoints
{
    public static void MapRecords(this IEndpointRouteBuilder routes)
    {
        var team = routes.MapGroup("/teams/{teamId:guid}").RequireAuthorization();
        team.MapGet("/log.{format}", DownloadLog);
        team.MapGet("/assessments/{assessment:guid}/table.{format}", DownloadTable);
        team.MapGet("/assessments/{assessment:guid}/candidates/{candidate:guid}/report/file.html", DownloadFile);
        routes.MapGet("/assess/{key}/file.html", DownloadOwnFile);
    }

    private static async Task<IResult> DownloadLog(
        Guid teamId, string format, Guid? assessment, AuditLog log, HttpContext context)
    {
        if (IsSupportedFormat(format)
            && await log.Export(context.GetMemberId(), teamId, assessment) is { } entries)
        {
            return ToFileResult(RecordExportTables.BuildAuditTable(entries), format, context);
        }

        return TypedResults.NotFound();
    }

    private static async Task<IResult> DownloadTable(
        Guid teamId, Guid assessment, string format, PointTables tables, AuditLog log, HttpContext context)
    {
        var user = context.GetMemberId();
        if (!IsSupportedFormat(format)
            || await tables.GetForAssessment(user, teamId, assessment, context.RequestAborted) is not { } table)
        {
            return TypedResults.NotFound();
        }

        var result = await log.RecordDownload(user, teamId, assessment, Download.Table);
        return result is Done
            ? ToFileResult(RecordExportTables.BuildPointsTable(table), format, context)
            : TypedResults.NotFound();
    }

    private static async Task<IResult> DownloadFile(
        Guid teamId, Guid candidate, string? copy, CandidateFiles files, HttpContext context)
    {
        var kind = copy is null ? FileCopy.Team : FileCopy.Candidate;
        var suffix = copy is null ? "" : "-their-copy";
        var file = await files.Export(context.GetMemberId(), teamId, candidate, kind);
        return ToFileResult(file, context, suffix);
    }

    private static async Task<IResult> DownloadOwnFile(string key, CandidateFiles files, HttpContext context)
    {
        CandidateFile? file = null;
        if (context.User.GetVisitorId() is { } browser)
        {
            file = await files.FindOwn(browser, key, context.RequestAborted);
        }

        return ToFileResult(file, context);
    }

    private static bool IsSupportedFormat(string format) => format is "csv" or "xlsx" or "json";

    private static FileContentHttpResult ToFileResult(ExportTable table, string format, HttpContext context)
    {
        var (bytes, type) = ResultExportEndpoints.Serialize([table], format, table)!.Value;
        context.Response.Headers.CacheControl = "no-store";
        return TypedResults.File(bytes, type, $"{table.Name}.{format}");
    }

    private static IResult ToFileResult(CandidateFile? file, HttpContext context, string suffix = "")
    {
        context.Response.Headers.CacheControl = "no-store";
        if (file is null)
        {
            return TypedResults.NotFound();
        }

        return TypedResults.File(
            CandidateFileHtml.Render(file), "text/html; charset=utf-8", $"candidate-{file.Number}{suffix}.html");
    }
}
