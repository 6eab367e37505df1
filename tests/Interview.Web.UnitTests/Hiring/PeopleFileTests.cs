using System.Text;
using ClosedXML.Excel;
using Interview.Web.Hiring.Inviting;
using Interview.Web.Library.Questions.Own;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Interview.Web.UnitTests.Hiring;

public sealed class PeopleFileTests
{
    [Fact]
    public async Task A_workbook_gives_the_rows_that_it_shows()
    {
        using var book = new XLWorkbook();
        book.AddWorksheet("Read me").Cell(1, 1).Value = "The list is on the next sheet.";
        var sheet = book.AddWorksheet("Berlin");
        sheet.Cell(2, 2).InsertData(new object[][]
        {
            ["Name", "Phone", "Email", "Extra time"],
            ["Ines \"Nes\"\nDuarte", "", "ines@example.org", 0.25],
            ["Declined", "", "no@example.org", ""],
        });
        sheet.Cell(3, 5).Style.NumberFormat.Format = "0%";
        sheet.Row(4).Hide();
        book.AddWorksheet("Old").Hide().Cell(1, 1).Value = "old@example.org";
        book.AddWorksheet("Paris").Cell(1, 1).Value = "leo@example.org";
        using var saved = new MemoryStream();
        book.SaveAs(saved);

        var file = await Read(saved.ToArray());

        var person = Assert.Single(Parse(file).Rows).Person!;
        Assert.Equal(("Ines \"Nes\" Duarte", "ines@example.org", 15), (person.Name, person.Email, person.ExtraMinutes));
        Assert.Equal("We skipped 1 hidden row.", file.Note);
        Assert.Equal(["Berlin", "Paris"], file.Sheets.Select(read => read.Name));
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public async Task A_name_keeps_its_accents_however_the_file_was_saved(string name)
    {
        var encoding = Encoding.GetEncoding(name);

        var file = await Read([.. encoding.GetPreamble(), .. encoding.GetBytes("Name;Email\r\nÉva;eva@example.org")]);

        Assert.Equal("Éva", Assert.Single(Parse(file).People).Name);
    }

    [Fact]
    public async Task A_file_in_a_code_page_is_refused_at_its_line()
    {
        var file = await Read(Encoding.Latin1.GetBytes("Name;Email\r\nÉva;eva@example.org"));

        Assert.Empty(file.Sheets);
        Assert.StartsWith("Line 2: This file isn't UTF-8 text. Save it", file.Note, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PK\u0003\u0004 cut off")]
    [InlineData("")]
    [InlineData("Name\nAnn")]
    public async Task A_file_without_people_says_so(string content)
    {
        var file = await Read(Encoding.ASCII.GetBytes(content));

        Assert.Empty(file.Sheets);
        Assert.StartsWith("This file", file.Note, StringComparison.Ordinal);
    }

    private static InviteeList Parse(InviteeFile file) =>
        InviteeList.Parse(new InviteForm { People = file.Sheets[0].Text }, limitMinutes: 60);

    private static async Task<InviteeFile> Read(byte[] bytes)
    {
        using var stream = new MemoryStream(bytes);
        var scanner = new VirusScanner(server: null, TimeProvider.System, NullLogger<VirusScanner>.Instance);
        return await InviteeFile.Read(
            new FormFile(stream, 0, bytes.Length, "file", "people"), scanner, TestContext.Current.CancellationToken);
    }
}
