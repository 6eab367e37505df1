using System.Collections.Immutable;
using Interview.Questions.Mocks;

namespace Interview.Playback.Diagrams;

/// <summary>Measures diagram text at the font sizes set in diagram.css.</summary>
internal static class DiagramTextMetrics
{
    public const int LineHeight = 14;

    private const double NameSize = 13;
    private const double NoteSize = 11.5;
    private const char FirstCjkCharacter = '\u2e80';

    public static int MeasureName(string text) => MeasureText(text, NameSize);

    /// <summary>The width of the longest note or label that any step shows.</summary>
    public static int MeasureWidest(ImmutableArray<DiagramMention> mentions) =>
        mentions.Max(mention => MeasureText(mention.Words, NoteSize));

    /// <summary>Wraps a name to the given width. A word that's too long gets its own line.</summary>
    public static ImmutableArray<string> WrapLines(string name, int width)
    {
        var lines = new List<string>();
        foreach (var word in name.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            var fitsOnLastLine = lines.Count > 0 && MeasureName($"{lines[^1]} {word}") <= width;
            if (fitsOnLastLine)
            {
                lines[^1] += $" {word}";
            }
            else
            {
                lines.Add(word);
            }
        }

        return [.. lines];
    }

    private static int MeasureText(string text, double size) => (int)Math.Ceiling(size * text.Sum(GetRelativeWidth));

    /// <summary>The server has no fonts, so this uses Inter's character widths, rounded up.</summary>
    private static double GetRelativeWidth(char letter) => letter switch
    {
        'i' or 'j' or 'l' or 'I' or ' ' or '.' or ',' or ':' or '\'' => 0.28,
        'f' or 'r' or 't' or '/' or '-' or '1' => 0.4,
        'm' or 'w' or 'M' or 'W' or '%' or >= FirstCjkCharacter => 0.94,
        >= 'A' and <= 'Z' => 0.7,
        >= 'a' and <= 'z' => 0.59,
        _ => 0.64,
    };
}
