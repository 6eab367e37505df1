using System.Text.RegularExpressions;
using Interview.Exchange.Csv;
using Interview.Exchange.Items;
using Interview.Exchange.Markup;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Spreadsheets;

/// <summary>A table row that holds one whole question.</summary>
internal sealed partial class QuestionRow(TableRow row, ILookup<ColumnRole, int> columns)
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
        int[] correct = [.. GetCells(ColumnRole.Answer).SelectMany(key => AnswerKey.Parse(key, Options, style) ?? [])];
        return correct.Length > 0 ? [.. correct.Distinct()] : null;
    }

    public bool IsAmbiguous(KeyStyle first, KeyStyle second) =>
        FindCorrect(first) is { } indexes && FindCorrect(second) is { } other && !indexes.SequenceEqual(other);

    public Item ToItem(KeyStyle style, Action<string> lose)
    {
        if (Answer.Length == 0)
        {
            throw new UnreadableException("It has no answer.");
        }

        var tags = GetCells(ColumnRole.Tags)
            .SelectMany(cell => cell.Split([',', ';', '\n'], StringSplitOptions.TrimEntries))
            .Where(tag => tag.Length > 0);
        var item = new Item
        {
            Kind = ItemKind.Open,
            Line = row.Number,
            Title = GetText(ColumnRole.Title).ReplaceLineEndings(" "),
            Prompt = Convert(Prompt),
            Explanation = Convert(GetText(ColumnRole.Explanation)),
            Tags = [.. tags.Concat(GetLevelTag(lose)).Distinct(StringComparer.Ordinal)],
            Parts = [.. GetParts(style).Where(part => part.Text.Length > 0)],
        };
        if (item.Parts.Length > 1)
        {
            var isSingle = item.Parts.Count(part => part.IsRight) == 1;
            return item with { Kind = isSingle ? ItemKind.SingleChoice : ItemKind.MultipleChoice };
        }

        var isKey = style != KeyStyle.Text && AnswerKey.Parse(Answer, Options.ConvertAll(_ => "?"), style) is not null;
        if (HasOptions || isKey)
        {
            throw new UnreadableException("Its answer refers to an option, but it has fewer than two.");
        }

        return bool.TryParse(Answer, out _) ? item with { Kind = ItemKind.TrueFalse } : item with
        {
            Explanation = Sections.Join(
                (Sections.ModelAnswer, item.Parts.FirstOrDefault()?.Text ?? ""), (Sections.Why, item.Explanation)),
            Parts = [],
        };
    }

    private IEnumerable<ItemPart> GetParts(KeyStyle style)
    {
        var wrongCells = GetCells(ColumnRole.Wrong).ToList();
        var wrong = (wrongCells is [var list] && QuotedListRegex().IsMatch(list) ? SplitOptions(list) : wrongCells)
            .Select(text => new ItemPart(Convert(text), IsRight: false));
        if (!HasOptions)
        {
            return wrong.Prepend(new ItemPart(Convert(Answer)));
        }

        var correct = FindCorrect(style) ?? throw new UnreadableException(
            $"Its answer, {ImportCollector.QuoteName(Answer)}, matches no option. Answers are read as "
            + $"{AnswerKey.Describe(style)}.");
        return AnswerKey.RemoveLetters(Options)
            .Select((text, index) => new ItemPart(Convert(text), correct.Contains(index)))
            .Concat(wrong);
    }

    private string[] GetLevelTag(Action<string> lose)
    {
        var text = GetText(ColumnRole.Level);
        var level = text.ToLowerInvariant() switch
        {
            [>= '1' and <= '5'] => text,
            "junior" => "1",
            "easy" or "basic" or "beginner" or "mid" or "mid-level" => "2",
            "medium" or "moderate" or "intermediate" or "senior" => "3",
            "hard" or "difficult" or "advanced" or "staff" => "4",
            "expert" or "principal" => "5",
            _ => null,
        };
        if (level is null && text.Length > 0)
        {
            lose($"The level {ImportCollector.QuoteName(text)} was ignored. Use 1 to 5, or easy, medium, or hard.");
        }

        return level is null ? [] : [Label.Level + level];
    }

    // Cells are plain text, so that a*b*c and __init__ survive. Only backticks show that the author meant Markdown.
    private static string Convert(string cell) =>
        cell.AsSpan().Count('`') > 1 ? ForeignMarkdown.FromCell(cell) : Markdown.FromPlain(cell);

    private static IEnumerable<string> SplitOptions(string cell) => QuotedListRegex().Match(cell) is { Success: true }
        ? QuotedRegex().Matches(cell).Select(item => EscapeRegex().Replace(item.Value[1..^1], "${character}"))
        : cell.Split(
            "\n|;".FirstOrDefault(cell.Contains, ','),
            StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private IEnumerable<string> GetCells(ColumnRole role) => columns[role]
        .Select(column => row[column].EndsWith('\'') ? row[column] : Formula.Unguard(row[column]));

    private string GetText(ColumnRole role) => string.Join("\n\n", GetCells(role).Where(cell => cell.Length > 0));

    [GeneratedRegex("""^\[\s*["'].*["']\s*\]$""", RegexOptions.Singleline | RegexOptions.NonBacktracking)]
    private static partial Regex QuotedListRegex();

    [GeneratedRegex(
        """["](\\.|[^"\\])*"|'(\\.|[^'\\])*'""", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex QuotedRegex();

    [GeneratedRegex("""\\(?<character>["'\\])""", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex EscapeRegex();
}
