using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Interview.Exchange.Limits;
using Interview.Exchange.Markup;
using Microsoft.Data.Sqlite;

namespace Interview.Exchange.Anki;

/// <summary>The SQLite database of a deck.</summary>
internal static partial class AnkiCollection
{
    private const char FieldSeparator = '\u001f';
    private const string DamagedMessage = "This deck's database is damaged or isn't from Anki.";

    /// <summary>The bytes of a database with some notes, each with one new card.</summary>
    public static byte[] Write(ImmutableArray<AnkiNote> notes, DateTimeOffset now) => WithTempFile([], file =>
    {
        using (var database = Open(file, SqliteOpenMode.ReadWriteCreate))
        {
            using var transaction = database.BeginTransaction();
            Run(database, AnkiSchema.Tables);
            Run(database, AnkiSchema.Collection, AnkiSchema.Settings(now));
            foreach (var (index, note) in notes.Index())
            {
                Add(database, note, index, now);
            }

            transaction.Commit();
        }

        return File.ReadAllBytes(file);
    });

    /// <summary>Reads the notes from an untrusted database.</summary>
    /// <exception cref="UnreadableException">The data isn't an Anki database.</exception>
    public static ImmutableArray<AnkiNote> Read(byte[] bytes) => WithTempFile<ImmutableArray<AnkiNote>>(bytes, file =>
    {
        try
        {
            using var database = Open(file, SqliteOpenMode.ReadOnly);
            Run(database, "PRAGMA trusted_schema = OFF");

            // Accept only tables, because a view could run forever.
            var tables = ReadRows(database, "SELECT name FROM sqlite_master WHERE type = 'table'")
                .Select(row => row[0])
                .ToHashSet(StringComparer.Ordinal);
            if (!tables.Contains("col") || !tables.Contains("notes"))
            {
                throw new UnreadableException("The database has no Anki notes.");
            }

            var types = tables.Contains("notetypes") && tables.Contains("fields")
                ? ReadTypeTables(database, tables)
                : ReadTypes(ReadModels(database));
            var rows = ReadRows(database, "SELECT flds, mid, tags FROM notes ORDER BY id");
            return [.. rows.Select(row => ToNote(fields: row[0], typeId: row[1], tags: row[2], types))];
        }
        catch (Exception e) when (
            e is SqliteException or JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new UnreadableException(DamagedMessage);
        }
    });

    /// <summary>Reads the JSON in which older versions of Anki keep all note types.</summary>
    private static string ReadModels(SqliteConnection database)
    {
        var rows = ReadRows(database, "SELECT models FROM col");
        if (rows.Count == 0)
        {
            throw new UnreadableException(DamagedMessage);
        }

        return rows[0][0];
    }

    private static AnkiNote ToNote(string fields, string typeId, string tags, Dictionary<string, NoteType> types)
    {
        var type = types.GetValueOrDefault(typeId, new NoteType([], IsCloze: false, Cards: null));
        return new AnkiNote(
            [.. SoundRegex().Replace(fields, "").Split(FieldSeparator)],
            type.Names,
            AnkiNote.ParseTags(tags),
            type.IsCloze)
        {
            HasSound = SoundRegex().IsMatch(fields),
            Cards = type.Cards,
        };
    }

    [SuppressMessage("Security", "CA5350", Justification = "Anki finds equal notes by this sum; it protects nothing.")]
    private static void Add(SqliteConnection database, AnkiNote note, int index, DateTimeOffset now)
    {
        var id = now.ToUnixTimeMilliseconds() + index;
        var first = Markdown.ToPlain(Markdown.FromHtml(note.Fields[0]));
        var sum = Convert.ToHexString(SHA1.HashData(Encoding.UTF8.GetBytes(first)))[..8];
        Run(
            database,
            "INSERT INTO notes VALUES ($id, $guid, $model, $now, -1, $tags, $fields, $first, $sum, 0, '')",
            ("$id", id),
            ("$guid", note.Guid),
            ("$model", AnkiSchema.Model),
            ("$now", now.ToUnixTimeSeconds()),
            ("$tags", $" {string.Join(' ', note.Tags)} "),
            ("$fields", string.Join(FieldSeparator, note.Fields)),
            ("$first", first),
            ("$sum", long.Parse(sum, NumberStyles.HexNumber, CultureInfo.InvariantCulture)));
        Run(
            database,
            "INSERT INTO cards VALUES ($id, $id, $deck, 0, $now, -1, 0, 0, $place, 0, 0, 0, 0, 0, 0, 0, 0, '')",
            ("$id", id),
            ("$deck", AnkiSchema.Deck),
            ("$now", now.ToUnixTimeSeconds()),
            ("$place", index + 1));
    }

    /// <summary>Parses the note types, keyed by ID.</summary>
    private static Dictionary<string, NoteType> ReadTypes(string models)
    {
        using var json = JsonDocument.Parse(models);
        return json.RootElement.EnumerateObject()
            .ToDictionary(model => model.Name, model => ReadType(model.Value), StringComparer.Ordinal);
    }

    private static NoteType ReadType(JsonElement model)
    {
        const int Cloze = 1;
        var names = model.GetProperty("flds").EnumerateArray().Select(field => Text(field, "name")).ToImmutableArray();
        var isCloze = model.TryGetProperty("type", out var type) && type.GetInt32() == Cloze;
        if (!model.TryGetProperty("tmpls", out var templates))
        {
            return new NoteType(names, isCloze, Cards: null);
        }

        var sides = templates.EnumerateArray().Select(template => (Text(template, "qfmt"), Text(template, "afmt")));
        return new NoteType(names, isCloze, AnkiCards.Of([.. sides]));

        static string Text(JsonElement parent, string name) => parent.GetProperty(name).GetString() ?? "";
    }

    // Since schema 15, note types have their own tables, with settings in Protobuf messages.
    private static Dictionary<string, NoteType> ReadTypeTables(SqliteConnection database, HashSet<string> tables)
    {
        const string Fields = """
            SELECT notetypes.id, hex(notetypes.config), fields.name
            FROM notetypes JOIN fields ON fields.ntid = notetypes.id ORDER BY fields.ntid, fields.ord
            """;
        const string Templates = "SELECT ntid, hex(config) FROM templates ORDER BY ntid, ord";
        const int Kind = 1;
        const int Cloze = 1;
        var templates = tables.Contains("templates") ? ReadRows(database, Templates) : [];
        var cards = templates.ToLookup(row => row[0], row => Sides(row[1]), StringComparer.Ordinal);
        var types = new Dictionary<string, NoteType>(StringComparer.Ordinal);
        foreach (var typeRows in ReadRows(database, Fields).GroupBy(row => row[0], StringComparer.Ordinal))
        {
            var names = typeRows.Select(row => row[2]).ToImmutableArray();
            var config = Convert.FromHexString(typeRows.First()[1]);
            var isCloze = Protobuf.ReadNumbers(config, Kind).Exists(kind => kind == Cloze);
            types.Add(typeRows.Key, new NoteType(names, isCloze, AnkiCards.Of([.. cards[typeRows.Key]])));
        }

        return types;
    }

    private static (string Front, string Back) Sides(string template)
    {
        const int Front = 1;
        const int Back = 2;
        var message = Convert.FromHexString(template);
        return (Text(Front), Text(Back));

        string Text(int field) => Encoding.UTF8.GetString(Protobuf.ReadBytes(message, field).FirstOrDefault() ?? []);
    }

    private static SqliteConnection Open(string file, SqliteOpenMode mode)
    {
        var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = file, Mode = mode, Pooling = false }.ToString());
        connection.Open();

        // Anki's newer tables use this collation for names.
        connection.CreateCollation("unicase", StringComparer.OrdinalIgnoreCase.Compare);
        return connection;
    }

    private static void Run(
        SqliteConnection database, string sql, params IEnumerable<(string Name, object Value)> values)
    {
        using var command = database.CreateCommand();
        command.CommandText = sql;
        foreach (var (name, value) in values)
        {
            command.Parameters.AddWithValue(name, value);
        }

        command.ExecuteNonQuery();
    }

    private static List<string[]> ReadRows(SqliteConnection database, string sql)
    {
        using var command = database.CreateCommand();
        command.CommandText = sql;
        using var reader = command.ExecuteReader();
        var rows = new List<string[]>();
        while (reader.Read())
        {
            rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetString)]);
        }

        return rows;
    }

    // SQLite works on files.
    private static T WithTempFile<T>(byte[] bytes, Func<string, T> work)
    {
        var folder = Directory.CreateTempSubdirectory("anki-");
        try
        {
            var file = Path.Combine(folder.FullName, "collection");
            if (bytes.Length > 0)
            {
                File.WriteAllBytes(file, bytes);
            }

            return work(file);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    // Anki renders this tag as an audio player.
    [GeneratedRegex(@"\[sound:[^\]]*\]", RegexOptions.NonBacktracking)]
    private static partial Regex SoundRegex();

    private sealed record NoteType(ImmutableArray<string> Names, bool IsCloze, AnkiCards? Cards);
}
