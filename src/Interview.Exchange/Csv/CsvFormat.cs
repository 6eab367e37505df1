using CsvHelper;
using Interview.Exchange.Anki;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;
using Interview.Exchange.Spreadsheets;
using Interview.Exchange.Tables;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Csv;

/// <summary>A table for a spreadsheet: a row for a question, and below it a row for each part of its answer.</summary>
internal sealed class CsvFormat : IExchangeFormat
{
    public string Name => "csv";

    public string Title => "CSV";

    public string Extension => ".csv";

    public FormatCapabilities Capabilities { get; } = new()
    {
        Kinds =
        [
            ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.TrueFalse, ItemKind.Numeric, ItemKind.Match,
            ItemKind.Order, ItemKind.Cloze, ItemKind.Open,
        ],
        Feedback =
        [
            ItemKind.SingleChoice, ItemKind.MultipleChoice, ItemKind.TrueFalse, ItemKind.Numeric, ItemKind.Match,
            ItemKind.Order,
        ],
        IsForThisBank = true,
        Units = true,
        Words = true,
        SeveralGaps = true,
        SeveralOrders = true,
    };

    public void Write(IReadOnlyList<Item> items, Stream output)
    {
        // Spreadsheets recognize UTF-8 by its byte order mark.
        using var table = CsvWriter.Create(output, new CsvWriterOptions { WriteByteOrderMark = true }, leaveOpen: true);
        foreach (var row in items.SelectMany(CsvRow.FromItem).Prepend(CsvRow.Header))
        {
            foreach (var cell in row)
            {
                table.WriteField(CellEscaper.Guard(cell));
            }

            table.EndRecord();
        }
    }

    public void Read(Stream input, ImportCollector collector)
    {
        var bytes = LimitedReader.Bytes(input);
        if (WorkbookReader.HasSignature(bytes))
        {
            QuestionSheet.Read(TableReader.Read(bytes), collector);
            return;
        }

        var text = LimitedReader.ReadText(bytes);
        if (CsvDialect.Detect(text) is { } dialect)
        {
            if (dialect.HasTitle)
            {
                var note = new Note(1, "Everything above the header row was skipped.");
                collector.Note(note.Line, note.What);
                collector.AddUnused(new SourceText(1, text[..dialect.Start].Trim()), UnusedReason.AboveHeader, note);
            }

            CsvItems.Read(ReadRows(text, dialect, collector), dialect.HasDecimalComma, collector);
        }
        else if (collector.SheetOptions.Roles is null && FormatDetector.IsAnkiText(text))
        {
            new AnkiText(collector).Read(text);
        }
        else if (!string.IsNullOrWhiteSpace(text))
        {
            QuestionSheet.Read([TableReader.Parse(text)], collector);
        }
    }

    // Our own layout needs no detection, so it's streamed, and can have more rows than a Table.
    private static IEnumerable<TableRow> ReadRows(string text, CsvDialect dialect, ImportCollector collector)
    {
        using var reader = CsvCells.Open(text[dialect.Start..], dialect.Separator);
        while (TryRead())
        {
            yield return new TableRow(
                dialect.LinesBefore + (int)reader.LineNumber,
                [.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetString)]);
        }

        bool TryRead()
        {
            try
            {
                return reader.Read();
            }
            catch (CsvFormatException e)
            {
                collector.Skip(
                    dialect.LinesBefore + (int)e.LineNumber,
                    "This row cannot be read: a quotation mark is missing or misplaced. "
                    + "The rest of the table was skipped.");
                return false;
            }
        }
    }
}
