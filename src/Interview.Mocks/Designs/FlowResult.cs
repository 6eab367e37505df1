using Interview.Playback.Drawing;
using Interview.Simulation.Designs;

namespace Interview.Mocks.Designs;

/// <summary>What a session's run says about one request, or about a drawing that can't run.</summary>
/// <param name="Detail">The arithmetic behind the sentence, about the same box.</param>
public sealed record FlowResult(
    DrawingOutcome Outcome, string Headline, string Sentence, string Detail, string AdviceTitle, string Advice)
{
    public RoutedFlow? Path { get; init; }

    public DesignFinding? Fault { get; init; }

    /// <summary>A few words to show in the box that fails.</summary>
    public string? FaultNote { get; init; }

    /// <summary>Whether it fits in the best case, but not in the worst.</summary>
    public bool IsClose { get; init; }

    public bool AsksForHome { get; init; }

    /// <summary>Whether the request isn't in the drawing, so that nothing was learned about it.</summary>
    public bool IsUntested { get; init; }

    /// <summary>The database of which we ask whether it's sharded, if any.</summary>
    public DesignBox? AsksAboutShards { get; init; }

    internal static FlowResult Unread(string question, string sentence, string advice) =>
        new(DrawingOutcome.Unread, question, sentence, Detail: "", "We won't guess", advice);

    internal static FlowResult Untested(string question, string sentence, string advice) =>
        Unread(question, sentence, advice) with { AdviceTitle = "Not tested", IsUntested = true };

    internal static FlowResult Fit(DesignModel model, RoutedFlow path)
    {
        var loads = model.AtPeak.Boxes.Where(result => path.Stops.Contains(result.Box)).ToList();
        var fit = new FlowResult(
            DrawingOutcome.Fits,
            "We couldn't break it with load.",
            "This is the path that we read.",
            "We gave each box as many machines as it could use.",
            "This tests load only",
            "It can't see latency, consistency, or cost.");
        var broken = loads.Find(result => result.Best.Tightest is { Utilization: > 1, Rule: not DesignRule.HotKey });
        if (broken is not null)
        {
            return fit with { IsClose = true, Sentence = $"Another request overloads {broken.Box.Name}.", Detail = "" };
        }

        var close = loads.Find(result =>
            result.Worst.Utilization > 1 && model.FindHeaviest(result.Box, result.Worst.Tightest.Rule) == path);
        if (close is null)
        {
            return fit;
        }

        var isHotKey = close.Worst.Tightest.Rule == DesignRule.HotKey;
        return fit with
        {
            IsClose = true,
            Sentence = $"“{path.Flow.Name}” fits only in the best case.",
            Detail = $"{close.Box.Name} is {LoadText.FormatPercent(close.Best.Utilization)} full at best, and "
                + $"{LoadText.FormatPercent(close.Worst.Utilization)} at worst.",
            AdviceTitle = $"You'd have to measure {close.Box.Name}",
            Advice = isHotKey
                ? $"Its hottest key is the limit. At best, writes leave a queue in batches of {RoutedFlow.BatchSize}."
                : "We read it as one server, and the best case assumes a very large one.",
        };
    }

    internal static FlowResult Fail(DesignModel model, DesignFinding fault)
    {
        var box = fault.Box!;
        var load = model.AtPeak.Boxes.FirstOrDefault(result => result.Box == box)?.Best;
        switch (fault)
        {
            case { Rule: DesignRule.Blocked }:
                var wait = DesignText.FormatWait(model, fault.Flow!);
                return Create(DesignText.DescribeFault(model, fault), wait, DesignText.QuotaAdvice, note: "backed up");
            case { Rule: DesignRule.Bandwidth, Flow: { } flow }:
                var bitRate = LoadText.FormatAmount(LoadUnit.Bandwidth, flow.PeakBitRate);
                return Create(
                    $"{box.Name} would have to send {bitRate} without a CDN.",
                    $"{Prose.FormatNumber(flow.Rate * flow.Peak)} requests a second × "
                        + $"{Prose.FormatNumber(flow.Size / 1e6)} MB × 8 bits ≈ {bitRate}",
                    "Every byte leaves your own network, although most requests ask for the same ones.",
                    bitRate);
            case { Rule: DesignRule.HotKey }:
                var term = load!.Tightest.Terms.MaxBy(term => term.Utilization)!;
                return Create(
                    DesignText.Describe(fault),
                    $"One key gets {Prose.FormatNumber(term.Load)} {(term.Unit == LoadUnit.Key ? "writes" : "reads")} "
                        + $"a second. We assume that it takes {Prose.FormatNumber(term.Capacity)} at most.",
                    "A key lives on one shard, so more shards won't help.",
                    $"one key: {LoadText.FormatPercent(term.Utilization)}");
            default:
                return Create(
                    $"{box.Name} is one server, and can't take the load.",
                    LoadText.FormatLimit(box, load!),
                    "Even a very large server can't take that. Split the data, or keep it somewhere else.",
                    $"{LoadText.FormatPercent(load!.Utilization)} full");
        }

        FlowResult Create(string sentence, string detail, string advice, string note) =>
            new(DrawingOutcome.Fails, "It breaks at the peak.", sentence, detail, "What do you change?", advice)
            {
                Fault = fault,
                FaultNote = note,
            };
    }
}
