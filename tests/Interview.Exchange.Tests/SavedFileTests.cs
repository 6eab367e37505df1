using System.Text;

namespace Interview.Exchange.Tests;

/// <summary>Files as editors and spreadsheets save them, and as people type them.</summary>
public sealed class SavedFileTests
{
    private const string NotUtf8 =
        "This file isn't UTF-8 text. Save it with the UTF-8 encoding (in Excel, as CSV UTF-8).";

    private const string Table = """
        kind,title,text,right
        numeric,Café,How long is it?,
        ,,12.5,yes

        """;

    private static readonly Dictionary<string, string> Samples = new(StringComparer.Ordinal)
    {
        ["gift"] = "::Café:: Do both sets share one? {T}\n",
        ["aiken"] = "Who pays in the café?\nA) The guest\nB) The host\nANSWER: B\n",
        ["csv"] = Table,
        ["markdown"] = "---\nid: replication/a\ntitle: Café\n---\n\nWho pays in the café?\n",
        ["moodle"] = "<?xml version='1.0' encoding='UTF-8'?>\n<quiz><question type='essay'>"
            + "<questiontext><text>Who pays in the café?</text></questiontext></question></quiz>\n",
        ["anki"] = "#separator:tab\nWho pays in the café?\tThe guest\n",
    };

    private static readonly Encoding[] Encodings =
        [Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode, Encoding.UTF32];

    public static TheoryData<string> Formats => [.. Samples.Keys];

    [Theory, MemberData(nameof(Formats))]
    public void The_encoding_of_a_file_changes_nothing(string format)
    {
        var text = Samples[format];
        var expected = Reading.Question(format, text);

        foreach (var encoding in Encodings)
        {
            byte[] saved = [.. encoding.GetPreamble(), .. encoding.GetBytes(text)];
            AssertSame(expected, Reading.Of(format, saved));
        }

        AssertSame(expected, Reading.Of(format, text.Replace("\n", "\r\n", StringComparison.Ordinal)));
        AssertSame(expected, Reading.Of(format, text.Replace('\n', '\r')));
    }

    [Theory, MemberData(nameof(Formats))]
    public void A_file_whose_encoding_would_have_to_be_guessed_is_refused(string format)
    {
        var text = Samples[format];
        byte[][] files =
        [
            Encoding.Latin1.GetBytes(text),
            [.. Encoding.UTF8.Preamble, .. Encoding.Latin1.GetBytes(text)],
            [.. Encoding.UTF8.GetBytes(text), 0xC3], // Cut off within a character
            Encoding.Unicode.GetBytes(text),
            Encoding.BigEndianUnicode.GetBytes(text),
            [.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(text), 0x41], // An odd number of bytes
            [.. Encoding.Unicode.Preamble, 0x00, 0xD8, .. Encoding.Unicode.GetBytes(text)], // Half a surrogate pair
        ];

        Assert.All(files, file =>
            Assert.StartsWith(NotUtf8, Reading.Of(format, file).Problem?.What, StringComparison.Ordinal));
    }

    [Fact]
    public void A_stray_null_character_is_named_with_its_line() => Assert.Equal(
        new Note(3, $"{NotUtf8} Remove any null characters."),
        Reading.Of("gift", "First? {T}\n\nSecond\0? {T}\n").Problem);

    [Theory]
    [InlineData(new byte[] { 0xCA, 0xE0, 0xEA, 0xEE, 0xE9 })] // Cyrillic in windows-1251
    [InlineData(new byte[] { 0xA8, 0xA6 })] // é in GBK
    [InlineData(new byte[] { 0x82, 0xB1, 0x82, 0xEA })] // Hiragana in Shift-JIS
    [InlineData(new byte[] { 0x83, 0x53, 0x83, 0x59 })] // Katakana in Shift-JIS
    [InlineData(new byte[] { 0xC3, 0xA9, 0x20, 0xE9 })] // é in UTF-8, then a stray byte
    public void A_file_in_another_encoding_is_refused_at_its_line(byte[] word)
    {
        byte[] saved = [.. "First? {T}\n\nCaf"u8, .. word, .. "? {T}\n"u8];

        Assert.Equal(new Note(3, NotUtf8), Reading.Of("gift", saved).Problem);
    }

    [Theory]
    [InlineData("windows-1252", "é", new byte[] { 0xE9 })]
    [InlineData("windows-1251", "Как", new byte[] { 0xCA, 0xE0, 0xEA })]
    [InlineData("iso-8859-1", "é", new byte[] { 0xE9 })]
    [InlineData("shift_jis", "これ", new byte[] { 0x82, 0xB1, 0x82, 0xEA })]
    [InlineData("gbk", "中文", new byte[] { 0xD6, 0xD0, 0xCE, 0xC4 })]
    [InlineData("utf-16", "é", new byte[] { 0xC3, 0xA9 })]
    public void Xml_is_read_as_it_says_it_was_saved(string encoding, string word, byte[] bytes)
    {
        var file = Assert.Single(ReadXml(encoding, bytes).Files);

        Assert.Contains($"What is {word}?", file.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("windows-1252", new byte[] { 0xC3, 0xA9 })] // é in UTF-8
    [InlineData("iso-8859-1", new byte[] { 0x93, 0xE9, 0x94 })] // “é” in windows-1252
    [InlineData("us-ascii", new byte[] { 0xE9 })]
    [InlineData("shift_jis", new byte[] { 0x82, 0x20 })]
    public void Xml_that_was_not_saved_as_it_says_is_refused(string encoding, byte[] bytes) => Assert.StartsWith(
        $"This file declares the encoding {encoding}, but has another one.",
        ReadXml(encoding, bytes).Problem?.What,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("Kind;Title;Text;Right\nNumeric;Café;How long is it?;\n;;12,5;YES\n")]
    [InlineData("sep=;\n\"kind\";\"title\";\"text\";\"right\"\n\"numeric\";Café;How long is it?;\n;;\"12,50\";x\n")]
    [InlineData("kind\ttitle\ttext\tright\nnumeric\tCafé\tHow long is it?\t\n\t\t12,5\tyes\n")]
    [InlineData("kind\ttitle\ttext\tright\n\t\t\t\nnumeric\tCafé\tHow long is it?\t\n\t\t12.5\tTRUE\n\t\t\t\n")]
    public void Spreadsheets_have_separators_empty_rows_and_numbers_of_their_own(string text) =>
        AssertSame(Reading.Question("csv", Table), Reading.Of("csv", text));

    [Fact]
    public void A_title_above_the_table_is_left_out_and_lines_count_from_the_top()
    {
        var import = Reading.Of("csv", $"Questions, spring\n\n{Table}riddle,What?,,\n");

        Assert.Equal(Reading.Question("csv", Table), Assert.Single(import.Files).Text);
        Assert.Equal([1, 6], import.Notes.Select(note => note.Line));
    }

    [Theory]
    [InlineData("1.234")]
    [InlineData("1,234")]
    public void A_number_that_can_be_two_is_named(string number)
    {
        var import = Reading.Of("csv", $"kind;text;right\nnumeric;How long?;\n;{number};yes\n");

        Assert.Equal(3, import.Problem?.Line);
        Assert.Contains($"\"{number}\" is ambiguous.", import.Problem?.What, StringComparison.Ordinal);
    }

    [Fact]
    public void An_accent_that_is_a_sign_of_its_own_changes_nothing()
    {
        var import = Reading.Of("aiken", "Who pays in the cafe\u0301?\nA) The guest\nB) The host\nANSWER: B\n");

        AssertSame(Reading.Question("aiken", Samples["aiken"]), import);
        Assert.Equal("who-pays-in-the-cafe", import.Files[0].Name);
    }

    [Fact]
    public void An_empty_file_is_called_so() => Assert.All(
        ExchangeFormats.Names, format => Assert.Equal("The file is empty.", Reading.Of(format, "").Problem?.What));

    [Fact]
    public void Aiken_may_have_small_letters() => Assert.Contains(
        "Who leads?\n\n- [ ] A client\n- [x] The leader\n",
        Reading.Question("aiken", "Who leads?\na) A client\nb) The leader\nAnswer: b\n"),
        StringComparison.Ordinal);

    private static Import ReadXml(string encoding, byte[] word)
    {
        var start = $"<?xml version='1.0' encoding='{encoding}'?>\n<quiz><question type='essay'>"
            + "<questiontext><text>What is ";
        return Reading.Of(
            "moodle", [.. Encoding.ASCII.GetBytes(start), .. word, .. "?</text></questiontext></question></quiz>"u8]);
    }

    private static void AssertSame(string expected, Import import)
    {
        Assert.Empty(import.Notes);
        Assert.Equal(expected, Assert.Single(import.Files).Text);
    }
}
