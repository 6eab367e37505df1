using Interview.Exchange.Prompts;
using Interview.Exchange.Tables;

namespace Interview.Exchange.Spreadsheets;

/// <summary>Detects a table's header, column roles, and key style, and reports where it had to guess.</summary>
internal static class LayoutDetector
{
    private const int SampleRows = 40;
    private const int MaxOptions = 9;

    /// <summary>The columns that a choice question needs after its prompt: two options and a key.</summary>
    private const int MinColumnsForChoice = 3;

    /// <summary>The share of rows that must fit a guess. The rest may have typos.</summary>
    private const double MinShare = 0.8;

    public static int FindHeader(Table table)
    {
        var sample = table.Rows.Take(SampleRows).ToList();
        var index = sample.FindIndex(ColumnNames.IsHeader);
        if (index >= 0)
        {
            return index;
        }

        return sample.FindIndex(row => row.Cells.Count == table.ColumnCount && ColumnNames.NamesQuestion(row));
    }

    public static SheetLayout Detect(Table table, SheetOptions options)
    {
        var sample = table.Rows.Take(SampleRows).ToList();
        var header = options.HeaderRow is { } number
            ? sample.FindIndex(row => row.Number == number)
            : FindHeader(table);
        if (options.HeaderRow > 0 && header < 0)
        {
            throw new UnreadableException($"The header must be one of the first {SampleRows} rows with content.");
        }

        var layout = new SheetLayout([.. sample], header, [.. options.Roles ?? []]);
        if (options.Roles is null)
        {
            layout = DetectRoles(layout, sample[(header + 1)..], table.ColumnCount);
        }

        return options.KeyStyle is { } style ? layout with { KeyStyle = style } : DetectKeyStyle(table, layout);
    }

    private static SheetLayout DetectRoles(SheetLayout layout, List<TableRow> rows, int columnCount)
    {
        if (layout.Header is { } names && (ColumnNames.IsHeader(names) || ColumnNames.NamesQuestion(names)))
        {
            layout = layout with { Roles = [.. ColumnNames.GetRoles(names, columnCount)] };
            var mayHaveUnrecognizedAnswer =
                !layout.Roles.Contains(ColumnRole.Answer) && layout.Roles[^1] == ColumnRole.Ignore;
            if (mayHaveUnrecognizedAnswer)
            {
                return layout with { Warnings = ["No answer column was recognized. If there is one, choose it."] };
            }

            return layout;
        }

        return layout with
        {
            Roles = [.. GuessRoles(rows, columnCount)],
            Warnings = ["No column names were recognized. Check the columns, and whether row 1 is a header."],
        };
    }

    // The style is decided for the whole column: among the options 0, 1, and 2, the answer "2" could mean anything.
    private static SheetLayout DetectKeyStyle(Table table, SheetLayout layout)
    {
        var columns = layout.GetColumns();
        var rows = table.Rows.Skip(layout.HeaderIndex + 1)
            .Select(row => new SheetQuestion(row, columns))
            .Where(row => row.HasOptions);
        if (!rows.Any())
        {
            return layout;
        }

        var styles = Enum.GetValues<KeyStyle>()
            .Select(style => (Style: style, Count: rows.Count(row => row.FindCorrect(style) is not null)))
            .OrderByDescending(style => style.Count)
            .ToList();
        var best = styles[0];
        var warnings =
            from other in styles.Skip(1)
            where other.Count >= best.Count * MinShare && rows.Any(row => row.IsAmbiguous(best.Style, other.Style))
            select $"The answers were read as {AnswerKey.Describe(best.Style)}, but they could also be "
                + $"{AnswerKey.Describe(other.Style)}. Check them.";
        return layout with { KeyStyle = best.Style, Warnings = layout.Warnings.AddRange(warnings) };
    }

    private static ColumnRole[] GuessRoles(List<TableRow> rows, int columnCount)
    {
        var roles = new ColumnRole[columnCount];
        var used = Enumerable.Range(0, columnCount).Where(column => IsAtLeastHalfFilled(rows, column)).ToList();
        if (used is [var only] && IsMostlyQuestions(rows, only))
        {
            roles[only] = ColumnRole.Question;
        }

        if (used.Count < 2)
        {
            return roles;
        }

        // The most question marks win. In a tie, a column of text beats a column of numbers.
        var question = used.SkipLast(1).MaxBy(column => (CountQuestionMarks(rows, column), IsMostlyText(rows, column)));
        roles[question] = ColumnRole.Question;
        var rest = used.FindAll(column => column > question);
        if (rest.Count < MinColumnsForChoice)
        {
            Array.Fill(roles, ColumnRole.Answer, question + 1, columnCount - question - 1);
            return roles;
        }

        foreach (var (key, choices) in ListKeyGuesses(rest))
        {
            if (IsKey(rows, key, choices))
            {
                var end = key > choices[0] ? key : columnCount;
                Array.Fill(roles, ColumnRole.Option, choices[0], end - choices[0]);
                roles[key] = ColumnRole.Answer;
                break;
            }
        }

        return roles;
    }

    private static bool IsAtLeastHalfFilled(List<TableRow> rows, int column) =>
        rows.Count(row => row[column].Length > 0) * 2 >= rows.Count;

    private static bool IsMostlyQuestions(List<TableRow> rows, int column) =>
        rows.Count(row => PromptSyntax.Asks(row[column])) * 2 > rows.Count;

    private static bool IsMostlyText(List<TableRow> rows, int column) =>
        rows.Count(row => !row[column].All(char.IsDigit)) * 2 > rows.Count;

    private static int CountQuestionMarks(List<TableRow> rows, int column) =>
        rows.Count(row => row[column].AsSpan().ContainsAny('?', '？'));

    // The key comes right after the options, or right before them.
    private static IEnumerable<(int Key, List<int> Choices)> ListKeyGuesses(List<int> columns)
    {
        for (var optionCount = 2; optionCount <= MaxOptions && optionCount < columns.Count; optionCount++)
        {
            yield return (columns[optionCount], columns[..optionCount]);
        }

        yield return (columns[0], columns[1..]);
    }

    private static bool IsKey(List<TableRow> rows, int key, List<int> options)
    {
        var minRows = Math.Max(1, (rows.Count - 1) * MinShare);
        return Enum.GetValues<KeyStyle>().Any(style => rows.Count(row => Fits(row, style)) >= minRows);

        bool Fits(TableRow row, KeyStyle style) =>
            AnswerKey.Parse(row[key], options.ConvertAll(column => row[column]), style) is not null;
    }
}
