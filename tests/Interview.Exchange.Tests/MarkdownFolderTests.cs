using System.Text;

namespace Interview.Exchange.Tests;

/// <summary>Folders of Markdown as people zip them.</summary>
public sealed class MarkdownFolderTests
{
    [Fact]
    public void What_was_written_is_read_again()
    {
        using var zip = new MemoryStream();
        MarkdownFolder.Write([new("set.md", "# Café\n"), new("questions/a.md", "One\n")], zip);
        zip.Position = 0;

        var (files, problem) = MarkdownFolder.Read(zip, "set.md");

        Assert.Null(problem);
        Assert.Equal(["questions/a.md: One\n", "set.md: # Café\n"], Texts(files));
    }

    [Fact]
    public void A_folder_that_was_zipped_by_hand_has_a_top_folder_other_separators_and_encodings()
    {
        var (files, problem) = Read(
            ("senior\\Set.md", [.. Encoding.Unicode.GetPreamble(), .. Encoding.Unicode.GetBytes("# Café\r\n")]),
            ("senior\\questions\\a.md", "One\r\n"u8.ToArray()),
            ("senior\\logo.png", [1, 2, 3]),
            ("__MACOSX/senior/._Set.md", [0, 1]),
            ("README.md", "Read me"u8.ToArray()));

        Assert.Null(problem);
        Assert.Equal(["questions/a.md: One\n", "Set.md: # Café\n"], Texts(files));
    }

    [Fact]
    public void A_file_that_cannot_be_read_is_named_with_the_cause()
    {
        var (files, problem) = Read(("set.md", "# A"u8.ToArray()), ("questions/a.md", [0x41, 0x0A, 0xA8, 0xA6]));

        Assert.Empty(files);
        Assert.Equal(
            "questions/a.md, line 2: This file isn't UTF-8 text. "
            + "Save it with the UTF-8 encoding (in Excel, as CSV UTF-8).",
            problem);
    }

    [Fact]
    public void The_folder_has_one_file_at_its_top()
    {
        Assert.Equal("There is no file set.md in this zip file.", Read(("a.md", [])).Problem);
        Assert.Equal(
            "There are 2 files set.md in this zip file. Zip one folder only.",
            Read(("a/set.md", []), ("b/set.md", [])).Problem);
    }

    [Fact]
    public void A_small_file_cannot_fill_the_memory()
    {
        Assert.Equal(
            "The zip file's compression ratio is too high.", Read(("set.md", new byte[20_000_000])).Problem);
        Assert.Equal("This isn't a zip file, or it is damaged.", MarkdownFolder.Read(
            new MemoryStream("text"u8.ToArray()), "set.md").Problem);
    }

    private static IEnumerable<string> Texts(IReadOnlyDictionary<string, string> files) =>
        files.Select(file => $"{file.Key}: {file.Value}");

    private static (IReadOnlyDictionary<string, string> Files, string? Problem) Read(
        params (string Name, byte[] Bytes)[] entries) =>
        MarkdownFolder.Read(new MemoryStream(Reading.Zip(entries)), "set.md");
}
