namespace Interview.Mocks.Whiteboards;

/// <summary>A rectangular region of a whiteboard, in pixels.</summary>
public sealed record BoardArea(double X, double Y, double Width, double Height)
{
    public double Right => X + Width;

    public double Bottom => Y + Height;

    public double MiddleX => X + (Width / 2);

    public double MiddleY => Y + (Height / 2);

    /// <summary>The smallest area that contains the given ones, plus a margin.</summary>
    internal static BoardArea Enclose(IReadOnlyCollection<BoardArea> areas, double margin)
    {
        var left = areas.Min(area => area.X) - margin;
        var top = areas.Min(area => area.Y) - margin;
        return new BoardArea(
            left, top, areas.Max(area => area.Right) + margin - left, areas.Max(area => area.Bottom) + margin - top);
    }
}
