using Interview.Playback.Formatting;

namespace Interview.Mocks.Whiteboards;

/// <summary>An arrow between two boxes of a whiteboard.</summary>
/// <param name="From">The box that it leaves.</param>
/// <param name="To">The box that it leads to.</param>
/// <param name="Text">The arrow's label. May be empty.</param>
/// <param name="HasReturn">
/// Whether there's an arrow in the opposite direction, in which case they're drawn side by side.
/// </param>
public sealed record BoardArrow(BoardLabel From, BoardLabel To, string Text, bool HasReturn)
{
    private const double TipLength = 9;
    private const double TipAngle = 0.45;
    private const double ParallelOffset = 9;

    /// <summary>Returns the SVG path of the line and arrowhead, and the label's position.</summary>
    public (string Path, double X, double Y) Draw()
    {
        var from = From.Area;
        var to = To.Area;
        var dx = to.MiddleX - from.MiddleX;
        var dy = to.MiddleY - from.MiddleY;
        var length = Math.Max(1, Math.Sqrt((dx * dx) + (dy * dy)));
        var sidewaysShift = HasReturn ? ParallelOffset / length : 0;
        var x = from.MiddleX - (dy * sidewaysShift);
        var y = from.MiddleY + (dx * sidewaysShift);
        var (leaves, arrives) = GetVisibleRange(x, y, dx, dy);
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

    /// <summary>The fractions of a vector at which the arrow leaves one box and arrives at the other.</summary>
    private (double Leaves, double Arrives) GetVisibleRange(double x, double y, double dx, double dy)
    {
        var leaves = GetFractionToBorder(From.Area, x, y, dx, dy);
        var arrives = 1 - GetFractionToBorder(To.Area, x + dx, y + dy, -dx, -dy);
        if (leaves < arrives)
        {
            return (leaves, arrives);
        }

        // Boxes that overlap would hide the arrow, so all of it is drawn.
        return (0, 1);
    }

    /// <summary>The fraction of a vector that leads from a point inside an area to its border.</summary>
    private static double GetFractionToBorder(BoardArea area, double x, double y, double dx, double dy)
    {
        var borderX = dx > 0 ? area.Right : area.X;
        var borderY = dy > 0 ? area.Bottom : area.Y;
        var across = dx == 0 ? double.PositiveInfinity : (borderX - x) / dx;
        var down = dy == 0 ? double.PositiveInfinity : (borderY - y) / dy;
        return Math.Min(across, down);
    }

    private static string FormatPoint(double x, double y) => $"{Svg.FormatLength(x)} {Svg.FormatLength(y)}";
}
