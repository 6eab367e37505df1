using Interview.Playback.Formatting;

namespace Interview.Mocks.Whiteboards;

/// <summary>Builds the SVG paths of whiteboard boxes, matching board/shapes.js.</summary>
public static class BoardShapes
{
    /// <summary>A cylinder.</summary>
    internal const string Database = "database";

    /// <summary>A box with slots at its end.</summary>
    internal const string Queue = "queue";

    /// <summary>A box with a lightning bolt.</summary>
    internal const string Cache = "cache";

    private const double LidRadius = 9;
    private const double SlotWidth = 9;
    private const double BoltSpace = 16;

    /// <summary>The shape of that name; null for any other name, which is a plain box.</summary>
    internal static string? Parse(string? name) => name is Database or Queue or Cache ? name : null;

    /// <summary>The part of a box that is left for its label.</summary>
    public static BoardArea GetLabelArea(BoardArea area, string? shape) => shape switch
    {
        Database => area with { Y = area.Y + (1.5 * LidRadius), Height = area.Height - (1.5 * LidRadius) },
        Queue => area with { Width = area.Width - (2 * SlotWidth) },
        Cache => area with { X = area.X + BoltSpace, Width = area.Width - BoltSpace },
        _ => area,
    };

    /// <summary>The path around a box.</summary>
    public static string GetOutlinePath(BoardArea area, string? shape)
    {
        var (x, y) = GetCornerRadii(area, shape);
        var arc = $"A{FormatPoint(x, y)} 0 0 1 ";
        return $"M{FormatPoint(area.X, area.Y + y)}{arc}{FormatPoint(area.X + x, area.Y)}"
            + $"H{Svg.FormatLength(area.Right - x)}{arc}{FormatPoint(area.Right, area.Y + y)}"
            + $"V{Svg.FormatLength(area.Bottom - y)}{arc}{FormatPoint(area.Right - x, area.Bottom)}"
            + $"H{Svg.FormatLength(area.X + x)}{arc}{FormatPoint(area.X, area.Bottom - y)}Z";
    }

    /// <summary>The lines inside a box, or null if it has none.</summary>
    public static string? GetDetailPath(BoardArea area, string? shape) => shape switch
    {
        Database => $"M{FormatPoint(area.X, area.Y + LidRadius)}A{FormatPoint(area.Width / 2, LidRadius)} 0 0 0 "
            + FormatPoint(area.Right, area.Y + LidRadius),
        Queue => $"M{FormatPoint(area.Right - SlotWidth, area.Y)}V{Svg.FormatLength(area.Bottom)}"
            + $"M{FormatPoint(area.Right - (2 * SlotWidth), area.Y)}V{Svg.FormatLength(area.Bottom)}",
        Cache => $"M{FormatPoint(area.X + 17, area.MiddleY - 10)}l-9 12h6l-2 8 9-12h-6z",
        _ => null,
    };

    private static (double X, double Y) GetCornerRadii(BoardArea area, string? shape) => shape switch
    {
        Database => (area.Width / 2, LidRadius),
        Queue => (4, 4),
        _ => (Math.Min(12, area.Width / 2), Math.Min(12, area.Height / 2)),
    };

    private static string FormatPoint(double x, double y) => $"{Svg.FormatLength(x)} {Svg.FormatLength(y)}";
}
