using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Proposes a flow's home and path. Nothing is judged until the candidate confirms it.</summary>
/// <param name="design">The design, with the paths of the earlier flows.</param>
internal sealed class PathProposer(MockWorkload workload, Design design, Flow flow)
{
    private const double MatchingLabelCost = 0.25;
    private const double OtherFlowsLabelCost = 3;
    private const double BackwardArrowCost = 4;
    private const double SkippedQueueCost = 4;

    private readonly Dictionary<string, DesignBox> _boxes =
        design.Boxes.ToDictionary(box => box.Id, StringComparer.Ordinal);

    private readonly ILookup<string, string> _callees =
        design.Arrows.ToLookup(arrow => arrow.From, arrow => arrow.To, StringComparer.Ordinal);

    private readonly ILookup<string, string> _callers =
        design.Arrows.ToLookup(arrow => arrow.To, arrow => arrow.From, StringComparer.Ordinal);

    private FlowHints Hints => workload.Hints[flow];

    /// <summary>
    /// Proposes the box where the flow ends. A read goes where its data was written. Any other flow after the first
    /// needs a matching label, unless only one box qualifies.
    /// </summary>
    public string? ProposeHome()
    {
        if (design.Paths.GetValueOrDefault(flow.Reads ?? "") is [.., var writeHome])
        {
            return writeHome;
        }

        var candidates = design.Boxes
            .Where(box => box.SameAs is null && RoutedFlow.IsUsualHome(flow, box))
            .Where(box => box.IsDurable || !flow.IsDurable)
            .ToList();
        var acceptsAnyLabel = design.Paths.Count == 0 || candidates.Count == 1;
        var ranked =
            from box in candidates
            let matches = Hints.HomeWords.Count(word => Mentions(box, [word]))
            let hasMatchingCaller = _callers[box.Id].Any(caller => Mentions(_boxes[caller], Hints.Words))
            let hasCaller = _callers.Contains(box.Id)
            where matches > 0 || hasMatchingCaller || acceptsAnyLabel
            orderby matches descending, hasMatchingCaller descending, hasCaller descending
            select box.Id;
        return ranked.FirstOrDefault();
    }

    /// <summary>Finds the cheapest way to the home, favoring forward arrows and matching labels.</summary>
    public List<string> ProposePath(string home)
    {
        var hasClient = design.Boxes.Any(box => box.Kind == BoxKind.Client);
        var previous = new Dictionary<string, string?>(StringComparer.Ordinal);
        var starts = design.Boxes.Where(box => box.SameAs is null && box.Id != home && CanStart(box, hasClient));
        var queue = new PriorityQueue<(string Id, string? From), double>(
            starts.Select(box => ((box.Id, (string?)null), GetCost(box.Id))));
        while (!previous.ContainsKey(home) && queue.TryDequeue(out var step, out var cost))
        {
            if (previous.TryAdd(step.Id, step.From))
            {
                queue.EnqueueRange(ListSteps(step.Id).Select(next => ((next.Id, (string?)step.Id), cost + next.Cost)));
            }
        }

        List<string> path = [home];
        while (previous.GetValueOrDefault(path[0]) is { } earlier)
        {
            path.Insert(0, earlier);
        }

        return AddExpectedBoxes(path, home);
    }

    /// <summary>Adds the CDN, queue, or cache that a flow would use, if it's drawn beside the cheapest way.</summary>
    private List<string> AddExpectedBoxes(List<string> path, string home)
    {
        if (RoutedFlow.NeedsCdn(flow) && FindOffPath(path, BoxKind.Cdn) is { } cdn)
        {
            // Arrows to and from a CDN are drawn in either direction.
            return [.. path.Take(1).Where(id => _boxes[id].Kind == BoxKind.Client), cdn, home];
        }

        var expectsQueue = flow.Backlog is not null || flow.Deadline is not null;
        if (expectsQueue && FindOffPath(path, BoxKind.Queue) is { } queue)
        {
            // The workers behind the queue often have no arrow to the store.
            var consumer = path.FindIndex(id => id == home || _callees[queue].Contains(id, StringComparer.Ordinal));
            path.Insert(consumer, queue);
        }

        if (path.Count >= 2 && flow.HitRate is not null && _boxes[home].Kind != BoxKind.Cache)
        {
            var reader = path[^2];
            var cache = ListSteps(reader)
                .OrderBy(step => step.Cost)
                .Select(step => step.Id)
                .FirstOrDefault(id => _boxes[id].Kind == BoxKind.Cache && !path.Contains(id));
            if (cache is not null)
            {
                path.Insert(path.Count - 1, cache);
            }
        }

        return path;
    }

    private static bool Mentions(DesignBox box, string[] words) =>
        words.Any(word => box.Name.Contains(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>Finds the box of a kind that suits this flow best, unless the path already has that kind.</summary>
    private string? FindOffPath(List<string> path, BoxKind kind)
    {
        if (path.Exists(id => _boxes[id].Kind == kind))
        {
            return null;
        }

        return design.Boxes.Where(box => box.Kind == kind && box.SameAs is null).MinBy(box => GetCost(box.Id))?.Id;
    }

    private bool CanStart(DesignBox box, bool hasClient)
    {
        if (flow.After is { } earlierFlow)
        {
            var earlierPath = design.Paths.GetValueOrDefault(earlierFlow, []);
            return box.HasMachines && earlierPath.Contains(box.Id, StringComparer.Ordinal);
        }

        if (box.Kind == BoxKind.Client)
        {
            return true;
        }

        var hasCaller = _callers.Contains(box.Id);
        return !hasCaller && (!hasClient || Mentions(box, Hints.Words));
    }

    private IEnumerable<(string Id, double Cost)> ListSteps(string from)
    {
        var steps = _callees[from]
            .Select(id => (Id: id, Cost: GetCost(id) + (SkipsQueue(from, id) ? SkippedQueueCost : 0)));
        if (flow.Connections == 0)
        {
            var backwardSteps = _callers[from].Select(id => (Id: id, Cost: GetCost(id) + BackwardArrowCost));
            steps = steps.Concat(backwardSteps);
        }

        return steps.Where(step => CanPass(_boxes[step.Id]));
    }

    /// <summary>A read doesn't go through a queue, which only carries the writes.</summary>
    private bool CanPass(DesignBox box) => box.Kind switch
    {
        BoxKind.Client => false,
        BoxKind.Queue => flow.Reads is null || box.IsDurable,
        _ => true,
    };

    /// <summary>Work that follows a request usually goes through a queue, if one is drawn.</summary>
    private bool SkipsQueue(string from, string to) => flow.After is not null && _boxes[to].Kind != BoxKind.Queue
        && _callees[from].Any(id => _boxes[id].Kind == BoxKind.Queue);

    private double GetCost(string id)
    {
        var box = _boxes[id];
        var storeCost = box.HoldsData ? 1 : 0;
        if (Mentions(box, Hints.Words))
        {
            return storeCost + MatchingLabelCost;
        }

        var suitsOtherFlow = workload.Hints.Values.Any(other => Mentions(box, other.Words));
        return storeCost + (suitsOtherFlow ? OtherFlowsLabelCost : 1);
    }
}
