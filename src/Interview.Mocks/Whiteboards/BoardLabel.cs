using System.Collections.Immutable;

namespace Interview.Mocks.Whiteboards;

/// <summary>Whiteboard text, split into lines because SVG doesn't wrap text.</summary>
/// <param name="Name">The words in one line.</param>
/// <param name="Area">The box around them.</param>
/// <param name="Lines">The lines, each with its baseline's y-coordinate.</param>
public sealed record BoardLabel(string Name, BoardArea Area, ImmutableArray<(string Text, double Y)> Lines)
{
    private const int MaxLength = 200;
    private const double LineHeight = 18;
    private const double BaselineOffset = 13;

    /// <summary>An average character width, because the server can't measure text.</summary>
    private const double CharWidth = 7.6;

    private const double StandaloneWidth = 330;
    private const double Padding = 10;

    /// <summary>Identifies a box across edits. Empty for a text.</summary>
    public string Id { get; init; } = "";

    /// <summary>What a box is drawn as: "database", "queue", or "cache"; null for a plain box or a text.</summary>
    public string? Shape { get; init; }

    /// <summary>The words with the line breaks that were typed.</summary>
    public string Text { get; init; } = Name;

    /// <summary>The x-coordinate on which the lines are centered.</summary>
    public double MiddleX => BoardShapes.GetLabelArea(Area, Shape).MiddleX;

    /// <summary>The name for use in a sentence or a small box.</summary>
    internal string Shorten(int maxLength) => Name switch
    {
        "" => "Unnamed box",
        _ when Name.Length > maxLength => $"{string.Concat(Name.EnumerateRunes().Take(maxLength)).TrimEnd()}…",
        _ => Name,
    };

    /// <summary>Creates a label centered in a box.</summary>
    internal static BoardLabel CreateInBox(BoardArea area, string text, string? shape = null)
    {
        var inside = BoardShapes.GetLabelArea(area, shape);
        var lines = Wrap(text, inside.Width - (2 * Padding));
        var top = inside.MiddleY - (lines.Count * LineHeight / 2);
        return new BoardLabel(NormalizeName(text), area, PositionLines(lines, top))
        {
            Shape = shape,
            Text = Truncate(text),
        };
    }

    /// <summary>Creates standalone text.</summary>
    internal static BoardLabel CreateStandalone(double x, double y, string text)
    {
        var lines = Wrap(text, StandaloneWidth);
        var width = lines.Select(line => line.Length * CharWidth).DefaultIfEmpty(0).Max();
        return new BoardLabel(
            NormalizeName(text), new BoardArea(x, y, width, lines.Count * LineHeight), PositionLines(lines, y));
    }

    private static ImmutableArray<(string Text, double Y)> PositionLines(List<string> lines, double top) =>
        [.. lines.Select((line, number) => (line, top + (number * LineHeight) + BaselineOffset))];

    internal static string NormalizeName(string text) =>
        string.Join(' ', Truncate(text).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static string Truncate(string text) => text[..Math.Min(text.Length, MaxLength)];

    /// <summary>Breaks at spaces, and within a word only where it is wider than a line.</summary>
    private static List<string> Wrap(string text, double width)
    {
        var maxLength = Math.Max(1, (int)(width / CharWidth));
        var lines = new List<string>();
        foreach (var paragraph in Truncate(text).Split('\n'))
        {
            var line = "";
            foreach (var word in paragraph.Split(' ').SelectMany(word => word.Chunk(maxLength)))
            {
                if (line.Length > 0 && line.Length + 1 + word.Length > maxLength)
                {
                    lines.Add(line);
                    line = "";
                }

                line = line.Length == 0 ? new string(word) : $"{line} {new string(word)}";
            }

            lines.Add(line);
        }

        return lines;
    }
}
