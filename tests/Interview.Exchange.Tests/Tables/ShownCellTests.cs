using Interview.Exchange.Unused;

namespace Interview.Exchange.Tests.Tables;

public sealed class ShownCellTests
{
    private static readonly object[] Choice = ["Question", "Option A", "Option B", "Option C", "Answer"];

    [Theory]
    [InlineData(2.5, "0", "3", "2.5")]
    [InlineData(0.625, "0%", "63%", "0.625")]
    [InlineData(315.6 / 86400, "h:mm:ss", "0:05:16", "0:05:15.600")]
    [InlineData(26.0 / 24, "[h]:mm:ss", "26:00:00", null)]
    [InlineData(86400, "#,##0", "86,400", null)]
    [InlineData(0.999, "0.0%", "99.9%", null)]
    [InlineData(1.625, "# ?/?", "1 5/8", null)]
    public void A_key_is_read_as_shown_and_named_if_that_hides_part_of_it(
        double value, string format, string shown, string? stored)
    {
        var import = Read(new(["Question", "Answer"], ["How much?", new Styled(value, format)]));

        Assert.Contains($"## Model answer\n\n{shown}\n", import.Files[0].Text, StringComparison.Ordinal);
        string[] notes = [$"The answer in cell B2 shows {shown}, but holds {stored}. It was read as shown."];
        Assert.Equal(stored is null ? [] : notes, import.Notes.Select(note => note.What));
    }

    [Theory]
    [InlineData(31)]
    [InlineData(58)]
    public void An_East_Asian_date_is_a_date(int format) => Assert.Contains(
        "2024-01-02",
        Read(new(["Question", "Answer"], ["When?", new Styled(45293, BuiltInFormat: format)])).Files[0].Text,
        StringComparison.Ordinal);

    [Theory]
    [InlineData(86400, "#,##0", "86,400")]
    [InlineData(0.999, "0.0%", "99.9%")]
    [InlineData(7.5, "0.00\" ms\"", "7.50 ms")]
    public void A_numeric_key_finds_its_option_by_value(double value, string format, string shown)
    {
        var import = Read(new(Choice, ["Which?", "None", new Styled(value, format), "All", value]));

        Assert.Contains($"- [x] {shown}\n", import.Files[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Struck_text_is_left_out_and_its_cell_is_named()
    {
        var import = Read(new(
            Choice,
            ["Which level does ~~not~~ prevent it?", "One", "Two", new Styled("Old", IsStruck: true), "~~A~~ B"]));

        Assert.Contains(
            "Which level does prevent it?\n\n- [ ] One\n- [x] Two\n\n", import.Files[0].Text, StringComparison.Ordinal);
        Assert.Equal(["Cell A2: not", "Cell D2: Old", "Cell E2: A"], List(import, UnusedReason.Struck));
    }

    [Fact]
    public void A_hidden_option_is_left_out_and_the_letters_after_it_keep_their_meaning()
    {
        var import = Read(new(
            ["Question", "A", "B", "C", "D", "Answer"], ["Which?", "One", "Old", "Three", "Four", "C"])
        {
            HiddenColumn = 3,
        });

        Assert.Contains("- [ ] One\n- [x] Three\n- [ ] Four\n", import.Files[0].Text, StringComparison.Ordinal);
        Assert.Equal(["Cell C1: B", "Cell C2: Old"], List(import, UnusedReason.HiddenColumn));
    }

    [Fact]
    public void A_hidden_key_is_named_as_the_cause()
    {
        var import = Read(new(Choice, ["Which?", "One", "Two", "Three", "B"]) { HiddenColumn = 5 });

        Assert.NotNull(import.Problem);
        Assert.Contains(
            "Cell E1, \"Answer\", is in a hidden column. To import that column, unhide it.", import.Layout!.Warnings);
    }

    [Fact]
    public void A_merged_cell_applies_to_each_of_its_rows()
    {
        var import = Read(new(["Topic", "Question"], ["Locks", "One?"], ["", "Two?"], ["Old", "Three?"], ["", "Four?"])
        {
            Merged = "A2:A4",
        });

        Assert.Equal(
            [true, true, true, false],
            import.Files.Select(file => file.Text.Contains("team-topic: Locks", StringComparison.Ordinal)));
        Assert.Equal(["Cell A4: Old"], List(import, UnusedReason.Covered));
    }

    [Fact]
    public void A_question_merged_over_two_rows_is_pointed_out()
    {
        var import = Read(new(["Question", "Answer"], ["Why?", "One"], ["", "Two"]) { Merged = "A2:A3" });

        Assert.Equal(new Note(3, "\"Why?\" is also in the row above, so it became two questions."), import.Notes[0]);
    }

    [Fact]
    public void A_struck_row_is_listed_whole()
    {
        var import = Read(new(
            ["Topic", "Question", "Answer"], ["Locks", "Why?", "Races"], ["~~Old~~", "~~How?~~", "~~So~~"]));

        var source = Assert.Single(import.Unused).Source;
        Assert.Equal("Row 3", source.Location);
        Assert.Matches(@"(?s)Old.*How\?.*So", source.Text);
    }

    [Theory]
    [InlineData("the wiki", "Cell B2: https://wiki.example/runbook")]
    [InlineData("https://wiki.example/runbook", null)]
    public void A_link_is_listed_unless_its_cell_shows_it(string shown, string? unused)
    {
        var import = Read(new(["Question", "Answer"], ["Where?", shown])
        {
            Link = ("B2", "https://wiki.example/runbook"),
        });

        Assert.Equal(unused, List(import, UnusedReason.Link).SingleOrDefault());
    }

    private static IEnumerable<string> List(Import import, UnusedReason reason) =>
        import.Unused.Where(text => text.Reason == reason).Select(text => $"{text.Location}: {text.Source.Text}");

    private static Import Read(TestWorkbook workbook) =>
        new ImportReader("locks", new ImportDefaults()).Read(new MemoryStream(workbook.ToBytes()), "quiz.xlsx");
}
