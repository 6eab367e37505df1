namespace Interview.Simulation.Designs;

/// <summary>Runs a design against a workload, by arithmetic. It can rule a design out, but never approves it.</summary>
/// <remarks>A box is overloaded only if even the best case fails. Failover always works.</remarks>
public sealed class DesignModel(Workload workload, IReadOnlyList<Capacity> capacities, Design design)
{
    public Workload Workload => workload;

    public Design Design => design;

    public IReadOnlyList<RoutedFlow> Paths => field ??=
        [.. workload.GetFlows(design.Choice).Select(flow => new RoutedFlow(flow, design))];

    public DesignRun AtPeak => field ??= Run(new Conditions());

    public double Machines => AtPeak.Boxes.Sum(box => box.Machines);

    /// <summary>The findings of all checks at the declared peak, repeated for each check that reports them.</summary>
    public IReadOnlyList<DesignFinding> AllFindings => field ??=
    [
        .. Enum.GetValues<DesignCheck>().SelectMany(RunCheck, (check, finding) => finding with { Check = check }),
    ];

    /// <summary>Each finding once, under the first check that finds it.</summary>
    public IEnumerable<DesignFinding> Findings =>
        AllFindings.DistinctBy(finding => (finding.Rule, finding.Box?.Id, finding.Flow?.Id));

    public DesignFinding? FirstFault => AllFindings.FirstOrDefault(finding => finding.IsFault);

    /// <summary>Whether nothing fails or is left open, and every box has room even in the worst case.</summary>
    public bool CarriesWorstCase => AllFindings.Count == 0
        && AtPeak.Boxes.Count > 0
        && AtPeak.Boxes.All(result => result.Worst.Utilization <= 1);

    /// <summary>The boxes that no flow passes, apart from clients. They aren't judged.</summary>
    public IEnumerable<DesignBox> UnusedBoxes => design.Boxes
        .Where(box => box is { SameAs: null, Kind: not BoxKind.Client })
        .Except(Paths.SelectMany(path => path.Stops));

    /// <summary>The failure scenarios to ask about, each with the box that it concerns. They aren't faults.</summary>
    public IEnumerable<(string Scenario, DesignBox Box)> Questions => Paths
        .Select(path => (path.Flow.Scenario, Box: path.Home))
        .Concat(Paths.SelectMany(ListScenarios))
        .Where(question => question.Scenario is not null && question.Box is not null)
        .DistinctBy(question => question.Scenario, StringComparer.Ordinal)
        .Select(question => (question.Scenario!, question.Box!));

    public Bounds<double>? FindCapacity(BoxKind kind, LoadUnit unit) =>
        capacities.FirstOrDefault(capacity => capacity.Kind == kind && capacity.Unit == unit)?.Range;

    /// <summary>
    /// Lists the findings under the given conditions, followed by those of the standard checks. Below peak traffic, the
    /// checks' findings that depend on traffic are left out.
    /// </summary>
    public IEnumerable<DesignFinding> ListFindings(Conditions conditions)
    {
        var inSituation = Run(conditions).Findings;
        var reachesPeak = conditions.Traffic >= 1;
        var fromChecks = Findings.Where(finding => reachesPeak || !DependsOnTraffic(finding.Rule));
        return inSituation.Concat(fromChecks);
    }

    public DesignRun Run(Conditions conditions)
    {
        var boxes = ListLoads(conditions, isBest: true)
            .Zip(ListLoads(conditions, isBest: false), (best, worst) => new BoxResult(best.Box, best.Load, worst.Load))
            .OrderByDescending(result => result.Best.Utilization)
            .ToList();
        var overloads = boxes.Where(result => result.Best.Utilization > 1)
            .Select(result => new DesignFinding(result.Best.Tightest.Rule, result.Box));
        var findings = Paths.SelectMany(path => path.ListOutages(conditions)).Concat(overloads);
        return new(boxes, [.. findings.Select(finding => finding with { Conditions = conditions })]);
    }

    /// <summary>Finds the path that adds the most to one of a box's limits.</summary>
    public RoutedFlow? FindHeaviest(DesignBox box, DesignRule rule) => Paths.MaxBy(path => path
        .ListDemands(new Conditions(), isBest: true)
        .Where(entry => entry.Box == box)
        .Sum(entry => rule switch
        {
            DesignRule.Space => entry.Demand.Bytes,
            DesignRule.HotKey => entry.Demand.HotKeyRate / GetRateCapacity(box, entry.Demand, LoadUnit.Key),
            _ => entry.Demand.Rate / GetRateCapacity(box, entry.Demand, LoadUnit.Write),
        }));

    private double GetRateCapacity(DesignBox box, Demand demand, LoadUnit writeUnit) =>
        FindCapacity(box.Kind, demand.IsRead ? LoadUnit.Read : writeUnit)?.Best ?? double.PositiveInfinity;

    private static bool DependsOnTraffic(DesignRule rule) =>
        rule is DesignRule.Rate or DesignRule.HotKey or DesignRule.Connections or DesignRule.Bandwidth;

    private static bool IsUnsized(DesignBox box) =>
        box.Kind != BoxKind.Service && (box.Shards is null || box.Copies is null);

    private IEnumerable<(DesignBox Box, BoxLoad Load)> ListLoads(Conditions conditions, bool isBest) =>
        from path in Paths
        from entry in path.ListDemands(conditions, isBest)
        group entry.Demand by entry.Box into demands
        let box = demands.Key
        select (box, new BoxLoad(
            box, conditions.CountCopies(box), [.. demands], unit => FindCapacity(box.Kind, unit)?.Get(isBest) ?? 0));

    private IEnumerable<DesignFinding> RunCheck(DesignCheck check) => check switch
    {
        DesignCheck.Paths => BacklogCheck.Run(Paths).Concat(CheckPaths()),
        DesignCheck.Peak => AtPeak.Findings.Concat(CheckSizes()),
        DesignCheck.Machine => AtPeak.Boxes.SelectMany(result => Run(new(MachineDown: result.Box.Id)).Findings),
        DesignCheck.Zone when workload.SurvivesZone => Run(new(IsZoneDown: true)).Findings,
        _ => [],
    };

    private IEnumerable<DesignFinding> CheckPaths() =>
        from path in Paths
        let rule = path.FindProblem(FindPath(path.Flow.Reads), design.ServersForward)
        where rule is not null
        let box = path.Stops.FirstOrDefault(stop => stop.Kind == BoxKind.Other) ?? path.Home
        select new DesignFinding(rule.Value, box, path.Flow);

    private IEnumerable<DesignFinding> CheckSizes()
    {
        foreach (var result in AtPeak.Boxes.Where(result => IsUnsized(result.Box)))
        {
            yield return new DesignFinding(DesignRule.NotSized, result.Box);
        }

        if (Machines > workload.Budget)
        {
            yield return new DesignFinding(DesignRule.Budget);
        }
    }

    private RoutedFlow? FindPath(string? id) => Paths.FirstOrDefault(path => path.Flow.Id == id);

    private IEnumerable<(string? Scenario, DesignBox? Box)> ListScenarios(RoutedFlow path)
    {
        var flow = path.Flow;
        var queue = path.Stops.FirstOrDefault(box => box.Kind == BoxKind.Queue);
        var replicated = path.Stops.LastOrDefault(box => box is { Kind: BoxKind.Database, Copies: > 1 });
        var followsDurableWrite = FindPath(flow.After) is { Flow.IsDurable: true };
        var startsAtService = path.Stops.Count > 0 && path.Stops[0].Kind == BoxKind.Service;
        if (followsDurableWrite && startsAtService)
        {
            yield return ("dual-write", queue);
        }

        if (flow.IsDurable)
        {
            yield return ("failover-loss", replicated);
        }

        if (flow.Reads is not null)
        {
            yield return ("read-your-writes", replicated);
        }

        if (flow.HitRate is not null)
        {
            yield return ("stampede", path.Stops.SkipLast(1).FirstOrDefault(box => box.IsCache));
        }

        if (flow.Reads is null)
        {
            yield return ("duplicate-delivery", queue);
        }

        if (flow.Connections > 0)
        {
            yield return ("reconnect-storm", path.Stops is [.., var last] ? last : null);
        }
    }
}

/// <summary>The load on each box in one situation, busiest first, and what fails.</summary>
public sealed record DesignRun(IReadOnlyList<BoxResult> Boxes, IReadOnlyList<DesignFinding> Findings);
