using System.Collections.Immutable;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Csv;

/// <summary>Reads the rows of a table into questions.</summary>
internal sealed class CsvItems(IEnumerator<TableRow> rows, bool hasDecimalComma, Intake intake)
{
    private static readonly ImmutableArray<string> Kinds = new CsvFormat().Capabilities.Kinds;

    private readonly Dictionary<string, int> _columns = new(StringComparer.Ordinal);
    private bool _hasRow;

    private int Line => _hasRow ? rows.Current.Number : 0;

    private bool IsPart => _hasRow && Cell(CsvRow.Kind).Length == 0;

    private bool IsEmpty => Cell(CsvRow.Text).Length + Cell(CsvRow.Partner).Length == 0;

    /// <summary>Reads the header and all rows.</summary>
    public static void Read(IEnumerable<TableRow> table, bool hasDecimalComma, Intake intake)
    {
        using var rows = table.GetEnumerator();
        new CsvItems(rows, hasDecimalComma, intake).Read();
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
                intake.Note(Line, $"The column \"{name}\" was skipped.");
            }
        }

        do
        {
            Next();
        }
        while (IsPart && IsEmpty);

        if (IsPart)
        {
            intake.Skip(Line, "This row isn't part of a question: no row above it has a kind.");
            SkipParts();
        }

        while (_hasRow)
        {
            var (line, title) = (Line, Cell(CsvRow.Title));
            intake.Take(line, title.Length > 0 ? title : Cell(CsvRow.Text), ReadItem);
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
        var item = Question();
        var parts = ImmutableArray.CreateBuilder<ItemPart>();
        for (Next(); IsPart; Next())
        {
            if (!IsEmpty)
            {
                parts.Add(Part(item.Kind));
            }
        }

        return parts.Count > 0 && item.Kind is ItemKind.SingleChoice or ItemKind.MultipleChoice
            && !parts.Any(part => part.IsRight)
            ? throw new UnreadableException(
                $"None of its options is marked correct. Write {CsvRow.Yes} under \"{CsvRow.Right}\".", item.Line)
            : item with { Parts = parts.ToImmutable() };
    }

    private Item Question()
    {
        var kind = Cell(CsvRow.Kind).ToLowerInvariant().Replace(' ', '-').Replace('_', '-');
        return !Kinds.Contains(kind, StringComparer.Ordinal)
            ? throw new UnreadableException(
                $"The kind \"{kind}\" is unknown. Kinds are {string.Join(", ", Kinds)}.", Line)
            : new Item
            {
                Kind = kind,
                Line = Line,
                Id = Cell(CsvRow.Id),
                Title = Cell(CsvRow.Title),
                Prompt = ForeignMarkdown.FromCell(Cell(CsvRow.Text)),
                Explanation = ForeignMarkdown.FromCell(Cell(CsvRow.Explanation)),
                Tags = Lines(CsvRow.Tags),
                Unit = Cell(CsvRow.Unit),
                Tolerance = Cell(CsvRow.Tolerance) is { Length: > 0 } tolerance ? Number(tolerance) : 0,
                Words = Lines(CsvRow.Words),
                Before = Lines(CsvRow.Before),
            };
    }

    private ItemPart Part(string kind)
    {
        // People mark only what is right.
        var isJudged = kind is not (ItemKind.Order or ItemKind.Match);
        var right = CsvRow.Judgement(Cell(CsvRow.Right));
        return isJudged && right is not (CsvRow.Yes or CsvRow.No or "")
            ? throw new UnreadableException(
                $"The column \"{CsvRow.Right}\" contains \"{right}\". Write {CsvRow.Yes} or {CsvRow.No}.", Line)
            : new ItemPart(
                Text(kind, Cell(CsvRow.Text)),
                isJudged ? right == CsvRow.Yes : right != CsvRow.No,
                ForeignMarkdown.FromCell(Cell(CsvRow.Feedback)),
                ForeignMarkdown.FromCell(Cell(CsvRow.Partner)));
    }

    private string Text(string kind, string cell) => (kind, CsvRow.Judgement(cell)) switch
    {
        (ItemKind.Numeric, _) => BankItem.Number(Number(cell)),
        (ItemKind.TrueFalse, CsvRow.Yes) => "True",
        (ItemKind.TrueFalse, CsvRow.No) => "False",
        _ => ForeignMarkdown.FromCell(cell),
    };

    private string Cell(string column) =>
        _columns.TryGetValue(column, out var index) ? Formula.Unguard(rows.Current[index]).Trim() : "";

    private ImmutableArray<string> Lines(string column) =>
        [.. Cell(column).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];

    private decimal Number(string text) => CsvNumber.Read(text, hasDecimalComma, Line);
}
