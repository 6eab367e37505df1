using ClosedXML.Excel;
using Interview.Web.Hiring.Reports;

namespace Interview.Web.UnitTests.Hiring.Reports;

public sealed class ExportTableWriterTests
{
    [Fact]
    public void Text_that_an_Excel_cell_cannot_hold_continues_in_an_added_column()
    {
        var notes = "a" + string.Concat(Enumerable.Repeat("🙂", 24_999));
        var table = ExportTable.Of(
            "answers", "Answers", [notes], ("notes", "Notes", text => text), ("points", "Points", _ => 1));

        using var book = new XLWorkbook(new MemoryStream(ExportTableWriter.ToWorkbook([table])));

        var sheet = book.Worksheet(1);
        Assert.Equal(["Notes", "Points", "Notes (continued)"], sheet.Row(1).Cells().Select(cell => cell.GetText()));
        Assert.Equal(notes, sheet.Cell(2, 1).GetText() + sheet.Cell(2, 3).GetText());
    }
}
