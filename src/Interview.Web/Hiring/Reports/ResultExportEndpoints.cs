using System.Collections.Immutable;
using Interview.Data.Hiring.Members;

namespace Interview.Web.Hiring.Reports;

/// <summary>Serves an assessment's results to its team as files.</summary>
internal static class ResultExportEndpoints
{
    public static void MapExports(this IEndpointRouteBuilder assessment) =>
        assessment.MapGet("/export.{format}", Export);

    /// <summary>A CSV file holds only one table: the candidates, unless the URL specifies another.</summary>
    private static async Task<IResult> Export(
        Guid teamId,
        Guid assessment,
        string format,
        string? table,
        ExportTables exports,
        AuditLog log,
        HttpContext context)
    {
        context.Response.Headers.CacheControl = "no-store";
        var tables = await exports.Load(context.GetMemberId(), teamId, assessment, context.RequestAborted);
        if (tables is null)
        {
            return TypedResults.NotFound();
        }

        var csvTable = tables.Value.FirstOrDefault(exportTable => table is null || exportTable.Name == table);
        if (csvTable is null || Serialize(tables.Value, format, csvTable) is not { } file)
        {
            return TypedResults.NotFound();
        }

        var result = await log.RecordDownload(context.GetMemberId(), teamId, assessment, Download.Results);
        return result is Done
            ? TypedResults.File(file.Bytes, file.Type, $"{table ?? "results"}.{format}")
            : TypedResults.NotFound();
    }

    /// <summary>The file and its media type, or null for an unknown format.</summary>
    public static (byte[] Bytes, string Type)? Serialize(
        ImmutableArray<ExportTable> tables, string format, ExportTable csvTable)
    {
        const string Workbook = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
        return format switch
        {
            "csv" => (ExportTableWriter.ToCsv(csvTable), "text/csv; charset=utf-8"),
            "xlsx" => (ExportTableWriter.ToWorkbook(tables), Workbook),
            "json" => (ExportTableWriter.ToJson(tables), "application/json"),
            _ => null,
        };
    }
}
