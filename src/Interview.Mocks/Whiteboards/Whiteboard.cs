using System.Collections.Immutable;
using System.Text.Json;

namespace Interview.Mocks.Whiteboards;

/// <summary>A candidate's whiteboard, parsed from the browser's JSON.</summary>
/// <param name="Texts">The standalone texts beside the boxes.</param>
/// <param name="Arrows">The arrows between the boxes.</param>
public sealed record Whiteboard(
    ImmutableArray<BoardLabel> Boxes, ImmutableArray<BoardLabel> Texts, ImmutableArray<BoardArrow> Arrows)
{
    private const int MaxShapes = 300;
    private const double Margin = 12;

    // The browser applies the same limits, in board/drawing.js.
    private const double MaxCoordinate = 20_000;
    private const double MinBoxSize = 22;

    private static readonly Whiteboard Blank = new([], [], []);

    /// <summary>The answer, corrections, and sizes for a run, such as <c>kind.b1</c>.</summary>
    public IReadOnlyDictionary<string, string?> Confirmations { get; init; } =
        ImmutableDictionary<string, string?>.Empty;

    /// <summary>The bounding area of the board's content, or null if it's empty.</summary>
    public BoardArea? Area
    {
        get
        {
            var areas = Boxes.Concat(Texts).Select(label => label.Area).ToList();
            return areas.Count == 0 ? null : BoardArea.Enclose(areas, Margin);
        }
    }

    /// <summary>The text of all boxes, standalone notes, and arrows.</summary>
    public ImmutableArray<string> Labels =>
    [
        .. Boxes.Concat(Texts).Select(label => label.Name).Concat(Arrows.Select(arrow => arrow.Text))
            .Where(text => text.Length > 0),
    ];

    /// <summary>A text description of the drawing.</summary>
    public string Summary
    {
        get
        {
            var names = string.Join(", ", Boxes.Concat(Texts)
                .Select(label => label.Shape is { } shape ? $"{label.Name} ({shape})".TrimStart() : label.Name));
            var arrows = string.Join(", ", Arrows.Select(arrow => $"{arrow.From.Name} to {arrow.To.Name}"));
            return arrows.Length == 0 ? $"Whiteboard: {names}" : $"Whiteboard: {names}. Arrows: {arrows}";
        }
    }

    /// <summary>Replaces each box with one that has the same ID. Its arrows follow it.</summary>
    public Whiteboard WithBoxes(IEnumerable<BoardLabel> boxes)
    {
        var byId = boxes.ToDictionary(box => box.Id, StringComparer.Ordinal);
        return this with
        {
            Boxes = [.. byId.Values],
            Arrows = [.. Arrows.Select(arrow => arrow with { From = byId[arrow.From.Id], To = byId[arrow.To.Id] })],
        };
    }

    /// <summary>Reads a drawing; a malformed one is blank.</summary>
    public static Whiteboard Parse(string drawing)
    {
        try
        {
            var json = JsonSerializer.Deserialize<DrawingJson>(drawing, JsonSerializerOptions.Web);
            if (json is null)
            {
                return Blank;
            }

            var board = Of(SanitizeShapes(json.Boxes), SanitizeShapes(json.Texts), SanitizeShapes(json.Arrows));
            return board with { Confirmations = json.Run ?? [] };
        }
        catch (JsonException)
        {
            return Blank;
        }
    }

    private static Whiteboard Of(List<ShapeJson> boxes, List<ShapeJson> texts, List<ShapeJson> arrows)
    {
        var labels = boxes
            .DistinctBy(box => box.Id ?? "", StringComparer.Ordinal)
            .Select(CreateBox)
            .ToDictionary(label => label.Id, StringComparer.Ordinal);
        return new Whiteboard(
            [.. labels.Values],
            [.. texts.Select(text =>
                BoardLabel.CreateStandalone(ClampCoordinate(text.X), ClampCoordinate(text.Y), text.Text ?? ""))],
            [.. arrows.Select(CreateArrow).OfType<BoardArrow>()]);

        BoardArrow? CreateArrow(ShapeJson arrow)
        {
            var start = labels.GetValueOrDefault(arrow.From ?? "");
            var end = labels.GetValueOrDefault(arrow.To ?? "");
            if (start is null || end is null || arrow.From == arrow.To)
            {
                return null;
            }

            var hasReturn = arrows.Exists(other => other.From == arrow.To && other.To == arrow.From);
            return new BoardArrow(start, end, arrow.Text ?? "", hasReturn);
        }
    }

    private static BoardLabel CreateBox(ShapeJson box)
    {
        var area = new BoardArea(ClampCoordinate(box.X), ClampCoordinate(box.Y), ClampSize(box.W), ClampSize(box.H));
        return BoardLabel.CreateInBox(area, box.Text ?? "", BoardShapes.Parse(box.Shape)) with { Id = box.Id ?? "" };
    }

    private static List<ShapeJson> SanitizeShapes(ShapeJson?[]? shapes) =>
        [.. (shapes ?? []).OfType<ShapeJson>().Take(MaxShapes)];

    private static double ClampCoordinate(double coordinate) => Math.Clamp(coordinate, -MaxCoordinate, MaxCoordinate);

    private static double ClampSize(double length) => Math.Clamp(length, MinBoxSize, MaxCoordinate);

    private sealed record DrawingJson(
        ShapeJson?[]? Boxes, ShapeJson?[]? Texts, ShapeJson?[]? Arrows, Dictionary<string, string?>? Run);

    private sealed record ShapeJson(
        string? Id, double X, double Y, double W, double H, string? Text, string? Shape, string? From, string? To);
}
