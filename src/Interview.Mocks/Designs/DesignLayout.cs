using System.Text.Json;
using Interview.Mocks.Whiteboards;
using Interview.Playback.Diagrams;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Puts a design's boxes on a grid, for a wide screen and for a phone.</summary>
public static class DesignLayout
{
    /// <summary>A design with more boxes shows only those on a path.</summary>
    private const int MaxBoxes = 15;

    private const int MaxArrowsToUntangle = 30;
    private const int PlacementAttempts = 3;
    private const int BoxHeight = 58;
    private const int MaxNameLength = 26;

    internal static List<DesignBox> ListBoxes(DesignModel model)
    {
        var all = model.Design.Boxes.Where(box => box.SameAs is null).ToList();
        return all.Count <= MaxBoxes ? all : [.. model.Paths.SelectMany(path => path.Stops).Distinct()];
    }

    public static string ToJson(DesignModel model)
    {
        var boxes = ListBoxes(model);
        var arrows = model.Design.Arrows.Select(arrow => (From: IndexOf(arrow.From), To: IndexOf(arrow.To)))
            .Where(arrow => arrow.From >= 0 && arrow.To >= 0 && arrow.From != arrow.To)
            .Distinct()
            .ToList();
        var diagram = new MockDiagram(
            [.. boxes.Select(ToPart)], [.. arrows.Select(arrow => ToArrow(arrow.From, arrow.To))], Steps: []);
        return JsonSerializer.Serialize(new
        {
            arrows = arrows.Select(arrow => new[] { arrow.From, arrow.To }),
            wide = Place(diagram, DiagramViewport.Wide),
            narrow = Place(diagram, DiagramViewport.Narrow),
        });

        int IndexOf(string id) => boxes.IndexOf(model.Design.Resolve(id));
    }

    /// <summary>Moves a whiteboard's boxes onto a grid, and leaves out its notes and the arrows' labels.</summary>
    public static Whiteboard Rearrange(Whiteboard board, DiagramViewport screen)
    {
        var diagram = new MockDiagram(
            [.. board.Boxes.Select(_ => new DiagramPart(Name: "", PartShape.Service, Mentions: []))],
            [.. board.Arrows.Select(arrow => ToArrow(board.Boxes.IndexOf(arrow.From), board.Boxes.IndexOf(arrow.To)))],
            Steps: []);
        var bare = board with { Texts = [], Arrows = [.. board.Arrows.Select(arrow => arrow with { Text = "" })] };
        return bare.WithBoxes(board.Boxes.Zip(Place(diagram, screen), (box, cell) =>
        {
            var x = cell[0] * (screen.PartWidth + screen.ColumnGap);
            var area = new BoardArea(x, cell[1] * (BoxHeight + screen.RowGap), screen.PartWidth, BoxHeight);
            return BoardLabel.CreateInBox(area, box.Shorten(MaxNameLength), box.Shape) with { Id = box.Id };
        }));
    }

    private static DiagramPart ToPart(DesignBox box) =>
        new(Name: "", box.Kind == BoxKind.Client ? PartShape.Client : default, Mentions: []);

    private static DiagramArrow ToArrow(int from, int to) =>
        new(from, to, IsDashed: false, IsTwoWay: false, [new(Step: 0, Words: "", IsBroken: false)]);

    private static IEnumerable<int[]> Place(MockDiagram diagram, DiagramViewport screen)
    {
        var isTooLarge = diagram.Parts.Length > MaxArrowsToUntangle || diagram.Arrows.Length > MaxArrowsToUntangle;
        if (diagram.Parts.Length == 0 || isTooLarge)
        {
            return diagram.Parts.Select((_, index) => new[] { index % screen.Columns, index / screen.Columns });
        }

        var best = Enumerable.Range(0, PlacementAttempts)
            .Select(seed => GridPlacer.Place(diagram, screen, seed))
            .MinBy(placement => placement.Cost);
        return best.Cells.Select(cell => new[] { cell.X, cell.Y });
    }
}
