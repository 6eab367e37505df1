using System.Diagnostics.CodeAnalysis;

namespace Interview.Data.Hiring;

/// <summary>Validates user text that appears in emails, such as candidate, team, and assessment names.</summary>
public static class EmailedNames
{
    private const char LineSeparator = '\u2028';
    private const char ParagraphSeparator = '\u2029';

    /// <summary>
    /// Determines whether a name is a single line without a URL, so it can't inject content into emails.
    /// </summary>
    public static bool IsPlain([NotNullWhen(true)] string? name) =>
        !string.IsNullOrWhiteSpace(name)
        && !name.Contains("://", StringComparison.Ordinal)
        && !name.Trim().Any(letter => char.IsControl(letter) || letter is LineSeparator or ParagraphSeparator);

    /// <summary>Determines whether custom text can be emailed: it may span lines, but can't contain a URL.</summary>
    /// <param name="text">The text; may be empty.</param>
    /// <param name="maxLength">The maximum length, in characters.</param>
    public static bool IsText(string text, int maxLength) =>
        text.Length <= maxLength
        && !text.Contains("://", StringComparison.Ordinal)
        && !text.Contains("www.", StringComparison.OrdinalIgnoreCase)
        && !text.Any(letter => char.IsControl(letter) && letter is not ('\n' or '\t'));
}
