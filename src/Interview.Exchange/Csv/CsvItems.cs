using System.Collections.Immutable;
using CsvHelper;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Csv;

/// <summary>Reads the rows of a table into questions.</summary>
internal sealed class CsvItems(CsvReader table, CsvDialect dialect, Intake intake)
{
    private static readonly ImmutableArray<string> Kinds = new CsvFormat().Holding.Kinds;

    private readonly Dictionary<string, int> _columns = new(StringComparer.Ordinal);
    private bool _hasRow;

    private int Line => dialect.LinesBefore + (int)table.LineNumber;

    private bool IsPart => _hasRow && Cell(CsvRow.Kind).Length == 0;

    private bool IsEmpty => Cell(CsvRow.Text).Length + Cell(CsvRow.Partner).Length == 0;

    /// <summary>Reads the header and all rows.</summary>
    public void Read()
    {
        Next();
        for (var column = 0; _hasRow && column < table.FieldCount; column++)
        {
            var name = CsvDialect.NameOf(table.GetString(column));
            var isNew = name.Length > 0 && _columns.TryAdd(name, column);
            if (isNew && !CsvRow.Header.Contains(name, StringComparer.Ordinal))
            {
                intake.Note(Line, $"The column \"{name}\" was left out.");
            }
        }

        do
        {
            Next();
        }
        while (IsPart && IsEmpty);

        if (IsPart)
        {
            intake.LeaveOut(Line, "This row belongs to no question: none before it has a kind.");
            SkipParts();
        }

        while (_hasRow)
        {
            var (line, title) = (Line, Cell(CsvRow.Title));
            intake.Take(line, title.Length > 0 ? title : Cell(CsvRow.Text), Whole);
            if (Line == line)
            {
                Next();
            }

            SkipParts();
        }
    }

    private void Next()
    {
        try
        {
            _hasRow = table.Read();
        }
        catch (CsvFormatException e)
        {
            _hasRow = false;
            intake.LeaveOut(
                dialect.LinesBefore + (int)e.LineNumber,
                "This row cannot be read: a quotation mark is missing or stands in the wrong place. "
                + "The table ends here.");
        }
    }

    // What is left of a question that was left out.
    private void SkipParts()
    {
        while (IsPart)
        {
            Next();
        }
    }

    private Item Whole()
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
                $"None of its options is right. Write {CsvRow.Yes} under \"{CsvRow.Right}\".", item.Line)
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
                Prompt = Markdown.Of(Cell(CsvRow.Text)),
                Explanation = Markdown.Of(Cell(CsvRow.Explanation)),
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
                $"Under \"{CsvRow.Right}\" stands \"{right}\". Write {CsvRow.Yes} or {CsvRow.No}.", Line)
            : new ItemPart(
                Text(kind, Cell(CsvRow.Text)),
                isJudged ? right == CsvRow.Yes : right != CsvRow.No,
                Markdown.Of(Cell(CsvRow.Feedback)),
                Markdown.Of(Cell(CsvRow.Partner)));
    }

    private string Text(string kind, string cell) => (kind, CsvRow.Judgement(cell)) switch
    {
        (ItemKind.Numeric, _) => BankItem.Number(Number(cell)),
        (ItemKind.TrueFalse, CsvRow.Yes) => "True",
        (ItemKind.TrueFalse, CsvRow.No) => "False",
        _ => Markdown.Of(cell),
    };

    private string Cell(string column) =>
        _columns.TryGetValue(column, out var index) && index < table.FieldCount
            ? Formula.Unguard(table.GetString(index)).Trim()
            : "";

    private ImmutableArray<string> Lines(string column) =>
        [.. Cell(column).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)];

    private decimal Number(string text) => CsvNumber.Read(text, dialect.HasDecimalComma, Line);
}
