using System.Collections.Immutable;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using Interview.Exchange.Spreadsheets;
using Interview.Exchange.Tables;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Csv;

/// <summary>Reads the rows of a table into questions.</summary>
internal sealed class CsvItems(IEnumerator<TableRow> rows, bool hasDecimalComma, ImportCollector collector)
{
    private static readonly ImmutableArray<string> Kinds = new CsvFormat().Capabilities.Kinds;

    private readonly Dictionary<string, int> _columns = [with(StringComparer.Ordinal)];
    private readonly List<string> _names = [];
    private TableRow _row = new(0, []);

    private int Line => _row.Number;

    /// <summary>Reads the header and all rows.</summary>
    public static void Read(IEnumerable<TableRow> table, bool hasDecimalComma, ImportCollector collector)
    {
        using var rows = table.GetEnumerator();
        new CsvItems(rows, hasDecimalComma, collector).Read();
    }

    private void Read()
    {
        if (!rows.MoveNext())
        {
            return;
        }

        ReadHeader(rows.Current);
        var group = new List<TableRow>();
        while (rows.MoveNext())
        {
            // A row with a kind starts a question, and the rows below it are its parts.
            if (ReadCell(rows.Current, CsvRow.Kind).Length > 0)
            {
                ReadGroup(group);
                group.Clear();
            }

            if (!rows.Current.Cells.All(string.IsNullOrWhiteSpace))
            {
                group.Add(rows.Current);
            }
        }

        ReadGroup(group);
    }

    private void ReadHeader(TableRow header)
    {
        foreach (var (column, cell) in header.Cells.Index())
        {
            var name = CsvDialect.GetName(cell);
            _names.Add(name);
            if (name.Length == 0)
            {
                continue;
            }

            var isNew = _columns.TryAdd(name, column);
            if (isNew && !CsvRow.Header.Contains(name, StringComparer.Ordinal))
            {
                collector.Note(header.Number, $"The column \"{name}\" was skipped.");
            }
        }

        collector.ColumnParts.UnionWith(_names.SelectMany(ColumnParts.ForExportedColumn));
    }

    private void ReadGroup(List<TableRow> group)
    {
        if (group.Count == 0)
        {
            return;
        }

        _row = group[0];
        if (ReadCell(CsvRow.Kind).Length > 0)
        {
            var title = ReadCell(CsvRow.Title);
            var name = title.Length > 0 ? title : ReadCell(CsvRow.Text);
            collector.Take(Line, name, () => ReadItem(group), group.SelectMany(ListCells));
            return;
        }

        var note = new Note(Line, "This row isn't part of a question: no row above it has a kind.");
        collector.Skip(note.Line, note.What);
        foreach (var cell in group.SelectMany(ListCells))
        {
            collector.AddUnused(cell, UnusedReason.BetweenQuestions, note);
        }
    }

    private IEnumerable<SourceText> ListCells(TableRow row)
    {
        foreach (var (column, text) in row.Cells.Index().Where(cell => !string.IsNullOrWhiteSpace(cell.Item)))
        {
            var isValue = _names.ElementAtOrDefault(column) is CsvRow.Id or CsvRow.Kind or CsvRow.Right
                || CsvRow.Judgement(text) is CsvRow.Yes or CsvRow.No;
            yield return new SourceText(row.Number, text)
            {
                Location = $"Line {row.Number}, column {column + 1}",
                Content = isValue ? "" : SourceSyntax.RemoveNumbers(SourceSyntax.RemoveMarkup(text)),
            };
        }
    }

    private Item ReadItem(List<TableRow> group)
    {
        var item = ReadQuestion();
        var parts = ImmutableArray.CreateBuilder<ItemPart>();
        foreach (var row in group.Skip(1))
        {
            _row = row;
            if (ReadCell(CsvRow.Text).Length > 0 || ReadCell(CsvRow.Partner).Length > 0)
            {
                parts.Add(ReadPart(item.Kind));
            }
        }

        if (item.IsChoice && parts.Count > 0 && !parts.Any(part => part.IsRight))
        {
            throw new UnreadableException(
                $"None of its options is marked correct. Write {CsvRow.Yes} under \"{CsvRow.Right}\".", item.Line);
        }

        return item with { Parts = parts.ToImmutable() };
    }

    private Item ReadQuestion()
    {
        var kind = ReadCell(CsvRow.Kind).ToLowerInvariant().Replace(' ', '-').Replace('_', '-');
        if (!Kinds.Contains(kind, StringComparer.Ordinal))
        {
            throw new UnreadableException(
                $"The kind \"{kind}\" is unknown. Kinds are {string.Join(", ", Kinds)}.", Line);
        }

        var tolerance = ReadCell(CsvRow.Tolerance);
        return new Item
        {
            Kind = kind,
            Line = Line,
            Id = ReadCell(CsvRow.Id),
            Title = ReadCell(CsvRow.Title),
            Prompt = ForeignMarkdown.FromCell(ReadCell(CsvRow.Text)),
            Explanation = ForeignMarkdown.FromCell(ReadCell(CsvRow.Explanation)),
            Tags = ReadLines(CsvRow.Tags),
            Unit = ReadCell(CsvRow.Unit),
            Tolerance = tolerance.Length > 0 ? ReadNumber(tolerance) : 0,
            Words = ReadLines(CsvRow.Words),
            Before = ReadLines(CsvRow.Before),
        };
    }

    private ItemPart ReadPart(string kind)
    {
        // Authors mark only the correct answers, so an empty cell means wrong. Steps and pairs are correct by default.
        var isJudged = kind is not (ItemKind.Order or ItemKind.Match);
        var right = CsvRow.Judgement(ReadCell(CsvRow.Right));
        if (isJudged && right is not (CsvRow.Yes or CsvRow.No or ""))
        {
            throw new UnreadableException(
                $"The column \"{CsvRow.Right}\" contains \"{right}\". Write {CsvRow.Yes} or {CsvRow.No}.", Line);
        }

        return new ItemPart(
            ReadText(kind, ReadCell(CsvRow.Text)),
            isJudged ? right == CsvRow.Yes : right != CsvRow.No,
            ForeignMarkdown.FromCell(ReadCell(CsvRow.Feedback)),
            ForeignMarkdown.FromCell(ReadCell(CsvRow.Partner)));
    }

    private string ReadText(string kind, string cell) => (kind, CsvRow.Judgement(cell)) switch
    {
        (ItemKind.Numeric, _) => BankItem.FormatNumber(ReadNumber(cell)),
        (ItemKind.TrueFalse, CsvRow.Yes) => "True",
        (ItemKind.TrueFalse, CsvRow.No) => "False",
        _ => ForeignMarkdown.FromCell(cell),
    };

    private string ReadCell(string column) => ReadCell(_row, column);

    private string ReadCell(TableRow row, string column) =>
        _columns.TryGetValue(column, out var index) ? CellEscaper.Unguard(row[index]).Trim() : "";

    private ImmutableArray<string> ReadLines(string column) =>
        [.. ReadCell(column).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];

    private decimal ReadNumber(string text) => CsvNumber.Read(text, hasDecimalComma, Line);
}
