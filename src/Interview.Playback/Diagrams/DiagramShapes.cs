using System.Drawing;
using Interview.Questions.Mocks;
using static System.FormattableString;

namespace Interview.Playback.Diagrams;

/// <summary>Builds SVG path data for a diagram's shapes.</summary>
internal static class DiagramShapes
{
    private const int ArrowheadSize = 8;
    private const int CornerRadius = 8;

    public static string BuildPath(PlacedPart part)
    {
        var x = part.Box.X;
        var y = part.Box.Y;
        var w = part.Box.Width;
        var h = part.Box.Height;
        var rim = Invariant($"a{w / 2.0} 6 0 0 1");
        return part.Part.Shape switch
        {
            PartShape.Client => BuildRoundedBox(part.Box, radius: 22),
            PartShape.External => BuildRoundedBox(part.Box, radius: 2),
            PartShape.Database => Invariant($"M{x} {y + 6}{rim} {w} 0v{h - 12}{rim} {-w} 0zm{w} 0{rim} {-w} 0"),
            PartShape.Queue => BuildRoundedBox(part.Box, radius: 6)
                + Invariant($"M{x + 5} {y + 10}v{h - 20}m4 0v{20 - h}m{w - 18} 0v{h - 20}m4 0v{20 - h}"),
            PartShape.Cache => BuildRoundedBox(new Rectangle(x, y + 5, w - 5, h - 5), radius: 10)
                + Invariant($"M{x + 6} {y + 5}q2-5 9-5h{w - 25}q10 0 10 10v{h - 25}q0 7-5 9v{16 - h}q0-10-10-10z"),
            _ => BuildRoundedBox(part.Box, radius: 10),
        };
    }

    /// <summary>The line, with rounded corners. It stops short of the arrowheads to keep their tips sharp.</summary>
    public static string BuildPath(PlacedArrow arrow)
    {
        var line = arrow.Line;
        var start = MoveToward(line[0], line[1], arrow.Arrow.IsTwoWay ? ArrowheadSize : 0);
        var corners = Enumerable.Range(1, line.Length - 2).Select(i =>
            $"L{FormatPoint(MoveToward(line[i], line[i - 1], CornerRadius))}"
            + $"Q{FormatPoint(line[i])} {FormatPoint(MoveToward(line[i], line[i + 1], CornerRadius))}");
        return $"M{FormatPoint(start)}{string.Concat(corners)}"
            + $"L{FormatPoint(MoveToward(line[^1], line[^2], ArrowheadSize))}";
    }

    public static string BuildArrowheads(PlacedArrow arrow)
    {
        var path = BuildArrowhead(arrow.Line[^1], arrow.Line[^2]);
        if (arrow.Arrow.IsTwoWay)
        {
            path += BuildArrowhead(arrow.Line[0], arrow.Line[1]);
        }

        return path;
    }

    private static string BuildArrowhead(Point tip, Point before)
    {
        var back = new Size(Math.Sign(before.X - tip.X), Math.Sign(before.Y - tip.Y));
        var side = new Size(back.Height, -back.Width) * (ArrowheadSize / 2);
        var foot = tip + (back * (ArrowheadSize + 1));
        return $"M{FormatPoint(tip + back)} {FormatPoint(foot + side)} {FormatPoint(foot - side)}z";
    }

    /// <summary>Moves a point toward another one, at most halfway.</summary>
    private static Point MoveToward(Point from, Point to, int maxDistance) =>
        from + new Size(
            Math.Clamp((to.X - from.X) / 2, -maxDistance, maxDistance),
            Math.Clamp((to.Y - from.Y) / 2, -maxDistance, maxDistance));

    private static string BuildRoundedBox(Rectangle box, int radius)
    {
        var w = box.Width - (2 * radius);
        var h = box.Height - (2 * radius);
        var arc = Invariant($"a{radius} {radius} 0 0 1");
        return Invariant($"M{box.X + radius} {box.Y}h{w}{arc} {radius} {radius}v{h}{arc} {-radius} {radius}")
            + Invariant($"h{-w}{arc} {-radius} {-radius}v{-h}{arc} {radius} {-radius}z");
    }

    private static string FormatPoint(Point point) => Invariant($"{point.X} {point.Y}");
}
