using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using CsvHelper;
using Interview.Data.Accounts;
using Interview.Data.Hiring.Records;
using Interview.Questions;
using Interview.Web.Hiring.Records;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Scores;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Http.Features;

namespace Interview.Web.Site.PersonalData;

/// <summary>Streams learners all the data stored about them.</summary>
internal static class DataExportEndpoints
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Converters = { new JsonStringEnumConverter() },
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { AddInt64Strings } },
    };

    // Spreadsheets execute text that starts like a formula. Plus and minus signs are handled below, because numbers
    // start with them too.
    private static readonly CsvWriterOptions Csv = new()
    {
        Injection = CsvInjection.Escape,
        InjectionCharacters = "=@\t\r",
    };

    public static void MapDataExport(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/account/data.json", (HttpContext context) => ExportJson(context, context.User.GetVisitorId()));
        routes.MapGet("/account/data.zip", (HttpContext context) => ExportZip(context, context.User.GetVisitorId()));
    }

    /// <summary>A learner's data as a file to download.</summary>
    public static IResult ExportJson(HttpContext context, Guid? learner) => Send(
        context, learner, "application/json", "interview.json", (id, stream) =>
            WriteJson(context.RequestServices, id, stream, context.RequestAborted));

    /// <summary>Writes a learner's data.</summary>
    public static Task WriteJson(
        IServiceProvider services, Guid learner, Stream stream, CancellationToken cancel = default) =>
        JsonSerializer.SerializeAsync(stream, GetTables(services, learner, cancel), Json, cancel);

    private static IResult ExportZip(HttpContext context, Guid? learner) => Send(
        context, learner, "application/zip", "interview.zip", (id, stream) =>
            WriteZip(GetTables(context.RequestServices, id, context.RequestAborted), stream));

    private static IResult Send(
        HttpContext context, Guid? learner, string contentType, string fileName, Func<Guid, Stream, Task> write)
    {
        context.Response.Headers.CacheControl = "no-store";

        // A ZIP archive writes the end of each of its files synchronously.
        context.Features.Get<IHttpBodyControlFeature>()!.AllowSynchronousIO = true;
        return learner is { } id
            ? TypedResults.Stream(stream => write(id, stream), contentType, fileName)
            : TypedResults.NotFound();
    }

    /// <summary>Assessment answers belong to their teams and are stored outside the learner's own tables.</summary>
    private static Dictionary<string, IAsyncEnumerable<object>> GetTables(
        IServiceProvider services, Guid learner, CancellationToken cancel)
    {
        var data = services.GetRequiredService<LearnerData>();
        return new(data.Export(learner), StringComparer.Ordinal)
        {
            ["assessments"] = ReadAssessments(),
            ["scores"] = ReadScores(),
        };

        async IAsyncEnumerable<object> ReadScores()
        {
            var day = (await services.GetRequiredService<DayReader>().Load(learner, cancel))!;
            var scores = await services.GetRequiredService<ScoreReader>().Load(day, cancel);
            var text = new ScoreText(services.GetRequiredService<QuestionBank>(), day);
            foreach (var row in scores.Rows)
            {
                yield return ExportedScore.Of(row, text);
            }
        }

        async IAsyncEnumerable<object> ReadAssessments()
        {
            var files = services.GetRequiredService<CandidateFiles>();
            foreach (var line in (await files.ListOwn(learner, cancel)).SelectMany(CandidateFileText.ListEntries))
            {
                yield return line;
            }
        }
    }

    /// <summary>Writes a zip archive with one CSV file per table.</summary>
    private static async Task WriteZip(Dictionary<string, IAsyncEnumerable<object>> tables, Stream stream)
    {
        await using var zip = await ZipArchive.CreateAsync(
            stream, ZipArchiveMode.Create, leaveOpen: true, entryNameEncoding: Encoding.UTF8);
        foreach (var (title, rows) in tables)
        {
            await using var file = await zip.CreateEntry($"{title}.csv").OpenAsync();
            await using var csv = CsvWriter.Create(file, Csv, leaveOpen: true);
            await csv.WriteRecordsAsync(rows.Select(row => ToCells(row)));
        }
    }

    private static RouteValueDictionary ToCells(object row)
    {
        var cells = new RouteValueDictionary(row);
        foreach (var (name, value) in cells.ToArray())
        {
            if (value is string text && IsFormula(text))
            {
                cells[name] = $"'{text}";
            }
        }

        return cells;
    }

    private static bool IsFormula(string text) =>
        text is ['+' or '-', ..] && !decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _);

    /// <summary>JavaScript rounds 64-bit integers, so each is also written as a string.</summary>
    private static void AddInt64Strings(JsonTypeInfo type)
    {
        foreach (var number in type.Properties.Where(property => property.PropertyType == typeof(long)).ToArray())
        {
            var text = type.CreateJsonPropertyInfo(typeof(string), $"{number.Name}Text");
            text.Get = row => Convert.ToString(number.Get!(row), CultureInfo.InvariantCulture);
            type.Properties.Insert(type.Properties.IndexOf(number) + 1, text);
        }
    }
}
