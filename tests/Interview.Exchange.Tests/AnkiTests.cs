using System.IO.Compression;
using Interview.Exchange.Anki;
using Interview.Exchange.Items;
using Microsoft.Data.Sqlite;

namespace Interview.Exchange.Tests;

public sealed class AnkiTests : IDisposable
{
    private static readonly Item Question = new()
    {
        Kind = ItemKind.SingleChoice,
        Id = "replication/overlap",
        Prompt = "What do both sets share?",
        Parts = [new ItemPart("One replica."), new ItemPart("Nothing.", IsRight: false, "They meet.")],
        Explanation = "Two and two are more than three.",
    };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("anki-tests-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_note_keeps_its_guid_when_its_question_changes_so_that_Anki_updates_it()
    {
        var first = Rows(Question, "SELECT guid, flds FROM notes");
        var second = Rows(Question with { Prompt = "What do the two sets share?" }, "SELECT guid, flds FROM notes");

        Assert.Equal(first[0][0], second[0][0]);
        Assert.NotEqual(first[0][1], second[0][1]);
    }

    [Fact]
    public void The_deck_is_a_sound_database_of_schema_11_with_a_card_for_the_note()
    {
        Assert.Equal(["ok"], Rows(Question, "PRAGMA integrity_check")[0]);
        Assert.Equal(["11", "1"], Rows(Question, "SELECT ver, (SELECT count(*) FROM col) FROM col")[0]);
        Assert.Single(Rows(Question, """
            SELECT notes.id FROM notes JOIN cards ON cards.nid = notes.id, col
            WHERE json_extract(models, '$.' || mid || '.name') = 'Interview question'
            AND json_extract(decks, '$.' || did || '.name') = 'Interview'
            """));
    }

    [Fact]
    public void A_card_of_another_deck_becomes_an_open_question()
    {
        var collection = AnkiCollection.Write(
            [new AnkiNote(["What is a <b>quorum</b>?[sound:a.mp3]", "Enough nodes to decide."], [], ["replication"])],
            DateTimeOffset.UnixEpoch);

        var import = Reading.Of("anki", Reading.Zip(("collection.anki2", collection), ("media", "{}"u8.ToArray())));

        var file = Assert.Single(import.Files).Text;
        Assert.Contains(
            "What is a **quorum**?\n\n## Model answer\n\nEnough nodes to decide.\n", file, StringComparison.Ordinal);
    }

    [Fact]
    public void What_a_cloze_note_hides_is_a_gap()
    {
        var note = new AnkiNote(
            ["The {{c1::<b>leader</b>}} waits {{c2::50 ms::time}}.", "Before the timeout."], [], [], IsCloze: true);

        var item = note.ToItem(1, _ => { });

        Assert.Equal("The {{leader}} waits 50 ms.", item.Prompt);
        Assert.Equal("Before the timeout.", item.Explanation);
    }

    [Fact]
    public void A_file_that_is_no_deck_gives_nothing_and_says_why()
    {
        Assert.Equal("This isn't a zip file, or it is damaged.", Reading.Of("anki", "PK nothing").Problem?.What);
        Assert.Contains(
            "damaged or isn't from Anki",
            Reading.Of("anki", Reading.Zip(("collection.anki2", "no database"u8.ToArray()))).Problem?.What,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_deck_without_note_types_is_reported_as_damaged()
    {
        var path = Path.Combine(_folder.FullName, "empty.anki2");
        using (var connection = new SqliteConnection($"Data Source={path};Pooling=False"))
        {
            connection.Open();
            using var command = new SqliteCommand("CREATE TABLE col (models); CREATE TABLE notes (id)", connection);
            command.ExecuteNonQuery();
        }

        var reading = Reading.Of("anki", Reading.Zip(("collection.anki2", File.ReadAllBytes(path))));

        Assert.Contains("damaged or isn't from Anki", reading.Problem?.What, StringComparison.Ordinal);
    }

    private List<string[]> Rows(Item item, string sql)
    {
        using var file = new MemoryStream();
        new AnkiFormat(TimeProvider.System).Write([item], file);
        using var archive = new ZipArchive(file);
        var path = Path.Combine(_folder.FullName, Guid.NewGuid().ToString());
        archive.GetEntry("collection.anki2")!.ExtractToFile(path);
        using var connection = new SqliteConnection($"Data Source={path};Pooling=False");
        connection.Open();
        using var command = new SqliteCommand(sql, connection);
        using var reader = command.ExecuteReader();
        var rows = new List<string[]>();
        while (reader.Read())
        {
            rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(column => reader.GetValue(column).ToString()!)]);
        }

        return rows;
    }
}
