using System.Text.RegularExpressions;

namespace Interview.Exchange.Csv;

/// <summary>Prevents formula injection in spreadsheet cells.</summary>
public static partial class CellEscaper
{
    private const char Mark = '\'';

    /// <summary>Escapes text that a spreadsheet would evaluate. Plain numbers are safe and stay numeric.</summary>
    internal static string Guard(string text) =>
        NeedsEscaping(text) && !PlainNumberRegex().IsMatch(text) ? $"{Mark}{text}" : text;

    /// <summary>The text without the guard.</summary>
    public static string Unguard(string text) =>
        text.StartsWith(Mark) && NeedsEscaping(text[1..]) ? text[1..] : text;

    private static bool NeedsEscaping(string text) =>
        text.Length > 0 && text[0] is '=' or '+' or '-' or '@' or '\t' or '\r' or Mark;

    [GeneratedRegex(
        @"^[+-]([0-9]+|[0-9]{1,3}(,[0-9]{3})+)(\.[0-9]+)?([eE][+-]?[0-9]+)?%?$",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex PlainNumberRegex();
}
