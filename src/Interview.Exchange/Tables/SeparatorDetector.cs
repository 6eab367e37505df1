using System.Text.RegularExpressions;

namespace Interview.Exchange.Tables;

/// <summary>Finds the separator that splits the first rows of a text most evenly.</summary>
/// <remarks>CsvHelper's own detection takes the commas in a title or in questions for separators.</remarks>
internal static partial class SeparatorDetector
{
    private const int SampleLength = 64 * 1024;
    private const int SampleRows = 100;

    /// <summary>The separator. It's a tab if the text has only one column.</summary>
    public static char Detect(string text)
    {
        var sample = text[..Math.Min(text.Length, SampleLength)];
        var lines = QuotedCellRegex().Replace(sample, "${before}cell").Split('\n')
            .Where(line => !string.IsNullOrWhiteSpace(line))
            .Take(SampleRows)
            .ToList();

        // In a tie, the character that's rarer in prose wins.
        return "\t|;,".MaxBy(separator => Score(CountCells(lines, separator)));
    }

    private static List<int> CountCells(List<string> lines, char separator) =>
        lines.ConvertAll(line => line.AsSpan().Count(separator) + 1);

    private static int Score(List<int> cellCounts)
    {
        var belowTitle = cellCounts.SkipWhile(count => count == 1).ToList();
        var splitRows = belowTitle.FindAll(count => count > 1);
        var hasTitle = belowTitle.Count < cellCounts.Count;
        var splitsFewRows = splitRows.Count == 1 || splitRows.Count * 2 <= belowTitle.Count;
        var isPunctuation = hasTitle && splitsFewRows;
        if (splitRows.Count == 0 || isPunctuation)
        {
            return 0;
        }

        var rowsWithUsualCount = splitRows.CountBy(count => count).Max(group => group.Value);
        return splitRows.Count + rowsWithUsualCount;
    }

    [GeneratedRegex("""(?<before>^|[\t|;,\n]) *"([^"]|"")*["]""",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex QuotedCellRegex();
}
