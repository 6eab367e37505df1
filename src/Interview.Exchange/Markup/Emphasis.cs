using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Markup;

/// <summary>Writes bold and italic delimiters that Markdown will parse correctly.</summary>
/// <remarks>
/// Whether asterisks are delimiters depends on the adjacent characters (CommonMark, "left-flanking delimiter run"), so
/// private use characters act as placeholders until the line is complete.
/// </remarks>
internal static partial class Emphasis
{
    private const char BoldStart = '\uE110';
    private const char BoldEnd = '\uE111';
    private const char ItalicsStart = '\uE112';
    private const char ItalicsEnd = '\uE113';

    /// <summary>Determines whether a character is a placeholder, which input text must not contain.</summary>
    public static bool IsMark(char letter) => letter is >= BoldStart and <= ItalicsEnd;

    /// <summary>Words in bold.</summary>
    public static string Bold(string words) => $"{BoldStart}{words}{BoldEnd}";

    /// <summary>Words in italics.</summary>
    public static string Italics(string words) => $"{ItalicsStart}{words}{ItalicsEnd}";

    /// <summary>Replaces placeholders with asterisks, dropping only the pairs that wouldn't parse.</summary>
    public static string Write(string line)
    {
        // Move trailing punctuation out of the emphasis: "**Note:**call" isn't bold, but "**Note**:call" is.
        var text = EndBeforeLetterRegex().Replace(AdjacentRunsRegex().Replace(line, ""), "${end}${sign}${next}");
        var isValid = FindValidMarks(text);
        var written = new StringBuilder(text.Length);
        foreach (var (index, letter) in text.Index())
        {
            if (!IsMark(letter))
            {
                written.Append(letter);
            }
            else if (isValid[index])
            {
                written.Append(letter is BoldStart or BoldEnd ? "**" : "*");
            }
        }

        return written.ToString();
    }

    private static bool[] FindValidMarks(string text)
    {
        var isValid = new bool[text.Length];
        var open = new Stack<int>();
        foreach (var (index, letter) in text.Index())
        {
            if (letter is BoldStart or ItalicsStart)
            {
                open.Push(index);
            }
            else if (letter is BoldEnd or ItalicsEnd && open.TryPop(out var start))
            {
                var isValidPair = index > start + 1
                    && Flanks(outside: GetNeighbor(text, start, step: -1), inside: GetNeighbor(text, start, step: 1))
                    && Flanks(outside: GetNeighbor(text, index, step: 1), inside: GetNeighbor(text, index, step: -1));
                isValid[start] = isValidPair;
                isValid[index] = isValidPair;
            }
        }

        return isValid;
    }

    private static char GetNeighbor(string text, int index, int step)
    {
        do
        {
            index += step;
        }
        while (index >= 0 && index < text.Length && IsMark(text[index]));
        return index >= 0 && index < text.Length ? text[index] : ' ';
    }

    private static bool Flanks(char outside, char inside) =>
        !char.IsWhiteSpace(inside) && (!IsSign(inside) || char.IsWhiteSpace(outside) || IsSign(outside));

    private static bool IsSign(char letter) => char.IsPunctuation(letter) || char.IsSymbol(letter);

    // Merges adjacent runs of the same emphasis.
    [GeneratedRegex(@"\uE111\uE110|\uE113\uE112", RegexOptions.NonBacktracking)]
    private static partial Regex AdjacentRunsRegex();

    [GeneratedRegex(
        @"(?<sign>[:;,.!?：，。！？]+)(?<end>[\uE111\uE113]+)(?<next>[\p{L}\p{N}])",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex EndBeforeLetterRegex();
}
