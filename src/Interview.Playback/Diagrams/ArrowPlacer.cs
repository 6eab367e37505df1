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

    /// <summary>The space between a label and other arrows, so that it's clear which arrow it belongs to.</summary>
    private const int Clearance = 10;

    /// <summary>If the label doesn't fit on the shortest route, it often fits on one that starts up or down.</summary>
    private static readonly Func<int, bool>[] StartDirectionFilters =
    [
        _ => true,
        direction => direction == ArrowRouter.Down,
        direction => direction == ArrowRouter.Up,
        ArrowRouter.IsHorizontal,
    ];

    private readonly ArrowRouter _router = new(columns.Lines, rows.Lines, boxes);
    private readonly List<Rectangle> _occupiedAreas =
        [.. boxes.Select(box => Rectangle.Inflate(box, 4 - Clearance, 2))];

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
        var (route, label) = ChooseRoute(arrow);
        if (route is null)
        {
            Cost += FailureCost;
            return new PlacedArrow(arrow, [GetCenter(boxes[arrow.From]), GetCenter(boxes[arrow.To])], Rectangle.Empty);
        }

        Cost += route.Cost;
        if (label is null)
        {
            Cost += FailureCost;
        }

        _router.Reserve(route);
        var tip = route.Corners[^1];
        _occupiedAreas.AddRange(DiagramBounds.GetSegmentBoxes(route.Corners, margin: 2));
        _occupiedAreas.Add(DiagramBounds.GetBox(tip, tip, margin: 6));
        if (label is { IsEmpty: false } area)
        {
            _router.Avoid(Rectangle.Inflate(area, Clearance, 0));
            _occupiedAreas.Add(area);
        }

        return new PlacedArrow(arrow, [.. route.Corners], label ?? Rectangle.Empty);
    }

    /// <summary>Returns the first route with room for the label, or else the first route and no label.</summary>
    private (ArrowRoute? Route, Rectangle? Label) ChooseRoute(DiagramArrow arrow)
    {
        var labelWidth = DiagramTextMetrics.MeasureWidest(arrow.Mentions);
        ArrowRoute? firstRoute = null;
        foreach (var mayLeave in StartDirectionFilters)
        {
            var route = _router.FindRoute(arrow.From, arrow.To, mayLeave);
            if (route is null)
            {
                continue;
            }

            var label = labelWidth == 0 ? Rectangle.Empty : FindLabelBox(route.Corners, labelWidth);
            if (label is not null)
            {
                return (route, label);
            }

            firstRoute ??= route;
        }

        return (firstRoute, null);
    }

    /// <summary>Finds free space for a label within the diagram's width, on the longest segment that has any.</summary>
    private Rectangle? FindLabelBox(List<Point> line, int width)
    {
        var left = boxes.Min(box => box.Left) - Overhang;
        var right = boxes.Max(box => box.Right) + Overhang;
        var size = new Size(width, DiagramTextMetrics.LineHeight);
        var legs = DiagramBounds.GetSegmentBoxes(line, margin: 0).ToArray();
        foreach (var leg in legs.OrderByDescending(leg => leg.Width + leg.Height))
        {
            foreach (var corner in ListLabelCorners(leg, size))
            {
                var place = new Rectangle(corner, size);
                var isWithinDiagram = place.Left >= left && place.Right <= right;
                if (isWithinDiagram && !IsCovered(place) && !TouchesOtherLeg(place, leg, legs))
                {
                    return place;
                }
            }
        }

        return null;
    }

    private bool IsCovered(Rectangle place) =>
        _occupiedAreas.Any(Rectangle.Inflate(place, Clearance - 2, 0).IntersectsWith);

    private static bool TouchesOtherLeg(Rectangle place, Rectangle ownLeg, Rectangle[] legs) =>
        legs.Any(leg => leg != ownLeg && Rectangle.Inflate(leg, 3, 3).IntersectsWith(place));

    /// <summary>Lists the possible top left corners of a label beside or on a segment, best first.</summary>
    private static Point[] ListLabelCorners(Rectangle leg, Size size)
    {
        var x = GetCenter(leg).X - (size.Width / 2);
        var y = GetCenter(leg).Y - (size.Height / 2);
        var isLongVerticalLeg = leg.Height > 2 * DiagramTextMetrics.LineHeight;
        if (isLongVerticalLeg)
        {
            return [new(leg.X + LabelGap, y), new(leg.X - LabelGap - size.Width, y), new(x, y)];
        }

        var slack = (leg.Width - size.Width - (2 * ArrowheadSize)) / 2;
        if (slack < 0)
        {
            return [];
        }

        return [new(x, y - 10), new(x, y), new(x - slack, y), new(x + slack, y), new(x, y + 10)];
    }

    private static Point GetCenter(Rectangle box) => new(box.X + (box.Width / 2), box.Y + (box.Height / 2));
}
