using System.Collections.Immutable;
using Interview.Mocks.Conversation;
using Interview.Mocks.Designs;
using Interview.Questions.Scripts;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Whiteboards;

/// <summary>A whiteboard as a graph: components, and arrows from caller to callee.</summary>
internal sealed class BoardGraph
{
    private static readonly Phrases ReadPhrases =
        new("read", "get", "query", "miss", "lookup", "look up", "select", "fetch");
    private static readonly Phrases ConsumePhrases = new("read", "consume", "poll", "pull", "subscribe", "take");
    private static readonly Phrases WritePhrases = new("write", "insert", "update", "put", "save", "set");

    private readonly ILookup<BoardNode, (BoardNode To, Utterance Label)> _outgoing;
    private readonly ILookup<BoardNode, (BoardNode From, Utterance Label)> _incoming;

    private BoardGraph(Whiteboard board, List<DesignBox> confirmed)
    {
        var boxes = board.Boxes.Distinct().ToDictionary(
            label => label,
            label => new BoardNode(label.Text, GetKind(Classify(label), confirmed.Find(box => box.Id == label.Id))));
        Boxes = [.. boxes.Values];
        _outgoing =
            board.Arrows.ToLookup(arrow => boxes[arrow.From], arrow => (boxes[arrow.To], new Utterance(arrow.Text)));
        _incoming =
            board.Arrows.ToLookup(arrow => boxes[arrow.To], arrow => (boxes[arrow.From], new Utterance(arrow.Text)));
    }

    public ImmutableArray<BoardNode> Boxes { get; }

    /// <summary>The kinds of parts that are drawn, in the words of the scripts.</summary>
    public string PartNames =>
        string.Join('\n', Boxes.Where(box => box.Part != BoardNodeKind.Unknown)
            .Select(box => box.Part == BoardNodeKind.ThirdParty ? "third party" : $"{box.Part}"));

    public static BoardGraph Build(Round round) => new(round.Board, [.. ConfirmedDesign.ListBoxes(round)]);

    /// <summary>The nodes of the given kinds.</summary>
    public IEnumerable<BoardNode> GetNodes(params BoardNodeKind[] parts) =>
        Boxes.Where(box => parts.Contains(box.Part));

    /// <summary>The nodes that a node calls, optionally filtered by kind.</summary>
    public IEnumerable<BoardNode> GetCallees(BoardNode box, params BoardNodeKind[] parts) =>
        FilterByKind(_outgoing[box].Select(arrow => arrow.To), parts);

    /// <summary>The nodes that call a node, optionally filtered by kind.</summary>
    public IEnumerable<BoardNode> GetCallers(BoardNode box, params BoardNodeKind[] parts) =>
        FilterByKind(_incoming[box].Select(arrow => arrow.From), parts);

    /// <summary>The nodes that a node calls for more than reads.</summary>
    public IEnumerable<BoardNode> GetWriteTargets(BoardNode box, params BoardNodeKind[] parts) => FilterByKind(
        _outgoing[box].Where(arrow => WritePhrases.AreIn(arrow.Label) || !ReadPhrases.AreIn(arrow.Label))
            .Select(arrow => arrow.To),
        parts);

    /// <summary>A queue's consumers: nodes that it points to, or whose arrow says that they consume from it.</summary>
    public IEnumerable<BoardNode> GetConsumers(BoardNode queue) =>
        GetCallees(queue)
            .Concat(_incoming[queue].Where(arrow => ConsumePhrases.AreIn(arrow.Label)).Select(arrow => arrow.From));

    /// <summary>Whether a node, or an arrow to it, contains any of the phrases.</summary>
    public bool Mentions(BoardNode box, Phrases words) =>
        box.Mentions(words) || _incoming[box].Any(arrow => words.AreIn(arrow.Label));

    /// <summary>The nodes that a client's request reaches without passing through a queue.</summary>
    public IEnumerable<BoardNode> GetSynchronousNodes()
    {
        var reached = GetNodes(BoardNodeKind.Client).ToList();
        for (var next = 0; next < reached.Count; next++)
        {
            reached.AddRange(
                [.. GetCallees(reached[next]).Where(box => box.Part != BoardNodeKind.Queue).Except(reached)]);
        }

        return reached;
    }

    private static IEnumerable<BoardNode> FilterByKind(IEnumerable<BoardNode> boxes, BoardNodeKind[] parts) =>
        boxes.Where(box => parts.Length == 0 || parts.Contains(box.Part)).Distinct();

    /// <summary>A confirmed kind wins, unless the guess is a special case of it.</summary>
    private static BoardNodeKind GetKind(BoardNodeKind guess, DesignBox? confirmed) => (confirmed?.Kind, guess) switch
    {
        (null, _) or (BoxKind.Other, BoardNodeKind.ThirdParty) => guess,
        (BoxKind.Database, BoardNodeKind.Replica or BoardNodeKind.Index) => guess,
        (BoxKind.Database or BoxKind.Series, _) => BoardNodeKind.Database,
        (BoxKind.Client, _) => BoardNodeKind.Client,
        (BoxKind.Balancer, _) => BoardNodeKind.Balancer,
        (BoxKind.Cdn, _) => BoardNodeKind.Cdn,
        (BoxKind.Service, _) => BoardNodeKind.Service,
        (BoxKind.Cache, _) => BoardNodeKind.Cache,
        (BoxKind.Queue, _) => BoardNodeKind.Queue,
        (BoxKind.Objects, _) => BoardNodeKind.Files,
        _ => BoardNodeKind.Unknown,
    };

    /// <summary>Uses the shape unless the label is more specific.</summary>
    public static BoardNodeKind Classify(BoardLabel box)
    {
        var named = BoardLabelClassifier.Classify(box.Text) ?? BoardNodeKind.Unknown;
        if (named is BoardNodeKind.Replica or BoardNodeKind.Files or BoardNodeKind.Index or BoardNodeKind.Cdn)
        {
            return named;
        }

        return box.Shape switch
        {
            BoardShapes.Queue => BoardNodeKind.Queue,
            BoardShapes.Cache => BoardNodeKind.Cache,
            BoardShapes.Database when named is BoardNodeKind.Queue or BoardNodeKind.Cache => named,
            BoardShapes.Database => BoardNodeKind.Database,
            _ => named,
        };
    }
}
