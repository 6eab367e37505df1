using Interview.Playback.Formatting;

namespace Interview.Mocks.Whiteboards;

/// <summary>An arrow between two boxes of a whiteboard.</summary>
/// <param name="From">The box that it leaves.</param>
/// <param name="To">The box that it leads to.</param>
/// <param name="Text">The arrow's label. May be empty.</param>
/// <param name="HasReturn">
/// Whether there's an arrow in the opposite direction, in which case they're drawn side by side.
/// </param>
internal sealed record BoardArrow(BoardLabel From, BoardLabel To, string Text, bool HasReturn)
{
    private const double TipLength = 9;
    private const double TipAngle = 0.45;
    private const double ParallelOffset = 9;

    /// <summary>The arrow in words, such as "API → Redis: GET code".</summary>
    public string Description => $"{From.Name} → {To.Name}: {Text}".TrimEnd(' ', ':');

    /// <summary>Returns the SVG path of the line and arrowhead, and the label's position.</summary>
    public (string Path, double X, double Y) Draw()
    {
        var from = From.Area;
        var to = To.Area;
        var dx = to.MiddleX - from.MiddleX;
        var dy = to.MiddleY - from.MiddleY;
        var length = Math.Max(1, Math.Sqrt((dx * dx) + (dy * dy)));
        var aside = HasReturn ? ParallelOffset / length : 0;
        var x = from.MiddleX - (dy * aside);
        var y = from.MiddleY + (dx * aside);
        var leaves = GetFractionToBorder(from, x, y, dx, dy);
        var arrives = 1 - GetFractionToBorder(to, x + dx, y + dy, -dx, -dy);
        (leaves, arrives) = leaves < arrives ? (leaves, arrives) : (0, 1); // boxes that overlap hide it
        var endX = x + (dx * arrives);
        var endY = y + (dy * arrives);
        var angle = Math.Atan2(dy, dx);
        var end = FormatPoint(endX, endY);
        var path = $"M{FormatPoint(x + (dx * leaves), y + (dy * leaves))}L{end}"
            + $"M{FormatTipPoint(TipAngle)}L{end}L{FormatTipPoint(-TipAngle)}";
        var middle = (leaves + arrives) / 2;
        return (path, x + (dx * middle), y + (dy * middle));

        string FormatTipPoint(double turn) => FormatPoint(
            endX - (TipLength * Math.Cos(angle + turn)), endY - (TipLength * Math.Sin(angle + turn)));
    }

    /// <summary>The fraction of a vector that leads from a point inside an area to its border.</summary>
    private static double GetFractionToBorder(BoardArea area, double x, double y, double dx, double dy)
    {
        var across = dx == 0 ? double.PositiveInfinity : ((dx > 0 ? area.Right : area.X) - x) / dx;
        var down = dy == 0 ? double.PositiveInfinity : ((dy > 0 ? area.Bottom : area.Y) - y) / dy;
        return Math.Min(across, down);
    }

    private static string FormatPoint(double x, double y) => $"{Svg.FormatLength(x)} {Svg.FormatLength(y)}";
}
