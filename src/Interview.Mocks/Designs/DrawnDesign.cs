using System.Globalization;
using System.Text.RegularExpressions;
using Interview.Mocks.Whiteboards;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>A drawing as a design: our reading of it, with the user's answer and corrections.</summary>
public sealed partial class DrawnDesign
{
    internal const int MaxCount = 100_000;

    private readonly IReadOnlyList<Capacity> _capacities;
    private readonly Design _unrouted;

    public DrawnDesign(MockWorkload workload, IReadOnlyList<Capacity> capacities, Whiteboard board)
    {
        _capacities = capacities;
        Workload = workload;
        Board = board;
        var reader = new BoxReader(workload, board);
        BoxesAsRead = reader.Read();
        Unstated = [.. BoxesAsRead.Where(box => reader.IsUnstated(box, BoxesAsRead))];
        Answer = workload.Answers.FirstOrDefault(option => option.Id == GetField(DrawingFields.Answer))?.Id;
        if (workload.AsksAboutOrder)
        {
            Answer ??= ReadOrder();
        }

        var isFifo = ReadIsFifo();
        var boxes = BoxesAsRead.Select(box => Correct(box) with { IsFifo = isFifo }).ToList();
        var owners = boxes.ToDictionary(box => box.Id, box => box.SameAs ?? box.Id, StringComparer.Ordinal);
        var arrows = board.Arrows.Select(arrow => (From: owners[arrow.From.Id], To: owners[arrow.To.Id]));
        _unrouted = workload.Worked with
        {
            Boxes = boxes.ConvertAll(box => ApplyDrawnSize(box, boxes)),
            Arrows = [.. arrows.Where(arrow => arrow.From != arrow.To).Distinct()],
            Choice = workload.AsksAboutOrder ? null : Answer,
            ServersForward = true,
        };
    }

    public MockWorkload Workload { get; }

    public Whiteboard Board { get; }

    /// <summary>The boxes before any correction.</summary>
    public IReadOnlyList<DesignBox> BoxesAsRead { get; }

    /// <summary>The databases of which the drawing doesn't say whether they're sharded.</summary>
    public IReadOnlyList<DesignBox> Unstated { get; }

    /// <summary>Whether a queue's label says first in, first out, although the answer says otherwise.</summary>
    public bool ContradictsOrder => Answer == MockWorkload.LanesAnswer && ReadOrder() == MockWorkload.FifoAnswer;

    /// <summary>The ID of the answer to the task's question, which the user chose or a label gives.</summary>
    public string? Answer { get; }

    public bool NeedsAnswer => Workload.Question is not null && Answer is null;

    public IEnumerable<Flow> Flows => Workload.Workload.GetFlows(Answer);

    /// <summary>The design with each flow's likeliest home, and the sizes that a challenge's sliders saved.</summary>
    public DesignModel Model => field ??= Route(_unrouted with { Boxes = [.. _unrouted.Boxes.Select(Resize)] }, []);

    /// <summary>The requests that only our guess would put on a path.</summary>
    public IReadOnlyList<Flow> Undrawn =>
        field ??= [.. Model.Paths.Where(path => !IsDrawn(path)).Select(path => path.Flow)];

    /// <summary>Parses a number of shards or copies. Anything else, including 0, leaves the count open.</summary>
    internal static int? ParseCount(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count > 0 ? count : null;

    public string? GetField(string name) => Board.Confirmations.GetValueOrDefault(name);

    /// <summary>A correction, or else the answer about a plain database, which lasts until the drawing says.</summary>
    internal DesignBox? FindCorrectedKind(DesignBox box)
    {
        var answer = Unstated.Contains(box) ? GetField(DrawingFields.GetShardedField(box)) : null;
        var value = GetField(DrawingFields.GetKindField(box)) ?? answer;
        var kinds = value is null ? [] : DrawingFields.ListKinds(box);
        return kinds.FirstOrDefault(kind => DrawingFields.FormatKind(kind) == value);
    }

    /// <summary>The home that the user chose. A flow that updates another's rows has none of its own.</summary>
    public DesignBox? FindChosenHome(Flow flow) =>
        flow.Updates is null && GetField(DrawingFields.GetHomeField(flow)) is { } value
            ? BoxesAsRead.FirstOrDefault(box => value.StartsWith(box.Id, StringComparison.Ordinal)
                && DrawingFields.FormatHome(box) == value)
            : null;

    /// <summary>Lists the homes that we'd have to guess between, the likeliest first.</summary>
    internal List<DesignBox> ListGuesses(Flow flow) => FindChosenHome(flow) is null && flow.Source is null
        ? new PathFinder(Workload, _unrouted, flow).ListHomes()
        : [];

    /// <summary>Routes all flows through the boxes, without sizes.</summary>
    /// <param name="homes">Replaces the homes of some flows. Null leaves a flow out.</param>
    internal DesignModel Route(Dictionary<Flow, DesignBox?> homes) => Route(_unrouted, homes);

    /// <summary>Whether a database would be overloaded as one server, where sharding would help.</summary>
    internal bool NeedsShards(DesignBox database)
    {
        var single = ApplyDrawnSize(database with { IsSingleServer = true }, BoxesAsRead);
        var design = _unrouted with { Boxes = [.. _unrouted.Boxes.Select(box => box.Id == single.Id ? single : box)] };
        return Route(design, Undrawn.ToDictionary(flow => flow, DesignBox? (_) => null)).AtPeak.Findings
            .Any(fault => fault.Box!.Id == single.Id && fault.Rule != DesignRule.HotKey);
    }

    private DesignModel Route(Design design, Dictionary<Flow, DesignBox?> homes)
    {
        var paths = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        design = design with { Paths = paths };
        foreach (var flow in Flows.OrderBy(flow => flow.Source is not null || flow.After is not null))
        {
            var home = homes.TryGetValue(flow, out var given) ? given?.Id : FindHome(flow, design);
            var path = home is null ? [] : new PathFinder(Workload, design, flow).FindPath(design.Resolve(home));
            paths[flow.Id] = path.ConvertAll(box => box.Id);
        }

        // A queue where a flow ends is a log on disk.
        var boxes = design.Boxes.Select(box => IsLog(box) ? box with { IsOnDisk = true } : box);
        return new DesignModel(Workload.Workload, _capacities, design with { Boxes = [.. boxes] });

        bool IsLog(DesignBox box) =>
            box.Kind == BoxKind.Queue && paths.Values.Any(path => path is [.., var last] && last == box.Id);
    }

    /// <summary>A user's read takes the way of the write that it reads, but a bulk read has its own caller.</summary>
    private bool IsDrawn(RoutedFlow path)
    {
        var source = path.Flow is { IsBulk: true, Updates: null } ? null : path.Flow.Source;
        return path.Flow == Flows.First() || HasOwnPart(path) || Model.Paths.Any(other =>
            (other.Flow.Id == source && IsDrawn(other)) || (other.Flow.Source == path.Flow.Id && HasOwnPart(other)));
    }

    /// <summary>A task's first request is on any board, so a client that's named for it says nothing more.</summary>
    private bool HasOwnPart(RoutedFlow path) => FindChosenHome(path.Flow) is not null || path.Stops.Any(box =>
        box.Kind switch
        {
            BoxKind.Client when Workload.Hints[Flows.First()].IsOnPath(box.Name) => false,
            BoxKind.Queue when path.Flow.After is not null => true,
            BoxKind.Cdn when RoutedFlow.NeedsCdn(path.Flow) => true,
            _ => Workload.Hints[path.Flow].IsOnPath(box.Name) || Workload.Hints[path.Flow].CountHomeWords(box.Name) > 0,
        });

    private string? FindHome(Flow flow, Design design)
    {
        if (FindChosenHome(flow) is { } chosen)
        {
            return chosen.Id;
        }

        return design.Paths.GetValueOrDefault(flow.Source ?? "") is [.., var sourceHome]
            ? sourceHome
            : ListGuesses(flow).Find(box => box.Kind != BoxKind.Other)?.Id;
    }

    private static DesignBox ApplyDrawnSize(DesignBox box, IReadOnlyList<DesignBox> boxes)
    {
        var hasReplicas = boxes.Any(other =>
            other.SameAs == box.Id || other.Name.Contains("replica", StringComparison.OrdinalIgnoreCase));
        return box.IsSingleServer ? box with { Shards = 1, Copies = hasReplicas ? null : 1 } : box;
    }

    private DesignBox Resize(DesignBox box)
    {
        var shards = ParseCount(GetField($"shards.{box.Id}") ?? $"{box.Shards}");
        var copies = ParseCount(GetField($"copies.{box.Id}"));
        return box with { Shards = shards, Copies = copies, IsSingleServer = box.IsSingleServer && shards == 1 };
    }

    /// <summary>Choosing a box of an unknown kind as a home also says what it is.</summary>
    private DesignBox Correct(DesignBox box)
    {
        var homeOf = Flows.FirstOrDefault(flow => FindChosenHome(flow) == box);
        return FindCorrectedKind(box) ?? (box.Kind, homeOf) switch
        {
            (BoxKind.Other or BoxKind.Balancer, { Connections: > 0 }) => box with { Kind = BoxKind.Service },
            (BoxKind.Other, not null) => box with { Kind = BoxKind.Database },
            _ => box,
        };
    }

    private List<DesignBox> ListQueues() =>
        [.. BoxesAsRead.Where(box => box.Kind == BoxKind.Queue && !PathFinder.IsAuxiliary(box))];

    private string? ReadOrder() => ListQueues() switch
    {
        var queues when queues.Exists(queue => LaneWords.IsMatch(queue.Name)) => MockWorkload.LanesAnswer,
        [var only] when FifoWords.IsMatch(only.Name) => MockWorkload.FifoAnswer,
        _ => null,
    };

    /// <summary>Queues side by side are separate lanes, even if each of them is first in, first out.</summary>
    private bool? ReadIsFifo()
    {
        var queues = ListQueues();
        var hasLanes = Board.Arrows.Where(arrow => queues.Exists(queue => queue.Id == arrow.To.Id))
            .CountBy(arrow => arrow.From)
            .Any(caller => caller.Value > 1);
        var order = Workload.AsksAboutOrder ? Answer : ReadOrder();
        return order is null ? null : order == MockWorkload.FifoAnswer && !hasLanes;
    }

    [GeneratedRegex(@"priorit|host|domain|polite|site|lane|\bper\b|\beach\b", RegexOptions.IgnoreCase, 1000)]
    private static partial Regex LaneWords { get; }

    [GeneratedRegex("(?<!no[nt].)fifo(?!.*queues)|first.in", RegexOptions.IgnoreCase, 1000)]
    private static partial Regex FifoWords { get; }
}
