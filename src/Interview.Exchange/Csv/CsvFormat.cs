using CsvHelper;
using Interview.Exchange.Anki;
using Interview.Exchange.Items;
using Interview.Exchange.Limits;

namespace Interview.Exchange.Csv;

/// <summary>A table for a spreadsheet: a row for a question, and below it a row for each part of its answer.</summary>
internal sealed class CsvFormat : IExchangeFormat
{
    public string Name => "csv";

    public string Title => "CSV";

    public string Ending => ".csv";

    public Holding Holding { get; } = new()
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
        // Spreadsheets recognize UTF-8 by its mark.
        using var table = CsvWriter.Create(output, new CsvWriterOptions { WriteByteOrderMark = true }, leaveOpen: true);
        foreach (var row in items.SelectMany(CsvRow.Of).Prepend(CsvRow.Header))
        {
            foreach (var cell in row)
            {
                table.WriteField(Formula.Guard(cell));
            }

            table.EndRecord();
        }
    }

    public void Read(Stream input, Intake intake)
    {
        var text = Capped.Text(input, intake);
        if (string.IsNullOrWhiteSpace(text))
        {
            return;
        }

        // Spreadsheets save the notes of Anki under their own ending.
        if (CsvDialect.Of(text) is null && AnkiSettings.Of(text).AreGiven)
        {
            new AnkiText(intake).Read(text);
            return;
        }

        var dialect = CsvDialect.Of(text) ?? throw new UnreadableException(
            $"No row names the columns: \"{CsvRow.Kind}\" and \"{CsvRow.Text}\" have to be among them.", 1);
        if (dialect.HasTitle)
        {
            intake.Note(1, "What stands above the names of the columns was left out.");
        }

        using var table = CsvCells.Open(text[dialect.Start..], dialect.Separator);
        new CsvItems(table, dialect, intake).Read();
    }
}
