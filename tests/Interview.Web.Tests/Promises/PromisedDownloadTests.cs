using System.IO.Compression;
using System.Text.Json;
using Interview.Architecture.Tests;
using Interview.Data.Accounts;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Web.Hiring.Interviewing;
using Interview.Web.Hiring.Records;
using Interview.Web.Hiring.Reports;
using Interview.Web.Site.PersonalData;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Promises;

/// <summary>Scripts read these downloads, so renaming a C# member must not change a field or a value.</summary>
public sealed class PromisedDownloadTests(ReleasedDataApp app) : IClassFixture<ReleasedDataApp>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory, InlineData("Practice"), InlineData("Adaptive"), InlineData("Exam")]
    public async Task A_run_is_downloaded_with_the_released_name_of_its_mode(string mode)
    {
        var browser = app.CreateClient();
        var run = (await browser.StartQuiz()).Split('/')[^1];
        await app.Query("UPDATE sessions SET mode = $mode WHERE id = upper($run)", ("$mode", mode), ("$run", run));

        var json = JsonElement.Parse(
            await browser.GetStringAsync(new Uri("/account/data.json", UriKind.Relative), Cancel));
        await using var zip = new ZipArchive(
            await browser.GetStreamAsync(new Uri("/account/data.zip", UriKind.Relative), Cancel));
        using var csv = new StreamReader(await zip.GetEntry("runs.csv")!.OpenAsync(Cancel));

        Assert.Equal(mode, json.GetProperty("runs")[0].GetProperty("mode").GetString());
        Assert.Contains($",{mode},", await csv.ReadToEndAsync(Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_learners_download_keeps_its_released_fields_and_values()
    {
        // An empty table shows no fields, so this fills the five that the released database leaves empty.
        await app.Query("""
            UPDATE match_seats SET feedback = '{}';
            UPDATE emails SET account_id = (SELECT min(id) FROM accounts);
            UPDATE mock_sessions SET candidate_id = interviewer_id WHERE candidate_id IS NULL;
            INSERT OR IGNORE INTO mock_papers (session_id, paper, number, text)
                SELECT id, 'Private', 1, 'A note' FROM mock_sessions;
            INSERT INTO short_interviews (id, user_id, topic, number, answers, version, changed_at)
                SELECT id, id, 'replication/quorum', 0, '[]', 1, created_at FROM users LIMIT 1;
            """);
        var entries = new List<string>();
        foreach (var learner in await ListIds("users"))
        {
            using var json = new MemoryStream();
            await DataExportEndpoints.WriteJson(app.Services, learner, json, Cancel);
            entries.AddRange(JsonFieldPaths.List("data.json ", JsonElement.Parse(json.ToArray())));
            foreach (var (table, rows) in app.Services.GetRequiredService<LearnerData>().Export(learner))
            {
                entries.AddRange(await rows.SelectMany(row => ListColumns(table, row)).ToListAsync(Cancel));
            }
        }

        // The keys of this object are data: the items that a learner checked off.
        entries.RemoveAll(entry => entry.Contains(".ticks.", StringComparison.Ordinal));
        Promised.IsStillOffered("learner-fields.txt", entries);
    }

    [Fact]
    public async Task A_teams_downloads_keep_their_released_columns_and_values()
    {
        var owner = Guid.Parse($"{await app.Query("SELECT user_id FROM members WHERE role = 'Owner'")}");
        var team = (await ListIds("organizations")).Single();
        var assessment = (await ListIds("assessments")).First();
        await using var scope = app.Services.CreateAsyncScope();
        var services = scope.ServiceProvider;
        var results = await ActivatorUtilities.CreateInstance<ExportTables>(services)
            .Load(owner, team, assessment, Cancel);
        var points = await services.GetRequiredService<PointTables>().GetForAssessment(owner, team, assessment, Cancel);
        ExportTable[] tables =
        [
            .. results!.Value,
            RecordExportTables.BuildPointsTable(points! with { Questions = [] }),
            RecordExportTables.BuildAuditTable([]),
            .. ScorecardTables.Build([]),
        ];

        Promised.IsStillOffered("team-fields.txt",
        [
            .. from table in tables
               from column in table.Columns
               select $"{table.Name}.{column.Name} as {table.Title}: {column.Title}",
            .. Enum.GetValues<Decision>().Select(decision => $"decision = {DecisionLabels.GetLabel(decision)}"),
            .. Enum.GetValues<Recommendation>()
                .Select(value => $"recommendation = {LiveInterviewText.GetLabel(value)}"),
            .. Enum.GetValues<ScoreGroup>().Select(group => $"group = {RecordLabels.GetLabel(group)}"),
        ]);
    }

    /// <summary>Lists a row's CSV columns, and every value of its enums, which the JSON shares.</summary>
    private static IEnumerable<string> ListColumns(string table, object row)
    {
        foreach (var property in row.GetType().GetProperties())
        {
            var column = $"data.zip {table}.csv {property.Name}";
            yield return column;

            var type = Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;
            foreach (var value in type.IsEnum ? Enum.GetNames(type) : [])
            {
                yield return $"{column} = {value}";
            }
        }
    }

    private async Task<IEnumerable<Guid>> ListIds(string table) =>
        $"{await app.Query($"SELECT group_concat(id) FROM {table}")}".Split(',').Select(Guid.Parse);
}
