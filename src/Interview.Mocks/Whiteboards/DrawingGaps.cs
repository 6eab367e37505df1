using System.Collections.Immutable;
using Interview.Questions.Mocks;
using Interview.Questions.Scripts;

namespace Interview.Mocks.Whiteboards;

/// <summary>Finds the parts of a mock's diagram that a candidate's drawing lacks.</summary>
/// <remarks>Each box stands for one part: the one with its name, or else one of its kind.</remarks>
internal static class DrawingGaps
{
    /// <summary>The indexes of the missing components. Clients count as missing only if none was drawn.</summary>
    public static ImmutableArray<int> Find(MockDiagram diagram, Whiteboard board)
    {
        var design = BoardGraph.Build(board);
        var boxes = design.Boxes.ToList();
        var hasClient = boxes.Exists(box => box.Part == BoardNodeKind.Client);
        var open = diagram.Parts.Index()
            .OrderByDescending(
                part => diagram.Arrows.Count(
                    diagramArrow => diagramArrow.From == part.Index || diagramArrow.To == part.Index))
            .ToList();
        RemoveMatches(
            (part, box) => MatchesName(part, box) && GetGeneralKind(GuessKind(box)) == GetGeneralKind(GetKind(part)));
        RemoveMatches((part, box) => GuessKind(box) == GetKind(part) && part.Shape != PartShape.Service);
        RemoveMatches((part, box) => MatchesName(part, box) && box.Part != BoardNodeKind.Client);
        RemoveMatches((part, box) => GetGeneralKind(GuessKind(box)) == GetGeneralKind(GetKind(part))
            && box.Part != BoardNodeKind.Balancer
            && (GuessKind(box) != BoardNodeKind.Service
                || IsWorker(part) == design.GetCallers(box, BoardNodeKind.Queue).Any()));
        open.RemoveAll(part => hasClient && part.Item.Shape == PartShape.Client);
        return [.. open.Select(part => part.Index).Order()];

        // A guess can only help here: an unknown box that only receives calls may be a store.
        BoardNodeKind GuessKind(BoardNode box) => box.Part switch
        {
            not BoardNodeKind.Unknown => box.Part,
            _ when design.GetCallers(box).Any() && !design.GetCallees(box).Any() => BoardNodeKind.Database,
            _ => BoardNodeKind.Service,
        };

        bool IsWorker(DiagramPart part) => diagram.Arrows.Any(
            arrow => diagram.Parts[arrow.To] == part && diagram.Parts[arrow.From].Shape == PartShape.Queue);

        void RemoveMatches(Func<DiagramPart, BoardNode, bool> fits) =>
            open.RemoveAll(part => boxes.Find(box => fits(part.Item, box)) is { } box && boxes.Remove(box));
    }

    /// <summary>
    /// Matches the full name, or a word in it that's more specific than its kind, such as "redirect".
    /// </summary>
    private static bool MatchesName(DiagramPart part, BoardNode box) => box.Mentions(new Phrases(part.Name.Split(' ')
        .Where(word => word.Length > 3 && BoardLabelClassifier.Classify(word) is null)
        .Append(part.Name)
        .Select(name => name.ToLowerInvariant())));

    private static BoardNodeKind GetKind(DiagramPart part) =>
        (part.Shape, BoardLabelClassifier.Classify(part.Name)) switch
        {
            (PartShape.Cache, BoardNodeKind.Cdn) => BoardNodeKind.Cdn,
            (PartShape.Database, BoardNodeKind.Replica or BoardNodeKind.Files or BoardNodeKind.Index)
                and (_, { } named) => named,
            (PartShape.Service, BoardNodeKind.Balancer) => BoardNodeKind.Balancer,
            (PartShape.Client, _) => BoardNodeKind.Client,
            (PartShape.Database, _) => BoardNodeKind.Database,
            (PartShape.Queue, _) => BoardNodeKind.Queue,
            (PartShape.Cache, _) => BoardNodeKind.Cache,
            (PartShape.External, _) => BoardNodeKind.ThirdParty,
            _ => BoardNodeKind.Service,
        };

    private static BoardNodeKind GetGeneralKind(BoardNodeKind part) => part switch
    {
        BoardNodeKind.Index => BoardNodeKind.Database,
        BoardNodeKind.Balancer => BoardNodeKind.Service,
        _ => part,
    };
}
