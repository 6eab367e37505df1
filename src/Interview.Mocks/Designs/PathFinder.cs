using System.Text.RegularExpressions;
using Interview.Questions.Mocks;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Finds where a flow ends in a drawing, and how it gets there.</summary>
/// <param name="design">The design, with the paths of the earlier flows.</param>
internal sealed partial class PathFinder(MockWorkload workload, Design design, Flow flow)
{
    private const double MatchingLabelCost = 0.25;
    private const double OtherFlowsLabelCost = 2;
    private const double DetourCost = 5;
    private const double UnusualStartCost = 15;

    /// <summary>Writes at this rate per second are assumed to use a queue, if one leads to their home.</summary>
    private const double HeavyRate = 10_000;

    private readonly ILookup<string, DesignBox> _callees = Link(design.Boxes, design.Arrows);

    private readonly ILookup<string, DesignBox> _callers =
        Link(design.Boxes, design.Arrows.Select(arrow => (arrow.To, arrow.From)));

    private readonly Dictionary<string, double> _costs = [with(StringComparer.Ordinal)];

    private FlowHints Hints => workload.Hints[flow];

    private IEnumerable<DesignBox> Connected =>
        design.Boxes.Where(box => _callers.Contains(box.Id) || _callees.Contains(box.Id));

    private bool NeedsQueue => flow.Backlog is not null || flow.Deadline is not null;

    private double SkippedQueueCost => flow switch
    {
        { Reads: not null } => 0,
        _ when NeedsQueue => 2 * DetourCost,
        { After: not null } or { IsBulk: true } or { Rate: > HeavyRate } => DetourCost,
        _ => 0,
    };

    /// <summary>Whether a box is about something that no task asks for, such as logins or retries.</summary>
    public static bool IsAuxiliary(DesignBox box) => AuxiliaryWords.IsMatch(box.Name);

    /// <summary>Lists the boxes where the flow may end, the likeliest first and those of unknown kinds last.</summary>
    public List<DesignBox> ListHomes()
    {
        var workedHome = workload.Worked.Find(Hints.WorkedPath.LastOrDefault());
        var ranked = design.Boxes
            .Where(box => box.SameAs is null && CanBeHome(box))
            .OrderBy(box => box.Kind == BoxKind.Other)
            .ThenBy(IsAuxiliary)
            .ThenByDescending(box => RoutedFlow.IsUsualHome(flow, box))
            .ThenByDescending(box => Hints.CountHomeWords(box.Name))
            .ThenByDescending(HasMatchingCaller)
            .ThenByDescending(box => box.IsDurable == (workedHome?.IsDurable ?? true))
            .ToList();
        if (ranked.Exists(HasMatchingCaller))
        {
            ranked.RemoveAll(box => box.Kind == BoxKind.Other && !HasMatchingCaller(box));
        }

        var named = ranked.FindAll(box => box.Kind != BoxKind.Other && Hints.CountHomeWords(box.Name) > 0);
        return named.Count > 0 ? named : ranked.FindAll(box => !IsAuxiliary(box));
    }

    /// <summary>Finds the cheapest way to a home, favoring forward arrows and matching labels. May be empty.</summary>
    public List<DesignBox> FindPath(DesignBox home)
    {
        var visited = new HashSet<(string Id, bool IsQueued)>();
        var arrivals = new List<(List<DesignBox> Path, double Cost)>();
        var queue = new PriorityQueue<List<DesignBox>, double>(Connected
            .Where(box => box != home || flow.Connections > 0)
            .Select(box => (new List<DesignBox> { box }, GetStartCost(box) + GetCost(box))));
        while (queue.TryDequeue(out var path, out var cost))
        {
            var isQueued = path.Exists(box => box.Kind == BoxKind.Queue);
            if (path[^1] == home)
            {
                arrivals.Add((path, isQueued ? cost : cost + SkippedQueueCost));
            }
            else if (visited.Add((path[^1].Id, isQueued)))
            {
                var steps = ListSteps(path[^1]).Where(step => !visited.Contains((step.Box.Id, isQueued)));
                foreach (var step in steps.Where(step => !path.Contains(step.Box)))
                {
                    queue.Enqueue([.. path, step.Box], cost + step.Cost);
                }
            }
        }

        return arrivals.Count == 0 ? [] : AddExpectedBoxes(arrivals.MinBy(arrival => arrival.Cost).Path, home);
    }

    private static ILookup<string, DesignBox> Link(
        IEnumerable<DesignBox> boxes, IEnumerable<(string From, string To)> arrows)
    {
        var byId = boxes.ToDictionary(box => box.Id, StringComparer.Ordinal);
        return arrows.ToLookup(arrow => arrow.From, arrow => byId[arrow.To], StringComparer.Ordinal);
    }

    private bool HasMatchingCaller(DesignBox box) => _callers[box.Id].Any(caller => Hints.IsOnPath(caller.Name));

    private bool CanBeHome(DesignBox box)
    {
        var readers = workload.Workload.GetFlows(design.Choice).Where(other => other.Reads == flow.Id);
        var isContinued = workload.Workload.Flows.Any(other => other.After == flow.Id);
        var isNamed = Hints.CountHomeWords(box.Name) > 0;
        return box.Kind switch
        {
            _ when flow.Connections > 0 => box.Kind == BoxKind.Service,
            BoxKind.Other => true,
            BoxKind.Queue => flow.IsDurable && isNamed && isContinued && !NeedsQueue && !readers.Any(),
            BoxKind.Cache => !flow.IsDurable,

            // A service without a store, such as a URL deduplicator, keeps the data itself.
            BoxKind.Service => !flow.IsDurable && isNamed && !NeedsQueue
                && !_callees[box.Id].Any(callee => callee.HoldsData || (callee.HasMachines && readers.Any())),

            // If there's a CDN but no file storage, its origin was left out.
            BoxKind.Database when readers.Any(RoutedFlow.NeedsCdn) => FindOffPath([], BoxKind.Cdn) is null,
            _ => RoutedFlow.IsUsualHome(flow, box),
        };
    }

    /// <summary>Adds the CDN, queue, or cache that a flow would use, if it's drawn beside the cheapest way.</summary>
    private List<DesignBox> AddExpectedBoxes(List<DesignBox> path, DesignBox home)
    {
        if (RoutedFlow.NeedsCdn(flow) && FindOffPath(path, BoxKind.Cdn) is { } cdn && !IsStray(cdn))
        {
            // Arrows to and from a CDN are drawn in either direction.
            return [.. Connected.Where(box => box.Kind == BoxKind.Client).OrderBy(GetCost).Take(1), cdn, home];
        }

        if (NeedsQueue && FindOffPath(path, BoxKind.Queue) is { } queue)
        {
            // The workers behind the queue often have no arrow to the store.
            path.Insert(path.FindIndex(box => box == home || _callees[queue.Id].Contains(box)), queue);
        }

        var reader = path.FindLast(box => box.Kind == BoxKind.Service && box != home);
        if (reader is not null && flow.HitRate is not null && !path.Exists(box => box.Kind == BoxKind.Cache))
        {
            var caches = ListSteps(reader).Where(step => step.Box.Kind == BoxKind.Cache && !IsAuxiliary(step.Box));
            path.InsertRange(path.Count - 1, caches.OrderBy(step => step.Cost).Select(step => step.Box).Take(1));
        }

        // A database that's merely on the way mustn't fail under a load that it may never see.
        path.RemoveAll(box => box.IsSingleServer && box != home);
        return path;
    }

    /// <summary>Whether only clients touch a CDN, and none of them is the likeliest one for this flow.</summary>
    private bool IsStray(DesignBox cdn) => _callers[cdn.Id].Concat(_callees[cdn.Id]).All(box =>
        box.Kind == BoxKind.Client && Connected.Any(other => other.Kind == box.Kind && GetCost(other) < GetCost(box)));

    /// <summary>Finds the box of a kind that suits this flow best, unless the path already has that kind.</summary>
    private DesignBox? FindOffPath(List<DesignBox> path, BoxKind kind) =>
        path.Exists(box => box.Kind == kind) ? null : Connected.Where(box => box.Kind == kind).MinBy(GetCost);

    private double GetStartCost(DesignBox box)
    {
        if (design.Paths.GetValueOrDefault(flow.After ?? "") is [_, ..] earlierPath)
        {
            var continuesPath = box.HasMachines && earlierPath.Contains(box.Id, StringComparer.Ordinal);
            var queueCost = box.Kind == BoxKind.Queue && (NeedsQueue || !flow.IsBulk) ? DetourCost : 0;
            return continuesPath ? queueCost : UnusualStartCost;
        }

        var isSource = !_callers.Contains(box.Id) && !box.HoldsData;
        if (box.Kind == BoxKind.Client || (isSource && Hints.IsOnPath(box.Name)))
        {
            return 0;
        }

        return isSource || (NeedsQueue && box.Kind == BoxKind.Queue) ? DetourCost : UnusualStartCost;
    }

    private IEnumerable<(DesignBox Box, double Cost)> ListSteps(DesignBox from)
    {
        // A read may be drawn as the data flows, and a queue's consumers may point at it.
        var isPulled = from.Kind == BoxKind.Queue && !_callees.Contains(from.Id);
        var backwardCost = isPulled || flow.Reads is not null ? 1 : DetourCost;
        return _callees[from.Id].Select(box => (Box: box, Cost: GetCost(box)))
            .Concat(_callers[from.Id].Select(box => (Box: box, Cost: GetCost(box) + backwardCost)))
            .Where(step => step.Box.Kind != BoxKind.Client);
    }

    private double GetCost(DesignBox box) =>
        _costs.TryGetValue(box.Id, out var cost) ? cost : _costs[box.Id] = CalculateCost(box);

    private double CalculateCost(DesignBox box)
    {
        var kindCost = box.Kind switch
        {
            BoxKind.Queue when flow.Reads is not null => UnusualStartCost,
            BoxKind.Cdn when flow.Reads is null => DetourCost,
            BoxKind.Client => 0,
            _ when box.Kind == BoxKind.Other || IsAuxiliary(box) => DetourCost,
            _ => box.HoldsData ? 2 : 0,
        };
        if (Hints.IsOnPath(box.Name))
        {
            return kindCost + MatchingLabelCost;
        }

        return kindCost + (workload.Hints.Values.Any(other => other.IsOnPath(box.Name)) ? OtherFlowsLabelCost : 1);
    }

    [GeneratedRegex(
        @"user|auth\b|account|profile|session|pref|template|token|config|billing|payment|presence"
        + "|dns|robots|retry|dead|dlq",
        RegexOptions.IgnoreCase,
        1000)]
    private static partial Regex AuxiliaryWords { get; }
}
