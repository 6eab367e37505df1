using System.IO.Compression;
using System.Text;
using Interview.Exchange.Tables;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Tests.Tables;

/// <summary>LibreOffice Calc 7.4 saved the workbook, and the CSV file of what its first sheet shows.</summary>
public sealed class WorkbookTests
{
    private static byte[] Workbook => Load("libreoffice.xlsx");

    [Fact]
    public void Numbers_read_as_LibreOffice_shows_them() =>
        Assert.Equal(ListRows(Read(Load("libreoffice.csv"))[0]), ListRows(Read(Workbook)[0]));

    [Fact]
    public void Superscripts_stay_and_hidden_rows_and_sheets_stay_out()
    {
        var sheets = Read(Workbook);

        Assert.Equal(["Numbers", "Text"], sheets.Where(sheet => !sheet.IsHidden).Select(sheet => sheet.Name));
        Assert.Equal(["1:2³² keys|log₂ n", "3:One\nTwo||Ada"], ListRows(sheets[1]));
        Assert.Equal([UnusedReason.HiddenRow, UnusedReason.Link], sheets[1].Omitted.Select(text => text.Reason));
    }

    [Theory]
    [InlineData("hidden=\"true\"", "hidden=\"1\"")]
    [InlineData("zeroHeight=\"false\"", "zeroHeight=\"true\"")]
    [InlineData("mailto:ada@example.com", "mailto:ada@ex ample,com@")]
    [InlineData("schemas.openxmlformats.org/spreadsheetml/2006/main", "purl.oclc.org/ooxml/spreadsheetml/main")]
    public void Other_programs_spellings_read_the_same(string text, string replacement) =>
        Assert.Equal(ListRows(Read(Workbook)[1]), ListRows(Read(Replace(text, replacement))[1]));

    [Fact]
    public void Deep_nesting_is_refused()
    {
        var nested = new StringBuilder().Insert(0, "</c>", 50_000).Insert(0, "<c>", 50_000);

        Assert.Throws<UnreadableException>(() => Read(Replace("</row>", $"{nested}</row>")));
    }

    private static byte[] Replace(string text, string replacement)
    {
        using var zip = new ZipArchive(new MemoryStream(Workbook));
        var parts = zip.Entries.Select(entry =>
        {
            using var reader = new StreamReader(entry.Open());
            return (entry.FullName, Xml: reader.ReadToEnd());
        }).ToList();
        Assert.Contains(parts, part => part.Xml.Contains(text, StringComparison.Ordinal));
        return Reading.Zip(parts.Select(part =>
            (part.FullName, Encoding.UTF8.GetBytes(part.Xml.Replace(text, replacement, StringComparison.Ordinal)))));
    }

    private static byte[] Load(string name) =>
        File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "Tables", name));

    private static IReadOnlyList<Table> Read(byte[] bytes) => TableReader.Read(bytes);

    private static List<string> ListRows(Table table) =>
        [.. table.Rows.Select(row => $"{row.Number}:{string.Join('|', row.Cells)}")];
}
