using System.IO.Compression;
using System.Text;
using Microsoft.Data.Sqlite;

namespace Interview.Exchange.Tests;

/// <summary>Packages of Anki since 2.1.50, and its export of notes as text.</summary>
public sealed class NewerAnkiTests : IDisposable
{
    // The note and note type tables since schema 15, reduced to what an import needs.
    private const string Tables = """
        CREATE TABLE col (id integer PRIMARY KEY, models text NOT NULL);
        INSERT INTO col VALUES (1, '');
        CREATE TABLE notetypes (id integer PRIMARY KEY, name text NOT NULL, config blob NOT NULL);
        INSERT INTO notetypes VALUES (5, 'Basic', x''), (6, 'Cloze', x'08011000');
        CREATE TABLE fields (
            ntid integer NOT NULL, ord integer NOT NULL, name text NOT NULL, config blob NOT NULL,
            PRIMARY KEY (ntid, ord)) WITHOUT ROWID;
        INSERT INTO fields VALUES (5, 0, 'Front', x''), (5, 1, 'Back', x''), (5, 2, 'R', x''), (6, 0, 'Text', x'');
        CREATE TABLE templates (ntid integer NOT NULL, ord integer NOT NULL, config blob NOT NULL);
        INSERT INTO templates VALUES
            (5, 0, CAST(char(10, 9) || '{{Front}}' || char(18, 8) || '{{Back}}' AS blob)),
            (5, 1, CAST(char(10, 20) || '{{#R}}{{Back}}{{/R}}' AS blob));
        CREATE TABLE notes (id integer PRIMARY KEY, mid integer NOT NULL, tags text NOT NULL, flds text NOT NULL);
        INSERT INTO notes VALUES
            (1, 5, ' raft ', 'Who leads? <img src="a ring.png" alt="Three nodes">' || char(31) || 'The leader.'
                || char(31) || 'y'),
            (2, 6, '', 'The {{c1::leader}} sends heartbeats.');
        """;

    private static readonly byte[] Ring = [0x89, .. "PNG: three nodes"u8];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("anki-tests-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_package_with_packed_parts_gives_its_notes_and_pictures()
    {
        var import = Reading.Of("anki", Reading.Zip(
            ("meta", [0x08, 0x03]),
            ("collection.anki2", "for older versions"u8.ToArray()),
            ("collection.anki21b", Packed(Collection())),
            ("media", Packed([.. Entry("sound.mp3"), .. Entry("a ring.png")])),
            ("0", Packed([1])),
            ("1", Packed(Ring))));

        Assert.Empty(import.Notes);
        var (file, bytes) = Assert.Single(import.Pictures);
        Assert.Equal(Ring, bytes.ToArray());
        Assert.Equal(2, import.Files.Length);
        Assert.Contains(
            $"Who leads? ![Three nodes](/pictures/replication/{file})\n\n## Model answer\n\nThe leader.\n\n## Rubric",
            import.Files[0].Text,
            StringComparison.Ordinal);
        Assert.Contains("kind: cloze\n", import.Files[1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_damaged_part_is_named()
    {
        var import = Reading.Of("anki", Reading.Zip(("collection.anki21b", "not packed"u8.ToArray())));

        Assert.Equal("A part of this file is damaged: it cannot be unpacked.", import.Problem?.What);
    }

    [Theory]
    [InlineData("#separator:tab\n#html:true\n#tags column:3\nWho <i>leads</i>?\tA node.\traft log_index\n")]
    [InlineData("#separator:Semicolon\n#html:true\n#tags column:3\n\"Who <i>leads</i>?\";A node.;raft log_index\n")]
    [InlineData("#separator:,\n#tags column:1\n#deck column:2\nraft log_index,Deck,Who <i>leads</i>?,A node.\n")]
    [InlineData("#separator:tab\n#tags column:3\n\t\t\nWho <i>leads</i>?\tA node.\traft log_index\n \n\t\t\n")]
    [InlineData("#separator:tab\n#columns:Front\tBack\tTags\nWho <i>leads</i>?\tA node.\traft log_index\n")]
    public void Notes_as_text_say_how_they_are_written(string text)
    {
        var file = Reading.Question("anki", text);

        Assert.Contains("tags:\n  - raft\n  - log index\n", file, StringComparison.Ordinal);
        Assert.Contains("Who *leads*?\n\n## Model answer\n\nA node.\n", file, StringComparison.Ordinal);
    }

    [Fact]
    public void Notes_without_html_are_plain_text_and_may_have_lines() => Assert.Contains(
        "W \\<b R\\\nand N\n\n## Model answer\n\nSets\n",
        Reading.Question("anki", "#separator:tab\n#html:false\n\"W <b R\nand N\"\tSets\n"),
        StringComparison.Ordinal);

    [Fact]
    public void A_note_that_breaks_off_says_its_line() =>
        Assert.Equal(4, Reading.Of("anki", "#separator:tab\n#html:true\nWho?\tIt.\n\"Why?\tSo.\n").Notes[0].Line);

    [Fact]
    public void Another_text_is_no_deck() => Assert.StartsWith(
        "This isn't an Anki package",
        Reading.Of("anki", "Who leads?\n").Problem?.What,
        StringComparison.Ordinal);

    // The media list has one protobuf message per file, containing its name.
    private static byte[] Entry(string name) =>
        [0x0A, (byte)(name.Length + 2), 0x0A, (byte)name.Length, .. Encoding.UTF8.GetBytes(name)];

    private static byte[] Packed(byte[] bytes)
    {
        using var packed = new MemoryStream();
        using (var stream = new ZstandardStream(packed, CompressionMode.Compress))
        {
            stream.Write(bytes);
        }

        return packed.ToArray();
    }

    private byte[] Collection()
    {
        var path = Path.Combine(_folder.FullName, "collection");
        using (var database = new SqliteConnection($"Data Source={path};Pooling=False"))
        {
            database.Open();
            using var command = database.CreateCommand();
            command.CommandText = Tables;
            command.ExecuteNonQuery();
        }

        return File.ReadAllBytes(path);
    }
}
