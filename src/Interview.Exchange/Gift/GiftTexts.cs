using System.Text.RegularExpressions;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Gift;

/// <summary>Reads the texts of a question.</summary>
/// <param name="form">The default text format, as in <see cref="MoodleText"/>.</param>
/// <param name="lose">Receives a warning for each piece of skipped content.</param>
/// <param name="keep">Imports the image at a URL, as in <see cref="ForeignHtml"/>.</param>
internal sealed partial class GiftTexts(string form, Action<string> lose, Func<string, string?> keep)
{
    /// <summary>Splits text into its format prefix, if any, and the rest.</summary>
    public static (string? Form, string Text) Split(string text)
    {
        var prefix = FormatPrefixRegex().Match(text);
        return (prefix.Success ? prefix.Groups["form"].Value : null, text[prefix.Length..]);
    }

    /// <summary>A text as Markdown.</summary>
    public string Read(string text)
    {
        var (declaredForm, words) = Split(text);
        return MoodleText.Read(GiftText.Restore(words).Trim(), declaredForm ?? form, lose, keep);
    }

    /// <summary>Reads a drop-down choice, which has no format prefix: Moodle treats it as HTML.</summary>
    public string ReadWords(string text) => Markdown.FromHtml(GiftText.Restore(text).Trim(), lose, keep);

    [GeneratedRegex(
        @"^\s*\[(?<form>markdown|html|plain|moodle)\]\s*",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex FormatPrefixRegex();
}
