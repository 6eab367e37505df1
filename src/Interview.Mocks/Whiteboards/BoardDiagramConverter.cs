using Interview.Questions.Mocks;

namespace Interview.Mocks.Whiteboards;

/// <summary>Converts a candidate's drawing to a diagram, so that it can be laid out again for a phone.</summary>
internal static class BoardDiagramConverter
{
    private const int MaxReadableWidth = 420;
    private const int MaxBoxes = 15;
    private const int MaxArrows = 20;
    private const int MaxNameLength = 24;
    private const int MaxWordLength = 14;

    /// <summary>Returns null if the drawing is readable as is, or too large for a phone either way.</summary>
    public static MockDiagram? ToDiagram(Whiteboard board)
    {
        var boxes = board.Boxes.Distinct().ToList();
        if (boxes.Count is 0 or > MaxBoxes || board.Arrows.Length > MaxArrows || board.Area!.Width <= MaxReadableWidth)
        {
            return null;
        }

        var parts = boxes.Select(label => new DiagramPart(
            ShortenName(label.Name),
            GetShape(BoardGraph.Classify(label)),
            [new(Step: 0, Words: "", IsBroken: false)]));
        var arrows =
            from arrow in board.Arrows
            let ends = (From: boxes.IndexOf(arrow.From), To: boxes.IndexOf(arrow.To))
            where ends.From != ends.To
            select new DiagramArrow(
                ends.From,
                ends.To,
                IsDashed: false,
                IsTwoWay: false,
                [new(Step: 0, Truncate(arrow.Text, MaxWordLength), IsBroken: false)]);
        return new MockDiagram([.. parts], [.. arrows], [new DiagramStep(Stage: 0, Item: 0, Title: "", Sentences: [])]);
    }

    private static string ShortenName(string name)
    {
        var words = name.Split(' ').Select(word => Truncate(word, MaxWordLength));
        return Truncate(string.Join(' ', words), MaxNameLength);
    }

    private static string Truncate(string text, int maxLength) =>
        text.Length <= maxLength ? text : $"{text[..(maxLength - 1)]}…";

    private static PartShape GetShape(BoardNodeKind part) => part switch
    {
        BoardNodeKind.Client => PartShape.Client,
        BoardNodeKind.Cache or BoardNodeKind.Cdn => PartShape.Cache,
        BoardNodeKind.Database or BoardNodeKind.Replica or BoardNodeKind.Files or BoardNodeKind.Index =>
            PartShape.Database,
        BoardNodeKind.Queue => PartShape.Queue,
        BoardNodeKind.ThirdParty => PartShape.External,
        _ => PartShape.Service,
    };
}
