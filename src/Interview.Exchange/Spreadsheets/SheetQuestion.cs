using System.Text.RegularExpressions;
using Interview.Exchange.Csv;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Spreadsheets;

/// <summary>A table row that holds one whole question.</summary>
internal sealed partial class SheetQuestion(TableRow row, ILookup<ColumnRole, int> columns)
{
    public string Prompt => GetText(ColumnRole.Question);

    public bool HasOptions => Options.Exists(option => option.Length > 0);

    /// <summary>Whether the row is unfilled, like the numbered rows of a template.</summary>
    public bool IsBlank => Prompt.Length == 0 && Answer.Length == 0 && !HasOptions;

    private string Answer => GetText(ColumnRole.Answer);

    private List<string> Options =>
        field ??= [.. GetCells(ColumnRole.Option), .. GetCells(ColumnRole.Options).SelectMany(SplitOptions)];

    /// <summary>The indexes of the correct options, or null if the answer doesn't fit the style.</summary>
    public int[]? FindCorrect(KeyStyle style)
    {
        var keys = columns[ColumnRole.Answer].Where(column => GetCell(column).Length > 0)
            .Select(column => ParseKey(column, style))
            .ToList();
        var isWhole = keys.Count > 0 && keys.TrueForAll(key => key.Length > 0);
        return isWhole ? [.. keys.SelectMany(key => key).Distinct()] : null;
    }

    public bool IsAmbiguous(KeyStyle first, KeyStyle second) =>
        FindCorrect(first) is { } indexes && FindCorrect(second) is { } other && !indexes.SequenceEqual(other);

    public Item ToItem(KeyStyle style, Action<string> lose)
    {
        var item = ReadQuestion(style);
        if (!HasOptions && item.RefersToPositions)
        {
            // In the columns' order, the correct answer would always come first.
            lose("An option refers to other options, but the columns don't give their order. Check it.");

            // Options such as "All of the above" go last.
            var parts = item.Parts.OrderBy(part => OptionReferences.Any([part.Text], []));
            item = item with { Parts = [.. parts.ThenBy(part => part.Text, StringComparer.Ordinal)] };
        }

        return new RowDetails(this, lose).AddTo(item);
    }

    public IEnumerable<string> GetCells(ColumnRole role) => columns[role].Select(GetCell);

    public string GetText(ColumnRole role) => string.Join("\n\n", GetCells(role).Where(cell => cell.Length > 0));

    // In a cell that also ends with an apostrophe, a leading one is a quotation mark, not a formula guard.
    private string GetCell(int column) => row[column].EndsWith('\'') ? row[column] : CellEscaper.Unguard(row[column]);

    private int[] ParseKey(int column, KeyStyle style)
    {
        var key = GetCell(column);
        var isOptionText = Options.Contains(key, StringComparer.Ordinal);
        if (style == KeyStyle.Text && !isOptionText && FindByValue(column) is { } index)
        {
            return [index];
        }

        return AnswerKey.Parse(key, Options, style) ?? [];
    }

    /// <summary>Finds the one option that's the key's number in another format, such as 86,400 for 86400.</summary>
    private int? FindByValue(int keyColumn)
    {
        if (GetNumber(keyColumn, GetCell(keyColumn)) is not { } key)
        {
            return null;
        }

        var optionColumns = columns[ColumnRole.Option].ToList();
        var matches = Enumerable.Range(0, Options.Count).Where(index =>
        {
            var column = index < optionColumns.Count ? optionColumns[index] : -1;
            return IsKey(GetNumber(column, Options[index])) || IsKey(ShownNumber.Parse(Options[index]));
        });
        return matches.ToList() is [var only] ? only : null;

        bool IsKey(double? number) => number is { } value && ShownNumber.AreEqual(value, key);
    }

    private double? GetNumber(int column, string text) =>
        row.Numbers.GetValueOrDefault(column)?.Value ?? ShownNumber.Parse(text);

    private Item ReadQuestion(KeyStyle style)
    {
        if (Answer.Length == 0 && !HasOptions && GetText(ColumnRole.Wrong).Length > 0)
        {
            throw new UnreadableException("It has no answer.");
        }

        var item = new Item
        {
            Kind = ItemKind.Open,
            Line = row.Number,
            Title = GetText(ColumnRole.Title).ReplaceLineEndings(" "),
            Prompt = Convert(Prompt),
            Explanation = Convert(GetText(ColumnRole.Explanation)),
            Parts = [.. GetParts(style).Where(part => part.Text.Length > 0)],
        };
        if (item.Parts.Length > 1)
        {
            var isSingle = item.Parts.Count(part => part.IsRight) <= 1;
            item = item with { Kind = isSingle ? ItemKind.SingleChoice : ItemKind.MultipleChoice };
            return HasOptions && FindCorrect(style) is null ? AddRestOfKey(item, style) : item;
        }

        if (HasOptions || AnswerLooksLikeKey(style))
        {
            throw new UnreadableException("Its answer refers to an option, but it has fewer than two.");
        }

        if (bool.TryParse(Answer, out _))
        {
            return item with { Kind = ItemKind.TrueFalse };
        }

        return item with
        {
            Explanation = Sections.Join(
                (Sections.ModelAnswer, item.Parts.FirstOrDefault()?.Text ?? ""), (Sections.Why, item.Explanation)),
            Parts = [],
        };
    }

    /// <summary>
    /// Keeps what a key says besides its options, and holds the question unless that's plainly a reason.
    /// </summary>
    private Item AddRestOfKey(Item item, KeyStyle style)
    {
        if (Answer.Length == 0)
        {
            return item with { Doubts = [Doubt.NoKey] };
        }

        var key = AnswerKey.Read(Answer, Options, style);
        var isStarted = key.Indexes.Length > 0;
        var doubt = new Doubt(isStarted ? AnswerKey.PartlyRead : AnswerKey.NotRead, Answer) { IsAboutKey = true };
        return item with
        {
            Explanation = isStarted ? Sections.Explain(item.Explanation, Convert(key.Rest)) : item.Explanation,
            Doubts = key.IsExplained ? [] : [doubt],
        };
    }

    // Parsing rejects a key that refers to an empty option, so each option gets placeholder text.
    private bool AnswerLooksLikeKey(KeyStyle style) =>
        style != KeyStyle.Text
        && GetText(ColumnRole.Type).Length == 0
        && AnswerKey.Parse(Answer, Options.ConvertAll(_ => "?"), style) is not null;

    private IEnumerable<ItemPart> GetParts(KeyStyle style)
    {
        var wrongCells = GetCells(ColumnRole.Wrong).ToList();
        var isOneQuotedList = wrongCells.Count == 1 && QuotedListRegex().IsMatch(wrongCells[0]);
        var wrongTexts = isOneQuotedList ? SplitOptions(wrongCells[0]) : wrongCells;
        var wrong = wrongTexts.Select(text => new ItemPart(Convert(text), IsRight: false));
        if (!HasOptions)
        {
            return wrong.Prepend(new ItemPart(Convert(Answer)));
        }

        var correct = FindCorrect(style) ?? AnswerKey.Read(Answer, Options, style).Indexes;
        return AnswerKey.RemoveLetters(Options)
            .Select((text, index) => new ItemPart(Convert(text), correct.Contains(index)))
            .Concat(wrong);
    }

    public static string Convert(string cell) =>
        ForeignMarkdown.IsMarkdown(cell) ? ForeignMarkdown.FromCell(cell) : Markdown.FromPlain(cell);

    private static IEnumerable<string> SplitOptions(string cell)
    {
        if (QuotedListRegex().IsMatch(cell))
        {
            return QuotedRegex().Matches(cell).Select(item => EscapeRegex().Replace(item.Value[1..^1], "${character}"));
        }

        const string PreferredSeparators = "\n|;";
        var separator = PreferredSeparators.FirstOrDefault(cell.Contains, defaultValue: ',');
        return cell.Split(separator, StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
    }

    [GeneratedRegex("""^\[\s*["'].*["']\s*\]$""", RegexOptions.Singleline | RegexOptions.NonBacktracking)]
    private static partial Regex QuotedListRegex();

    [GeneratedRegex(
        """["](\\.|[^"\\])*"|'(\\.|[^'\\])*'""", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex QuotedRegex();

    [GeneratedRegex("""\\(?<character>["'\\])""", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex EscapeRegex();
}
