using System.Collections.Immutable;
using System.Drawing;
using Interview.Questions.Mocks;

namespace Interview.Playback.Diagrams;

/// <summary>Routes the arrows between placed parts, shortest first, and finds space for each label.</summary>
internal sealed class ArrowPlacer(MockDiagram diagram, Rectangle[] boxes, GridTracks columns, GridTracks rows)
{
    /// <summary>The cost of an arrow with no route, or a label that doesn't fit. It exceeds any detour.</summary>
    public const int FailureCost = 100_000;

    /// <summary>The distance between a label and the vertical segment next to it.</summary>
    public const int LabelGap = 6;

    private const int ArrowheadSize = 9;

    /// <summary>Other arrows are farther from a label than its own, so that it's clear whose it is.</summary>
    private const int Clearance = 10;

    /// <summary>If the label doesn't fit on the shortest route, it often fits on one that starts up or down.</summary>
    private static readonly Func<int, bool>[] StartDirectionFilters =
        [_ => true, way => way == 1, way => way == 3, way => way % 2 == 0];

    private readonly ArrowRouter _router = new(columns.Lines, rows.Lines, boxes);
    private readonly List<Rectangle> _covered = [.. boxes.Select(box => Rectangle.Inflate(box, 4 - Clearance, 2))];

    /// <summary>How far a label can extend beyond the outermost parts.</summary>
    public required int Overhang { get; init; }

    /// <summary>The total routing cost so far, from the arrows' lengths and bends.</summary>
    public int Cost { get; private set; }

    /// <summary>The arrows in the diagram's order.</summary>
    public ImmutableArray<PlacedArrow> Draw()
    {
        var order = diagram.Arrows.Index()
            .OrderBy(arrow => GetDistance(boxes[arrow.Item.From], boxes[arrow.Item.To]))
            .ThenBy(arrow => DiagramTextMetrics.MeasureWidest(arrow.Item.Mentions));
        var placed = new PlacedArrow[diagram.Arrows.Length];
        foreach (var (index, arrow) in order)
        {
            placed[index] = DrawArrow(arrow);
        }

        return [.. placed];
    }

    private static int GetDistance(Rectangle first, Rectangle other) =>
        (Math.Abs(first.X - other.X) / first.Width) + (Math.Abs(first.Y - other.Y) / first.Height * 2 / 3);

    private PlacedArrow DrawArrow(DiagramArrow arrow)
    {
        var width = DiagramTextMetrics.MeasureWidest(arrow.Mentions);
        var ways = StartDirectionFilters.Select(start => _router.FindRoute(arrow.From, arrow.To, start))
            .OfType<ArrowRoute>()
            .Select(route => (Route: route, Label: width == 0 ? Rectangle.Empty : FindLabelBox(route.Corners, width)));
        var (route, label) = ways.Where(way => way.Label is not null).Concat(ways).FirstOrDefault();
        if (route is null)
        {
            Cost += FailureCost;
            return new PlacedArrow(arrow, [GetCenter(boxes[arrow.From]), GetCenter(boxes[arrow.To])], Rectangle.Empty);
        }

        Cost += route.Cost + (label is null ? FailureCost : 0);
        _router.Reserve(route);
        _covered.AddRange(DiagramBounds.GetSegmentBoxes(route.Corners, 2));
        _covered.Add(DiagramBounds.GetBox(route.Corners[^1], route.Corners[^1], 6));
        if (label is { IsEmpty: false } area)
        {
            _router.Avoid(Rectangle.Inflate(area, Clearance, 0));
            _covered.Add(area);
        }

        return new PlacedArrow(arrow, [.. route.Corners], label ?? Rectangle.Empty);
    }

    /// <summary>Finds free space for a label within the diagram's width, on the longest segment that has any.</summary>
    private Rectangle? FindLabelBox(List<Point> line, int width)
    {
        var left = boxes.Min(box => box.Left) - Overhang;
        var right = boxes.Max(box => box.Right) + Overhang;
        var legs = DiagramBounds.GetSegmentBoxes(line, 0).ToArray();
        var places =
            from leg in legs.OrderByDescending(leg => leg.Width + leg.Height)
            from place in ListLabelBoxes(leg, new Size(width, DiagramTextMetrics.LineHeight))
            where place.Left >= left && place.Right <= right
                && !_covered.Any(Rectangle.Inflate(place, Clearance - 2, 0).IntersectsWith)
                && !legs.Any(other => other != leg && Rectangle.Inflate(other, 3, 3).IntersectsWith(place))
            select (Rectangle?)place;
        return places.FirstOrDefault();
    }

    /// <summary>Next to a segment if possible, otherwise on it.</summary>
    private static IEnumerable<Rectangle> ListLabelBoxes(Rectangle leg, Size size)
    {
        var x = GetCenter(leg).X - (size.Width / 2);
        var y = GetCenter(leg).Y - (size.Height / 2);
        var slack = (leg.Width - size.Width - (2 * ArrowheadSize)) / 2;
        Point[] corners = leg.Height > 2 * DiagramTextMetrics.LineHeight
            ? [new(leg.X + LabelGap, y), new(leg.X - LabelGap - size.Width, y), new(x, y)]
            : slack >= 0 ? [new(x, y - 10), new(x, y), new(x - slack, y), new(x + slack, y), new(x, y + 10)] : [];
        return corners.Select(corner => new Rectangle(corner, size));
    }

    private static Point GetCenter(Rectangle box) => new(box.X + (box.Width / 2), box.Y + (box.Height / 2));
}
