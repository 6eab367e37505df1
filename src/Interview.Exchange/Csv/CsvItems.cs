using System.Collections.Immutable;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Csv;

/// <summary>Reads the rows of a table into questions.</summary>
internal sealed class CsvItems(IEnumerator<TableRow> rows, bool hasDecimalComma, ImportCollector collector)
{
    private static readonly ImmutableArray<string> Kinds = new CsvFormat().Capabilities.Kinds;

    private readonly Dictionary<string, int> _columns = new(StringComparer.Ordinal);
    private bool _hasRow;

    private int Line => _hasRow ? rows.Current.Number : 0;

    private bool IsPart => _hasRow && ReadCell(CsvRow.Kind).Length == 0;

    private bool IsEmpty => ReadCell(CsvRow.Text).Length + ReadCell(CsvRow.Partner).Length == 0;

    /// <summary>Reads the header and all rows.</summary>
    public static void Read(IEnumerable<TableRow> table, bool hasDecimalComma, ImportCollector collector)
    {
        using var rows = table.GetEnumerator();
        new CsvItems(rows, hasDecimalComma, collector).Read();
    }

    private void Read()
    {
        Next();
        for (var column = 0; _hasRow && column < rows.Current.Cells.Count; column++)
        {
            var name = CsvDialect.NameOf(rows.Current[column]);
            var isNew = name.Length > 0 && _columns.TryAdd(name, column);
            if (isNew && !CsvRow.Header.Contains(name, StringComparer.Ordinal))
            {
                collector.Note(Line, $"The column \"{name}\" was skipped.");
            }
        }

        do
        {
            Next();
        }
        while (IsPart && IsEmpty);

        if (IsPart)
        {
            collector.Skip(Line, "This row isn't part of a question: no row above it has a kind.");
            SkipParts();
        }

        while (_hasRow)
        {
            var (line, title) = (Line, ReadCell(CsvRow.Title));
            collector.Take(line, title.Length > 0 ? title : ReadCell(CsvRow.Text), ReadItem);
            if (Line == line)
            {
                Next();
            }

            SkipParts();
        }
    }

    private void Next() => _hasRow = rows.MoveNext();

    // Skips the remaining rows of a skipped question.
    private void SkipParts()
    {
        while (IsPart)
        {
            Next();
        }
    }

    private Item ReadItem()
    {
        var item = ReadQuestion();
        var parts = ImmutableArray.CreateBuilder<ItemPart>();
        for (Next(); IsPart; Next())
        {
            if (!IsEmpty)
            {
                parts.Add(ReadPart(item.Kind));
            }
        }

        return parts.Count > 0 && item.Kind is ItemKind.SingleChoice or ItemKind.MultipleChoice
            && !parts.Any(part => part.IsRight)
            ? throw new UnreadableException(
                $"None of its options is marked correct. Write {CsvRow.Yes} under \"{CsvRow.Right}\".", item.Line)
            : item with { Parts = parts.ToImmutable() };
    }

    private Item ReadQuestion()
    {
        var kind = ReadCell(CsvRow.Kind).ToLowerInvariant().Replace(' ', '-').Replace('_', '-');
        return !Kinds.Contains(kind, StringComparer.Ordinal)
            ? throw new UnreadableException(
                $"The kind \"{kind}\" is unknown. Kinds are {string.Join(", ", Kinds)}.", Line)
            : new Item
            {
                Kind = kind,
                Line = Line,
                Id = ReadCell(CsvRow.Id),
                Title = ReadCell(CsvRow.Title),
                Prompt = ForeignMarkdown.FromCell(ReadCell(CsvRow.Text)),
                Explanation = ForeignMarkdown.FromCell(ReadCell(CsvRow.Explanation)),
                Tags = ReadLines(CsvRow.Tags),
                Unit = ReadCell(CsvRow.Unit),
                Tolerance = ReadCell(CsvRow.Tolerance) is { Length: > 0 } tolerance ? ReadNumber(tolerance) : 0,
                Words = ReadLines(CsvRow.Words),
                Before = ReadLines(CsvRow.Before),
            };
    }

    private ItemPart ReadPart(string kind)
    {
        // People mark only what is right.
        var isJudged = kind is not (ItemKind.Order or ItemKind.Match);
        var right = CsvRow.Judgement(ReadCell(CsvRow.Right));
        return isJudged && right is not (CsvRow.Yes or CsvRow.No or "")
            ? throw new UnreadableException(
                $"The column \"{CsvRow.Right}\" contains \"{right}\". Write {CsvRow.Yes} or {CsvRow.No}.", Line)
            : new ItemPart(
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

    private string ReadCell(string column) =>
        _columns.TryGetValue(column, out var index) ? Formula.Unguard(rows.Current[index]).Trim() : "";

    private ImmutableArray<string> ReadLines(string column) =>
        [.. ReadCell(column).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];

    private decimal ReadNumber(string text) => CsvNumber.Read(text, hasDecimalComma, Line);
}
