using System.Net;
using System.Text.Json;
using ClosedXML.Excel;
using CsvHelper;
using Interview.Data.Hiring;
using Interview.Questions.Kinds.Open;
using Interview.Web.Tests.Hosting;

namespace Interview.Web.Tests.Hiring.Reports;

/// <summary>Reads back exports that include a candidate named <c>=1+1</c>.</summary>
[Collection(nameof(SharedSmallApps))]
public sealed class ExportTests(TeamApp app)
{
    private const string Name = "=1+1";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task In_a_table_of_text_the_name_is_marked_and_numbers_are_plain()
    {
        var file = await File("csv");

        Assert.True(file is [0xEF, 0xBB, 0xBF, ..]);
        using var reader = new StreamReader(new MemoryStream(file));
        using var table = CsvReader.FromText(await reader.ReadToEndAsync(Cancel), new CsvReaderOptions());
        Assert.True(table.Read());
        Assert.Equal(("'" + Name, "1"), (table.GetString("Name"), table.GetString("Points")));
        Assert.False(table.Read());
    }

    [Fact]
    public async Task In_a_workbook_the_name_is_a_text_and_the_points_are_a_number()
    {
        using var book = new XLWorkbook(new MemoryStream(await File("xlsx")));

        Assert.Equal(
            ["Candidates", "Questions", "Options", "Interviews", "Scorecards", "Answers"],
            book.Worksheets.Select(sheet => sheet.Name));
        var row = book.Worksheet("Candidates").Row(2);
        Assert.False(row.Cell(2).HasFormula);
        Assert.Equal(Name, row.Cell(2).Value.GetText());
        Assert.True(row.Cell(2).Style.IncludeQuotePrefix);
        Assert.Equal(1, row.Cell(3).Value.GetNumber());
    }

    [Fact]
    public async Task In_json_the_name_is_what_it_is()
    {
        using var json = JsonDocument.Parse(await File("json"));

        var candidate = Assert.Single(json.RootElement.GetProperty("candidates").EnumerateArray());
        Assert.Equal(Name, candidate.GetProperty("name").GetString());
        Assert.Equal(1, candidate.GetProperty("points").GetDouble());
        Assert.Equal(3, json.RootElement.GetProperty("options").GetArrayLength());
    }

    [Fact]
    public async Task The_email_address_follows_the_earlier_columns_and_is_hidden_from_blind_reviewers()
    {
        var team = await HiringTeam.Create(app);
        var reviewer = await team.Gets(TeamRole.Reviewer);
        var assessment = await team.Assesses(TeamApp.Written);
        var key = await team.Invites(assessment, Name, "ines@example.org");
        await team.Answers(key, OpenQuestion.Submission("", "By votes."));
        var export = new Uri($"{assessment}/export.csv", UriKind.Relative);

        var lines = (await team.Browser.GetStringAsync(export, Cancel)).Trim().Split('\n');

        Assert.Equal(["Email", "ines@example.org"], lines.Select(line => line.Split(',')[13]));
        Assert.DoesNotContain("ines@", await reviewer.GetStringAsync(export, Cancel), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("csv")]
    [InlineData("xlsx")]
    [InlineData("json")]
    public async Task The_address_cannot_choose_the_name_of_a_download(string format)
    {
        var team = await HiringTeam.Create(app);
        var export = $"{await team.Assesses("replication/overlap")}/export.{format}";

        using var known = await team.Browser.GetAsync(new Uri($"{export}?table=options", UriKind.Relative), Cancel);
        using var unknown = await team.Browser.GetAsync(new Uri($"{export}?table=../../x", UriKind.Relative), Cancel);

        Assert.Equal($"options.{format}", known.Content.Headers.ContentDisposition!.FileName);
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
    }

    private async Task<byte[]> File(string format)
    {
        var team = await HiringTeam.Create(app);
        var assessment = await team.Assesses("replication/overlap");
        await team.AddAttempt(assessment, Name, "0");
        return await team.Browser.GetByteArrayAsync(
            new Uri($"{assessment}/export.{format}", UriKind.Relative), Cancel);
    }
}
