using System.Text.RegularExpressions;
using Interview.Exchange.Limits;
using Interview.Exchange.Markup;
using Interview.Exchange.Unused;

namespace Interview.Exchange.Aiken;

/// <summary>Parses the extra lines below an answer, such as <c>ANSWER_EXPLANATION:</c>.</summary>
internal static partial class AikenRemarks
{
    /// <summary>The lines after an answer that belong to it, and not to the next question.</summary>
    /// <param name="lines">The trimmed lines of the file.</param>
    /// <param name="answer">The index of the answer line.</param>
    public static string[] ReadAfter(TextLines lines, int answer)
    {
        var end = answer + 1;
        for (var start = SkipBlankLines(lines, end); start < lines.Length; start = SkipBlankLines(lines, end))
        {
            var followsWithoutBlankLine = start == end;
            if (RemarkRegex().IsMatch(lines[start]))
            {
                end = start + 1;
            }
            else if (followsWithoutBlankLine && EndOfText(lines, start) is { } textEnd)
            {
                end = textEnd;
            }
            else
            {
                break;
            }
        }

        return lines[(answer + 1)..end];
    }

    /// <summary>Extracts the explanation, and reports other remarks, except scores, as skipped.</summary>
    /// <param name="remarks">The lines.</param>
    /// <param name="first">The line number of the first remark.</param>
    /// <param name="collector">Collects the warnings.</param>
    public static string Explanation(string[] remarks, int first, ImportCollector collector)
    {
        var words = new List<string>();
        var isExplaining = false;
        foreach (var (index, line) in remarks.Index().Where(line => line.Item.Length > 0))
        {
            var remark = RemarkRegex().Match(line);
            if (remark.Success)
            {
                isExplaining = remark.Groups["why"].Success;
            }

            if (isExplaining)
            {
                words.Add(line[remark.Length..]);
            }
            else if (!remark.Groups["score"].Success)
            {
                collector.Note(first + index, $"{ImportCollector.QuoteName(line)} follows the answer and was skipped.");
            }
        }

        return Markdown.FromPlain(string.Join(' ', words).Trim());
    }

    /// <summary>Lists the remarks. The <c>Content</c> of each is its text without the label.</summary>
    public static IEnumerable<SourceText> ListSource(string[] remarks, int first) => remarks.Select(
        (line, index) => new SourceText(first + index, line) { Content = line[RemarkRegex().Match(line).Length..] });

    private static int SkipBlankLines(TextLines lines, int start)
    {
        var found = lines.FindIndex(start, line => line.Length > 0);
        return found < 0 ? lines.Length : found;
    }

    // Null if options follow the text, which makes it a question.
    private static int? EndOfText(TextLines lines, int start)
    {
        var end = lines.FindIndex(start, line => line.Length == 0 || OptionOrAnswerRegex().IsMatch(line));
        if (end < 0)
        {
            return lines.Length;
        }

        var next = SkipBlankLines(lines, end);
        if (next < lines.Length && OptionOrAnswerRegex().IsMatch(lines[next]))
        {
            return null;
        }

        return end;
    }

    [GeneratedRegex(
        @"^((?<why>(answer[_ ])?explanation|(general[_ ])?feedback|rationale)|(?<score>score|points?|marks?)"
            + @"|tags?|hint|reference|source|difficulty)\s*[:：]\s*",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
            | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex RemarkRegex();

    // The first option, or an answer.
    [GeneratedRegex(@"^([Aa][.)]|(?i:answer)\s*[:：])", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex OptionOrAnswerRegex();
}
