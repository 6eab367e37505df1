using System.Text;
using System.Text.RegularExpressions;

namespace Interview.Exchange.Markup;

/// <summary>Reads texts in the four forms that Moodle knows (lib/weblib.php, <c>format_text</c>).</summary>
internal static partial class MoodleText
{
    /// <summary>A text as Markdown.</summary>
    /// <param name="form">The format's name in GIFT or Moodle XML. Unknown formats are treated as HTML.</param>
    /// <param name="lose">Receives a warning for each piece of skipped content.</param>
    /// <param name="keep">Imports the image at a URL, as in <see cref="ForeignHtml"/>.</param>
    public static string Read(string text, string? form, Action<string> lose, Func<string, string?> keep) => form switch
    {
        "markdown" => Markdown.FromHtml(Markdown.ToHtml(WithPictures(text, lose, keep)), lose),
        "plain" or "plain_text" => Markdown.FromPlain(text),
        "moodle" or "moodle_auto_format" => Markdown.FromHtml(WithBreaks(text.Trim()), lose, keep),
        _ => Markdown.FromHtml(text, lose, keep),
    };

    // The bank's Markdown shows pictures of its own only.
    private static string WithPictures(string text, Action<string> lose, Func<string, string?> keep) =>
        PictureRegex().Replace(text, picture =>
        {
            var words = picture.Groups["words"].Value;
            var address = picture.Groups["address"].Value;
            if (address.StartsWith('/'))
            {
                return picture.Value;
            }

            if (keep(address) is { } newAddress)
            {
                return $"![{words}]({newAddress})";
            }

            lose("A picture was skipped.");
            return words.Length > 0 ? $"\\[image: {words}]" : "\\[image]";
        });

    // Moodle's auto-format is HTML where a newline is a break, except next to a tag or in code.
    private static string WithBreaks(string text)
    {
        var html = new StringBuilder();
        var isCode = false;
        var previousLine = "";
        foreach (var (index, line) in text.Split('\n').Index())
        {
            if (index > 0)
            {
                html.Append(isCode ? "\n" : GetBreakBetween(previousLine, line));
            }

            html.Append(line);
            var start = FindLast(line, "<pre");
            var end = FindLast(line, "</pre");
            isCode = start > end || (isCode && end < 0);
            previousLine = line.TrimEnd();
        }

        return html.ToString();
    }

    private static string GetBreakBetween(string previousLine, string line)
    {
        var isNextToTag = previousLine.EndsWith('>') || line.AsSpan().TrimStart().StartsWith('<');
        return isNextToTag ? " " : "<br>";
    }

    private static int FindLast(string line, string tag) => line.LastIndexOf(tag, StringComparison.OrdinalIgnoreCase);

    [GeneratedRegex(
        @"!\[(?<words>[^\]]*)\]\(\s*(?<address>[^\s)]+)[^)]*\)",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex PictureRegex();
}
