using Interview.Simulation.Traces;

namespace Interview.Playback.SpaceTime;

/// <summary>The arrows of the messages that arrived or were lost.</summary>
public sealed class MessagePaths
{
    private const double DotGap = 5;
    private const double HeadLength = 9;
    private const double HeadHalfWidth = 3.5;

    private readonly SvgPath _received = new();
    private readonly SvgPath _heads = new();
    private readonly SvgPath _lost = new();
    private readonly SvgPath _crosses = new();

    public MessagePaths(IEnumerable<MessageArrow> arrows)
    {
        foreach (var arrow in arrows)
        {
            if (arrow.Fate == MessageFate.Received)
            {
                _received.AddLine(
                    MoveToward(arrow.Start, arrow.End, DotGap), MoveToward(arrow.End, arrow.Start, DotGap + 3));
                AddArrowhead(arrow);
            }
            else if (arrow.Fate == MessageFate.Lost)
            {
                _lost.AddLine(MoveToward(arrow.Start, arrow.End, DotGap), arrow.End);
                _crosses.AddShape(arrow.End, "m-4.5-4.5l9 9m0-9l-9 9");
            }
        }
    }

    /// <summary>The SVG path of the delivered messages' lines.</summary>
    public string Received => _received.ToString();

    /// <summary>The SVG path of the delivered messages' filled arrowheads.</summary>
    public string Heads => _heads.ToString();

    /// <summary>The SVG path of the lost messages' lines.</summary>
    public string Lost => _lost.ToString();

    /// <summary>The SVG path of the crosses that mark where messages were lost.</summary>
    public string Crosses => _crosses.ToString();

    /// <summary>The point at a distance from one point on the way to another.</summary>
    internal static Point MoveToward(Point from, Point to, double distance)
    {
        var dx = to.X - from.X;
        var dy = to.Y - from.Y;
        var share = distance / Math.Max(double.Hypot(dx, dy), double.Epsilon);
        return new Point(from.X + (dx * share), from.Y + (dy * share));
    }

    private void AddArrowhead(MessageArrow arrow)
    {
        var tip = MoveToward(arrow.End, arrow.Start, DotGap);
        var back = MoveToward(tip, arrow.Start, HeadLength);
        var dx = (tip.X - back.X) / HeadLength * HeadHalfWidth;
        var dy = (tip.Y - back.Y) / HeadLength * HeadHalfWidth;
        _heads.AddArrowhead(tip, new Point(back.X - dy, back.Y + dx), new Point(back.X + dy, back.Y - dx));
    }
}
