using CsvHelper;
using Interview.Exchange.Csv;
using Interview.Exchange.Markup;
using Interview.Exchange.Spreadsheets;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Anki;

/// <summary>Reads Anki and Quizlet text exports: optional settings, then one row per note.</summary>
internal sealed class AnkiText(ImportCollector collector)
{
    /// <summary>Adds the export's notes to the import.</summary>
    /// <exception cref="UnreadableException">The text isn't an Anki or Quizlet export.</exception>
    public void Read(string text)
    {
        var settings = AnkiSettings.Parse(text);
        if (!settings.AreGiven && (settings.Separator is null || CsvDialect.Detect(text) is not null))
        {
            throw new UnreadableException(
                "This isn't an Anki package or text export (one note per line, with a tab before the answer).");
        }

        if (!settings.AreGiven && FormatDetector.IsTable(text) && TableReader.Parse(text) is { ColumnCount: > 2 } sheet)
        {
            QuestionSheet.Read([sheet], collector);
            return;
        }

        using var table = CsvCells.Open(text[settings.Start..], settings.Separator ?? '\t', comment: '#');
        try
        {
            while (table.Read())
            {
                Take(ReadNote(table, settings), settings.Lines + (int)table.LineNumber);
            }
        }
        catch (CsvFormatException e)
        {
            collector.Skip(
                settings.Lines + (int)e.LineNumber,
                "This note cannot be read: a quotation mark is missing or misplaced. "
                + "The rest of the file was skipped.");
        }
    }

    private void Take(AnkiNote note, int line)
    {
        if (note.Fields.All(string.IsNullOrWhiteSpace) || (collector.Count == 0 && IsHeader(note)))
        {
            return;
        }

        if (!note.IsCloze && note.Fields.Skip(1).All(string.IsNullOrWhiteSpace))
        {
            collector.Skip(line, note.Name, "It has no answer.", note.ListSource(line));
            return;
        }

        note.AddTo(collector, line, collector.Album.ImportEmbedded);
    }

    private static bool IsHeader(AnkiNote note) =>
        note.Fields.Take(2).Select(CsvDialect.GetName).ToList()
            is ["front", "back"] or ["question", "answer"] or ["term", "definition"];

    private static AnkiNote ReadNote(CsvReader table, AnkiSettings settings)
    {
        var typeColumn = settings.Column("notetype");
        var tagsColumn = settings.Column("tags");
        var type = typeColumn >= 0 ? Cell(typeColumn) : settings["notetype"];

        // The third field of this type only switches a second card on.
        var maxFields = type == "Basic (optional reversed card)" ? 2 : table.FieldCount;
        var fields = Enumerable.Range(0, table.FieldCount)
            .Except([typeColumn, tagsColumn, settings.Column("deck"), settings.Column("guid")])
            .Take(maxFields)
            .Select(column => settings.IsHtml ? Cell(column) : Markdown.Encode(Cell(column)))
            .ToList();
        return new AnkiNote(
            [.. fields],
            settings.IsHtml && type == AnkiSchema.ModelName ? AnkiNote.OwnNames : AnkiChoice.GetNames(type),
            [.. AnkiNote.ParseTags($"{settings["tags"]} {Cell(tagsColumn)}").Distinct(StringComparer.Ordinal)],
            IsCloze: fields.Count > 0 && AnkiCloze.HasDeletions(fields[0]));

        string Cell(int column) => column >= 0 && column < table.FieldCount ? table.GetString(column) : "";
    }
}
