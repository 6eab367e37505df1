namespace Interview.Simulation.Designs;

/// <summary>A flow with the boxes that it passes. Grouped boxes count as one.</summary>
public sealed class RoutedFlow
{
    /// <summary>How many items share a request when they're batched.</summary>
    public const int BatchSize = 10;

    private readonly bool _startsOnEarlierFlow;

    public RoutedFlow(Flow flow, Design design)
    {
        Flow = flow;

        // A box that's on the path more than once keeps its last position.
        Stops = [.. ListBoxes(flow.Id).Reverse().Distinct().Reverse()];
        Home = Stops.LastOrDefault(box => flow.IsDurable && box.IsDurable)
            ?? (Stops is [.., var last] ? last : null);
        _startsOnEarlierFlow = Stops.Count > 1 && ListBoxes(flow.After ?? "").Contains(Stops[0]);

        IEnumerable<DesignBox> ListBoxes(string id) => design.Paths.GetValueOrDefault(id, []).Select(design.Resolve);
    }

    public Flow Flow { get; }

    public IReadOnlyList<DesignBox> Stops { get; }

    /// <summary>The box that keeps the data, or null if the flow isn't drawn.</summary>
    public DesignBox? Home { get; }

    /// <summary>Lists the load that the flow puts on each box with machines.</summary>
    /// <remarks>At best, a queue flattens the peak of writes to their mean rate, and later boxes get batches.</remarks>
    internal IEnumerable<(DesignBox Box, Demand Demand)> ListDemands(Conditions conditions, bool isBest)
    {
        var rate = Flow.Rate * Flow.Peak * conditions.Traffic;
        var hotKeyRate = Flow.HotKeyRate * conditions.Traffic;
        var missRate = 1.0;
        var isQueued = false;
        foreach (var (index, box) in Stops.Index())
        {
            var belongsToEarlierFlow = index == 0 && _startsOnEarlierFlow;
            if (box.HasMachines && !belongsToEarlierFlow)
            {
                var batches = Math.Max(isQueued ? 0 : 1, Flow.Items / BatchSize);
                var paysPerItem = PaysPerItem(box);
                Bounds<double> cost = paysPerItem ? new(batches, Flow.Items) : new(1, batches);
                yield return (box, new Demand(IsRead: Flow.Reads is not null, rate * missRate * cost.Get(isBest))
                {
                    IsBatched = paysPerItem && isBest && batches < Flow.Items,
                    HotKeyRate = paysPerItem && box.HoldsData ? hotKeyRate : 0,
                    Bytes = box == Home ? Flow.Bytes : 0,
                    BitRate = Flow.PeakBitRate * conditions.Traffic * missRate,
                    Connections = box == Stops[^1] ? Flow.Connections * conditions.Traffic : 0,
                });
            }

            if (Flow.HitRate is { } hitRate && CountsAsCache(box, isBest))
            {
                // Two caches hold the same popular keys, so they count as one.
                missRate = Math.Min(missRate, 1 - (hitRate.Get(isBest) * conditions.GetLiveShare(box)));
                if (conditions.GetLiveShare(box) > 0)
                {
                    hotKeyRate = 0;
                }
            }

            if (QueuesWrites(box) && !isQueued && isBest)
            {
                isQueued = true;
                rate /= Flow.Peak;
                hotKeyRate /= BatchSize;
            }
        }
    }

    /// <summary>Lists what happens to the flow at each box that has no copy left.</summary>
    internal IEnumerable<DesignFinding> ListOutages(Conditions conditions) =>
        from box in Stops
        where box.HasMachines && conditions.CountCopies(box) == 0
        let rule = FindOutageRule(box)
        where rule is not null
        select new DesignFinding(rule.Value, box);

    /// <summary>Finds what's wrong or unclear about the path itself, whatever the load.</summary>
    /// <param name="source">The path of the flow that this one reads.</param>
    internal DesignRule? FindProblem(RoutedFlow? source, bool serversForward)
    {
        if (Home is null)
        {
            return DesignRule.NotDrawn;
        }

        if (Passes(BoxKind.Other))
        {
            return DesignRule.UnknownKind;
        }

        if (Flow.IsDurable && !Home.IsDurable)
        {
            var mayBeOnDisk = Stops.Any(box => box is { Kind: BoxKind.Cache or BoxKind.Queue, IsOnDisk: null });
            return mayBeOnDisk ? DesignRule.OnDisk : DesignRule.NeverStored;
        }

        if (!IsUsualHome(Flow, Home))
        {
            return DesignRule.UnusualHome;
        }

        var spreadsConnections = Flow.Connections > 0 && Home.Copies != 1;
        if (spreadsConnections && Stops.Count == 1 && !serversForward)
        {
            return DesignRule.HowRouted;
        }

        if (source is not null && !source.Stops.Contains(Home))
        {
            return DesignRule.HowWritten;
        }

        return NeedsCdn(Flow) && !Passes(BoxKind.Cdn) ? DesignRule.NoCdn : null;
    }

    /// <summary>Whether a flow sends large, cacheable responses.</summary>
    public static bool NeedsCdn(Flow flow) => flow is { Size: > 0, HitRate: not null };

    public static bool IsUsualHome(Flow flow, DesignBox box)
    {
        if (flow.Connections > 0)
        {
            return box.Kind == BoxKind.Service;
        }

        if (box.Kind is BoxKind.Objects or BoxKind.Series)
        {
            return flow.IsBulk;
        }

        return box.HoldsData && box.Kind != BoxKind.Cdn;
    }

    /// <summary>Whether a box answers reads from its cache. A CDN does so only in the best case.</summary>
    private static bool CountsAsCache(DesignBox box, bool isBest) => box.IsCache && (isBest || box.Kind != BoxKind.Cdn);

    private bool QueuesWrites(DesignBox box) => box.Kind == BoxKind.Queue && Flow.Reads is null;

    private bool Passes(BoxKind kind) => Stops.Any(box => box.Kind == kind);

    /// <summary>Whether a box handles each item of a request separately in the worst case.</summary>
    private bool PaysPerItem(DesignBox box)
    {
        var isCachedRead = Flow.Reads is not null && box.IsCache;
        return box == Home || box.Kind == BoxKind.Series || isCachedRead;
    }

    private DesignRule? FindOutageRule(DesignBox box)
    {
        if (Flow.IsDurable && box == Home)
        {
            return DesignRule.OnlyCopy;
        }

        var isBehindQueue = Stops.TakeWhile(stop => stop != box).Any(stop => stop.Kind == BoxKind.Queue);
        if (Flow.MayPause || isBehindQueue)
        {
            return null;
        }

        if (box.Kind != BoxKind.Cache)
        {
            return DesignRule.Stops;
        }

        var canFallBackToHome = Flow.HitRate is not null && box != Home;
        return canFallBackToHome ? null : DesignRule.Rebuild;
    }
}

/// <summary>The load that one flow puts on one box. Rates are per second.</summary>
public sealed record Demand(bool IsRead, double Rate)
{
    public bool IsBatched { get; init; }

    public double HotKeyRate { get; init; }

    public double Bytes { get; init; }

    public double Connections { get; init; }

    public double BitRate { get; init; }
}
