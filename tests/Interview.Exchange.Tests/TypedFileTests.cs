namespace Interview.Exchange.Tests;

/// <summary>Tests input that follows its format only loosely.</summary>
public sealed class TypedFileTests
{
    [Theory]
    [InlineData("anki", "Lease\tIt ends, at last\nLock\tIt stays, for now\n")]
    [InlineData("anki", "Lease;It ends, at last\nLock;It stays, for now\n")]
    [InlineData("anki", "Front,Back\nLease,\"It ends, at last\"\nLock,\"It stays; for now\"\n")]
    [InlineData("anki", "#separator:Comma,,\n#html:false,,\n#deck column:3,,\nLease,\"It ends, at last\",Clocks\n")]
    [InlineData("anki", "\"#separator:;\";\nLease;It ends, at last\n")]
    [InlineData("anki", "#notetype:Basic (optional reversed card)\nLease\tIt ends, at last\ty\n")]
    [InlineData("csv", "#separator:Semicolon;\nLease;It ends, at last\n")]
    public void Notes_are_split_where_Anki_splits_them(string format, string text)
    {
        var import = Reading.Of(format, text);

        Assert.Empty(import.Notes);
        Assert.Contains(
            "\nLease\n\n## Model answer\n\nIt ends, at last\n\n## Rubric",
            import.Files[0].Text,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Who leads, and why?\nA) One, or none\nB) All, at once\nANSWER: A\n")]
    [InlineData("Who leads? {\n\t=One\n\t~All\n}\n")]
    [InlineData("kind\ttext\nopen\tWhy?\n")]
    [InlineData("prompt,a,b,answer\nWho leads?,One,All,a\n")]
    public void A_text_of_another_format_is_not_taken_for_notes(string text) =>
        Assert.Empty(Reading.Of("anki", text).Files);

    [Theory]
    [InlineData("Spring\n")]
    [InlineData("Spring\t\n\t\n")]
    public void A_title_above_the_notes_is_no_question(string title)
    {
        var import = Reading.Of("anki", $"{title}Lease\tIt ends\nLock\tIt stays\n");

        Assert.Equal(["lease", "lock"], import.Files.Select(file => file.Name));
        Assert.Equal(new Note(1, "\"Spring\" was skipped. It has no answer."), Assert.Single(import.Notes));
    }

    [Fact]
    public void The_tags_of_a_file_belong_to_each_note() => Assert.Contains(
        "tags:\n  - clocks\n  - raft\n",
        Reading.Question("anki", "#tags:clocks\t\t\n#tags column:3\nLease\tIt ends\traft\n"),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("anki", "{0}\tIt\nLock\tIt stays\n")]
    [InlineData("csv", "kind\ttext\nopen\t{0}\nopen\tLock\n")]
    [InlineData("csv", "kind,text\nopen,{0}\nopen,Lock\n")]
    public void A_quotation_mark_within_a_cell_is_a_letter(string format, string table) => Assert.All(
        ["The term \"quorum\"", "\"Quorum\" means what?", "A 5\" disk"],
        cell =>
        {
            var import = Reading.Of(format, table.Replace("{0}", cell, StringComparison.Ordinal));

            Assert.Equal(2, import.Files.Length);
            Assert.Contains($"---\n\n{cell}\n", import.Files[0].Text, StringComparison.Ordinal);
        });

    [Theory]
    [InlineData("x", "")]
    [InlineData("WAHR", "FALSCH")]
    [InlineData("vrai", "faux")]
    [InlineData("ИСТИНА", "ЛОЖЬ")]
    public void Options_are_marked_as_people_and_spreadsheets_do_it(string yes, string no) => Assert.Contains(
        "- [x] a\n- [ ] b\n",
        Reading.Question("csv", $"kind;text;right\nsingle-choice;What?;\n;a;{yes}\n;b;{no}\n"),
        StringComparison.Ordinal);

    [Fact]
    public void A_spreadsheet_translates_the_answers_to_a_claim() => Assert.Contains(
        "answer: false\n",
        Reading.Question("csv", "kind;text;right\ntrue-false;It ends.;\n;WAHR;\n;FALSCH;x\n"),
        StringComparison.Ordinal);

    [Fact]
    public void A_choice_without_a_mark_is_named() => Assert.Contains(
        "None of its options is marked correct.",
        Reading.Of("csv", "kind;text\nsingle-choice;What?\n;a\n;b\n").Problem?.What,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("ANSWER_EXPLANATION: Leases expire.\n\n")]
    [InlineData("Explanation:\nLeases expire.\n\n")]
    [InlineData("\nFeedback: Leases expire.\n")]
    public void What_follows_the_answer_in_Aiken_belongs_to_it(string remarks)
    {
        var import = Reading.Of("aiken", $"What ends?\nA. 1\nB. 2\nANSWER: A\n{remarks}Who?\nA. 1\nB. 2\nANSWER: A\n");

        Assert.Empty(import.Notes);
        Assert.EndsWith("## Why\n\nLeases expire.\n", import.Files[0].Text, StringComparison.Ordinal);
        Assert.Equal("who", import.Files[1].Name);
    }

    [Fact]
    public void Any_other_line_below_the_answer_is_named()
    {
        var import = Reading.Of("aiken", "What?\nA. 1\nB. 2\nANSWER: A\nSee page 3.\n\nWho?\nA. 1\nB. 2\nANSWER: A\n");

        Assert.Equal(5, import.Files[0].Doubts[0].Line);
        Assert.Equal("who", import.Files[1].Name);
    }

    [Theory]
    [InlineData("A, C")]
    [InlineData("a and c")]
    [InlineData("AC")]
    public void Several_letters_in_Aiken_are_several_right_options(string letters)
    {
        var file = Reading.Question("aiken", $"Which are odd?\nA. 1\nB. 2\nC. 3\nANSWER: {letters}\n");

        Assert.Contains("kind: multiple-choice\n", file, StringComparison.Ordinal);
        Assert.Contains("- [x] 1\n- [ ] 2\n- [x] 3\n", file, StringComparison.Ordinal);
    }

    [Fact]
    public void In_GIFT_a_title_begins_a_question_without_an_empty_line() => Assert.Equal(
        ["first", "own"],
        Reading.Of("gift", "::First::One? {T}\n// [id:own]\n::Second::Two? {F}\n").Files.Select(file => file.Name));

    [Fact]
    public void Without_a_title_the_missing_line_is_named() => Assert.Contains(
        "Put an empty line between two questions.",
        Reading.Of("gift", "One? {T}\nTwo? {F}\n").Problem?.What,
        StringComparison.Ordinal);
}
