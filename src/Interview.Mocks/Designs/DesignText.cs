using Interview.Playback.Drawing;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>Puts a design's run into plain text. It never calls a design good.</summary>
public static class DesignText
{
    internal const string QuotaAdvice = "Someone else sets that limit, so more machines won't help.";

    /// <summary>The worst finding, or else the bottleneck, with its arithmetic.</summary>
    internal static (string Sentence, string Detail) Summarize(DesignModel model, Conditions conditions)
    {
        var findings = model.ListFindings(conditions).ToList();
        if (findings.Find(finding => finding.IsFault) is { } fault)
        {
            return (DescribeFault(model, fault), Explain(model, fault));
        }

        if (findings is [{ Rule: DesignRule.MayBeBlocked } blocked, ..])
        {
            return (Describe(blocked), FormatWait(model, blocked.Flow!));
        }

        if (findings.Count > 0)
        {
            return (DescribeOpenPoint(model, findings[0], conditions), "");
        }

        var run = model.Run(conditions);
        var busiest = run.Boxes.Where(box => box.Worst.Utilization > 0).MaxBy(box => box.Worst.Utilization);
        var bottleneck = busiest is null ? NeedText.DescribeLargestNeed(run) : DescribeBottleneck(busiest);
        return busiest switch
        {
            null => ("There's nothing here that I can put a number on.", bottleneck),
            { Worst.Utilization: > 1 } => (NeedText.DescribeDoubt(busiest), bottleneck),
            _ => ($"No fault found. {busiest.Box.Name} would fill up first.", bottleneck),
        };
    }

    public static string Describe(DesignFinding finding)
    {
        var box = finding.Box?.Name;
        var flow = $"“{finding.Flow?.Name}”";
        var when = finding.Conditions switch
        {
            { IsZoneDown: true } => " if a zone goes down",
            { MachineDown: not null } => " if a machine goes down",
            _ => "",
        };
        return finding.Rule switch
        {
            DesignRule.Rate => $"{box} can't keep up{when}, even in the best case.",
            DesignRule.HotKey => $"{box} can't take the hottest key{when}, even in the best case.",
            DesignRule.Space => $"{box} can't hold the data, even in the best case.",
            DesignRule.Connections => $"{box} can't hold the connections{when}, even in the best case.",
            DesignRule.Bandwidth => $"{box} can't send that much{when}, even in the best case.",
            DesignRule.Blocked => $"{flow} misses its deadline while it waits in {box}.",
            DesignRule.OnlyCopy => $"{box} loses saved data{when}.",
            DesignRule.Stops => $"Requests stop at {box}{when}.",
            DesignRule.NeverStored => $"{flow} never reaches durable storage.",
            DesignRule.Budget => "This design is over the budget.",
            DesignRule.NotDrawn => $"{flow} isn't drawn, so I didn't judge it.",
            DesignRule.UnknownKind => $"{flow} passes {box}, a kind of box that I can't judge.",
            DesignRule.OnDisk => $"I can't tell whether {flow} ever reaches a disk.",
            DesignRule.UnusualHome => $"{box} is an unusual place for {flow}, so I can't tell whether it works.",
            DesignRule.HowRouted => $"I can't tell how a message gets from one machine of {box} to another.",
            DesignRule.HowWritten => $"{flow} reads from {box}, but I can't tell how the data gets there.",
            DesignRule.MayBeBlocked => $"{flow} misses its deadline if {box} is first in, first out.",
            DesignRule.NoQueue => $"{flow} passes no queue, so I can't tell where {finding.Flow!.Backlog!.Name} waits.",
            DesignRule.NoCdn =>
                $"{flow} sends {LoadText.FormatAmount(LoadUnit.Bandwidth, finding.Flow!.PeakBitRate)} without "
                + "a CDN, and I can't tell whether your network can.",
            DesignRule.Rebuild => $"{box} loses data{when}, and I can't tell whether you can rebuild it.",
            DesignRule.NotSized when finding.Box!.Shards is not null =>
                $"{box} has no number of copies, so I didn't judge its reads, or what a failure does.",
            _ => $"{box} is managed or has no size, so I didn't judge its capacity.",
        };
    }

    /// <summary>Says why a design doesn't solve the challenge, which goes by the worst case. Null if it does.</summary>
    public static string? FindChallengeHint(DesignModel model)
    {
        if (model.CarriesWorstCase)
        {
            return null;
        }

        if (model.FirstFault is { } fault)
        {
            return DescribeFault(model, fault);
        }

        if (model.Findings.FirstOrDefault() is { } finding)
        {
            return Describe(finding);
        }

        return model.AtPeak.Boxes.MaxBy(result => result.Worst.Utilization) is { } busiest
            ? $"{busiest.Box.Name} is over 100% in the worst case."
            : "No box on a path has machines.";
    }

    public static IEnumerable<string> DescribeUnusedBoxes(DesignModel model)
    {
        var names = model.UnusedBoxes.Select(box => box.Name).ToList();
        if (names.Count == 0)
        {
            return [];
        }

        return [$"{Prose.FormatList(names, "is", "are")} on no path, and not judged."];
    }

    /// <summary>Returns the wording for one of <see cref="DesignModel.Questions"/>.</summary>
    public static string Ask(string scenario, string box) => scenario switch
    {
        "failover-loss" => $"Suppose the leader of {box} dies. Is a saved write lost?",
        "read-your-writes" => $"Suppose a copy of {box} lags. Do you see your own write?",
        "duplicate-delivery" => $"Suppose {box} delivers a message twice. What happens?",
        "dual-write" => $"Suppose you save, and crash before you tell {box}. What now?",
        "stampede" => $"Suppose the hottest key in {box} expires. Who reloads it?",
        "reconnect-storm" => $"Suppose you restart {box}. When do clients reconnect?",
        "feed-fan-out" => $"Suppose the biggest account posts. Whose writes to {box} have to wait?",
        "hot-key" => $"Suppose one key in {box} gets half the traffic. Do more shards help?",
        "fan-out" => $"Suppose one shard of {box} is slow. How many requests notice?",
        "backlog" => $"Suppose {box} falls behind. What waits, and what do you drop?",
        _ => $"Suppose {box} fails halfway through a request. What happens?",
    };

    public static string GetName(BoxKind kind) => kind switch
    {
        BoxKind.Balancer => "load balancer",
        BoxKind.Cdn => "CDN",
        BoxKind.Series => "time-series store",
        BoxKind.Objects => "object storage",
        _ => $"{kind}".ToLowerInvariant(),
    };

    public static string DescribeKind(DesignBox box) => box.Kind switch
    {
        BoxKind.Database => box.IsSingleServer ? "one database server" : "a sharded database",
        BoxKind.Objects => GetName(box.Kind),
        BoxKind.Other => "something else",
        _ => $"a {GetName(box.Kind)}",
    };

    private static string DescribeBottleneck(BoxResult busiest)
    {
        var atBest = busiest.Best.IsBatched ? "At best, with batches" : "At best";
        return $"{LoadText.FormatLimit(busiest.Box, busiest.Worst)}\n"
            + $"That's {busiest.Box.Name}, the busiest box that I judged, at worst. "
            + $"{atBest}, it's {LoadText.FormatPercent(busiest.Best.Utilization)}.";
    }

    /// <summary>Leads with the size that an overloaded box needs, unless only a failure overloads it.</summary>
    internal static string DescribeFault(DesignModel model, DesignFinding fault)
    {
        if (fault.Rule == DesignRule.Blocked)
        {
            var backlog = BacklogCheck.FindBacklogPath(model.Paths)!.Flow.Backlog!;
            return $"“{fault.Flow!.Name}” waits {LoadText.FormatWait(backlog.Seconds)} behind {backlog.Name} in "
                + $"{fault.Box!.Name}.";
        }

        if (fault is not { IsOverload: true, Conditions: { MachineDown: null, IsZoneDown: false } })
        {
            return Describe(fault);
        }

        var result = model.Run(fault.Conditions).Boxes.First(boxResult => boxResult.Box == fault.Box);
        return NeedText.DescribeOverload(result);
    }

    /// <summary>A box without a size isn't judged, but the user can still learn what it needs.</summary>
    private static string DescribeOpenPoint(DesignModel model, DesignFinding finding, Conditions conditions)
    {
        if (finding.Rule != DesignRule.NotSized)
        {
            return Describe(finding);
        }

        var largest = model.Run(conditions).Boxes.Where(NeedText.IsUnsized).MaxBy(result => result.Worst.Need)!;
        if (largest.Worst.Need == 1)
        {
            return Describe(finding);
        }

        return largest.Worst.Utilization > 1
            ? NeedText.DescribeDoubt(largest)
            : $"{NeedText.DescribeNeed(largest)}. Give it a size, and I'll judge it.";
    }

    internal static string FormatWait(DesignModel model, Flow urgent)
    {
        var backlog = BacklogCheck.FindBacklogPath(model.Paths)!.Flow.Backlog!;
        return $"{Prose.FormatNumber(backlog.Items)} ÷ a limit of {Prose.FormatNumber(backlog.Quota)}/s ≈ "
            + $"{LoadText.FormatWait(backlog.Seconds)} > {LoadText.FormatWait(urgent.Deadline!.Value)}";
    }

    private static string Explain(DesignModel model, DesignFinding fault)
    {
        var conditions = fault.Conditions;
        var load = model.Run(conditions).Boxes.FirstOrDefault(result => result.Box == fault.Box)?.Best;
        var note = model.Paths.FirstOrDefault(path => path.Home == fault.Box && path.Flow.Note is not null)?.Flow.Note;
        var noteAtPeak = conditions.Traffic == 1 ? note : "";
        return fault.Rule switch
        {
            DesignRule.OnlyCopy => "1 copy − 1 down = 0\nThat machine had the only copy.",
            DesignRule.Stops => "1 copy − 1 down = 0\nNothing can take over.",
            DesignRule.Blocked => $"{FormatWait(model, fault.Flow!)}\n{QuotaAdvice}",
            DesignRule.NeverStored => $"It ends at {fault.Box!.Name}, which forgets it in a restart.",
            DesignRule.Budget => $"{Prose.FormatCount(model.Machines, "machine")} > "
                + $"a budget of {Prose.FormatNumber(model.Workload.Budget)}",
            DesignRule.HotKey =>
                $"{LoadText.FormatLimit(fault.Box!, load!)}\nA key lives on one shard, so more won't help.",
            DesignRule.Space =>
                $"{LoadText.FormatLimit(fault.Box!, load!)}\nEach copy holds its whole shard, so copies don't help.",
            _ => $"{LoadText.FormatLimit(fault.Box!, load!)}\n{noteAtPeak}".TrimEnd(),
        };
    }
}
