using System.Collections.Immutable;
using System.Drawing;
using System.Runtime.CompilerServices;
using Interview.Questions.Mocks;

namespace Interview.Playback.Diagrams;

/// <summary>The pixel positions of a diagram's parts, arrows, and labels. They're the same at every step.</summary>
/// <param name="Parts">The parts in the diagram's order.</param>
/// <param name="Arrows">The arrows in the diagram's order.</param>
public sealed record DiagramLayout(ImmutableArray<PlacedPart> Parts, ImmutableArray<PlacedArrow> Arrows)
{
    private const int PlacementAttempts = 10;
    private const int FinalistCount = 5;
    private const int MaxSpread = 3;
    private const int Padding = 4;
    private const int ColumnGapPerSpread = 12;
    private const int RowGapPerSpread = 14;
    private const int LabelPadding = 20;

    // Layouts are ranked by their routing cost, plus their placement's cost and their height with these weights.
    private const int PlacementCostWeight = 30;
    private const int HeightWeight = 2;

    private static readonly ConditionalWeakTable<MockDiagram, DiagramLayout> WideCache = [];
    private static readonly ConditionalWeakTable<MockDiagram, DiagramLayout> NarrowCache = [];

    /// <summary>The bounding box of the whole diagram.</summary>
    public Rectangle Bounds
    {
        get
        {
            var partBoxes = Parts.Select(part => part.Box);
            var arrowBoxes = Arrows.SelectMany(
                arrow => DiagramBounds.GetSegmentBoxes(arrow.Line, 0).Append(arrow.Label));
            var union = partBoxes.Concat(arrowBoxes).Aggregate(Rectangle.Union);
            return Rectangle.Inflate(union, 2, 2);
        }
    }

    /// <summary>Returns the layout of a nonempty diagram, cached for the diagram's lifetime.</summary>
    public static DiagramLayout Compute(MockDiagram diagram, DiagramViewport screen)
    {
        var cache = screen.IsWide ? WideCache : NarrowCache;
        return cache.GetValue(diagram, _ => ComputeBestLayout(diagram, screen));
    }

    /// <summary>Returns the first layout that's tried, for a tenth of the work. Its labels may overlap.</summary>
    public static DiagramLayout ComputeThumbnail(MockDiagram diagram, DiagramViewport screen) =>
        BuildLayout(diagram, screen, GridPlacer.Place(diagram, screen, seed: 0).Cells, spread: 0).Layout;

    /// <summary>Routes arrows for the best placements, widening the gaps until every arrow and label fits.</summary>
    private static DiagramLayout ComputeBestLayout(MockDiagram diagram, DiagramViewport screen)
    {
        var finalists = Enumerable.Range(0, PlacementAttempts)
            .Select(seed => GridPlacer.Place(diagram, screen, seed))
            .OrderBy(placement => placement.Cost)
            .DistinctBy(placement => placement.Cost)
            .Take(FinalistCount)
            .ToArray();
        for (var spread = 0; ; spread++)
        {
            var best = finalists
                .Select(placement => BuildCandidate(placement.Cells, placement.Cost, spread))
                .MinBy(candidate => candidate.TotalCost);
            if (best.RoutingCost < ArrowPlacer.FailureCost || spread == MaxSpread)
            {
                return best.Layout;
            }
        }

        (DiagramLayout Layout, int RoutingCost, double TotalCost) BuildCandidate(
            Point[] cells, double placementCost, int spread)
        {
            var (layout, routingCost) = BuildLayout(diagram, screen, cells, spread);
            var totalCost = routingCost + (PlacementCostWeight * placementCost) + (HeightWeight * layout.Bounds.Height);
            return (layout, routingCost, totalCost);
        }
    }

    private static (DiagramLayout Layout, int Cost) BuildLayout(
        MockDiagram diagram, DiagramViewport screen, Point[] cells, int spread)
    {
        var names = diagram.Parts
            .Select(part => DiagramTextMetrics.WrapLines(part.Name, screen.PartWidth - GetInset(part)))
            .ToArray();
        var size = ComputePartSize(diagram, screen, names);
        var lastColumn = cells.Max(cell => cell.X);
        var lastRow = cells.Max(cell => cell.Y);

        // Labels can use the width of the columns that a small diagram leaves empty.
        var spare = (screen.Columns - 1 - lastColumn) * (screen.PartWidth + screen.ColumnGap);
        var columnSpread = spread / 2;
        var columnGaps = Enumerable.Range(0, lastColumn)
            .Select(column => GetGapAfter(column) + (ColumnGapPerSpread * columnSpread));
        var columns = GridTracks.Compute(size.Width, [.. columnGaps], perGap: columnSpread + 1);
        var rowGaps = Enumerable.Repeat(screen.RowGap + (RowGapPerSpread * spread), lastRow);
        var rows = GridTracks.Compute(size.Height, [.. rowGaps], perGap: spread + 1);
        Rectangle[] boxes = [.. cells.Select(at => new Rectangle(new(columns.Starts[at.X], rows.Starts[at.Y]), size))];
        var overhang = columns.Starts.Length == 1 ? Padding + (spare / 2) : Padding;
        var arrowPlacer = new ArrowPlacer(diagram, boxes, columns, rows) { Overhang = overhang };
        var parts = diagram.Parts.Select((part, index) => new PlacedPart(part, boxes[index], names[index]));
        var layout = new DiagramLayout([.. parts], arrowPlacer.Draw());
        return (layout, arrowPlacer.Cost);

        int GetGapAfter(int column) => diagram.Arrows
            .Where(arrow => IsCenteredOnGap(cells[arrow.From], cells[arrow.To], column))
            .Select(arrow => DiagramTextMetrics.MeasureWidest(arrow.Mentions) + LabelPadding)
            .Select(gap => screen.IsWide ? gap : Math.Min(gap, screen.ColumnGap + spare))
            .Append(screen.ColumnGap)
            .Max();
    }

    /// <summary>Whether two cells share a row, and the gap after a column is halfway between them.</summary>
    private static bool IsCenteredOnGap(Point from, Point to, int column) =>
        from.Y == to.Y && from.X + to.X == (2 * column) + 1;

    /// <summary>Every part is as large as the one with the most text.</summary>
    private static Size ComputePartSize(MockDiagram diagram, DiagramViewport screen, ImmutableArray<string>[] names)
    {
        var sizes = diagram.Parts.Zip(names, MeasurePart).ToArray();
        return new Size(
            Math.Max(screen.PartWidth, sizes.Max(size => size.Width)),
            Math.Max(screen.IsWide ? 60 : 50, sizes.Max(size => size.Height)));
    }

    private static Size MeasurePart(DiagramPart part, ImmutableArray<string> nameLines)
    {
        var noteWidth = DiagramTextMetrics.MeasureWidest(part.Mentions);
        var textWidth = nameLines.Select(DiagramTextMetrics.MeasureName).Append(noteWidth).Max();
        var lineCount = noteWidth > 0 ? nameLines.Length + 1 : nameLines.Length;
        var verticalPadding = part.Shape == PartShape.Database ? 20 : 12;
        return new Size(textWidth + GetInset(part), (lineCount * DiagramTextMetrics.LineHeight) + verticalPadding);
    }

    /// <summary>The width that a part's outline leaves unavailable for text.</summary>
    private static int GetInset(DiagramPart part) => (2 * Padding) + part.Shape switch
    {
        PartShape.Queue => 16,
        PartShape.Cache or PartShape.Client => 4,
        _ => 0,
    };
}

/// <summary>A diagram part with its computed position.</summary>
/// <param name="Box">Its outline.</param>
/// <param name="Lines">Its name, in lines that fit.</param>
public sealed record PlacedPart(DiagramPart Part, Rectangle Box, ImmutableArray<string> Lines);

/// <summary>A diagram arrow with its computed route.</summary>
/// <param name="Line">Its start, its corners, and its end.</param>
/// <param name="Label">Where its label is; empty where it has none.</param>
public sealed record PlacedArrow(DiagramArrow Arrow, ImmutableArray<Point> Line, Rectangle Label);
