using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Request = Interview.Simulation.Formulas.Tails.FanOut;

namespace Interview.Simulation.Scenarios.FanOut;

/// <summary>A scenario that shows how fanning a request out to many servers amplifies tail latency.</summary>
internal sealed class FanOutScenario : IScenario
{
    internal const string Slow = "slow";
    internal const string Width = "width";
    internal const string Hedging = "hedging";
    internal const string Spare = "spare";

    internal const string Off = "off";
    internal const string AfterP95 = "after-p95";

    internal const string SlowRequests = "slow-requests";
    internal const string SlowCall = "slow-call";
    internal const string HedgeHelps = "hedge-helps";
    internal const string ExtraCalls = "extra-calls";

    internal const string P99Fast = "p99-fast";

    /// <summary>The share of calls that are hedged when the hedge is sent at the 95th percentile.</summary>
    internal const double Hedged = 0.05;

    private const double MaxSlowShare = 0.01;

    /// <summary>The number of calls that can be sampled in a few milliseconds.</summary>
    private const int MaxSampledCalls = 200_000;

    private const int MaxTrials = 20_000;

    /// <inheritdoc/>
    public string Id => "fan-out";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Every server looks fine. Why is search slow?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new DecimalNumber(
            Slow, "Slow calls", "The chance that one call is slow, independently of the others.", "%", 0, 10, 1),
        new WholeNumber(Width, "Width", "How many servers one request asks.", "servers", 1, 1000, 100),
        new OneOf(
            Hedging, "Hedging", "Whether to send a second copy of a call once the first exceeds the p95 latency.",
            [Off, AfterP95]),
        new WholeNumber(
            Spare, "Responses it can skip", "How many slow calls the request can skip. "
                + "It always waits for at least one answer.", "answers", 0, 100, 0),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(P99Fast, "At least 99% of requests are fast.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Hedge after the 95th percentile",
            "A second copy goes to another server when the first is late, and the first answer counts: both must be "
            + "slow. It costs 5% more calls, and is only for reads that are safe to repeat. Cancel the slower copy. "
            + "With more than 5% slow calls the percentile itself is slow, and the hedge comes too late.",
            "hedging=after-p95"),
        new(
            "Don't wait for the slowest",
            "A request that waits for all but a few servers is slow only if more than that many are slow. The "
            + "answer is incomplete, so either mark it as partial, or use this where partial is good enough, as in "
            + "search.",
            "spare=5"),
        new(
            "Ask fewer servers",
            "Fewer calls mean fewer chances to hit a slow one. You need larger partitions, or copies of the data.",
            "width=1"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(SlowRequests, "Slow requests", "The share of requests that have to wait for a slow call.", string.Empty),
        new(SlowCall, "Slow calls", "The share of calls that are slow, hedged or not.", string.Empty),
        new(HedgeHelps, "Hedge fires in time", "Whether the 95th percentile of a call is fast.", string.Empty),
        new(ExtraCalls, "Extra calls", "Second copies that one request sends, on average.", "calls"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What share of requests is slow?", SlowRequests, []),
        new("Can a hedge after the 95th percentile help at this share of slow calls?", HedgeHelps, ["yes", "no"]),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var percent = settings.Number(Slow);
        var p = (double)(percent / 100);
        var helps = p <= Hedged;
        var hedges = settings.Text(Hedging) == AfterP95;
        var call = hedges && helps
            ? Request.Hedged(p)
            : new Explained<double>(p, [new("Only the first copy matters.", $"p = {Figure.Format(p)}")]);
        var width = settings.Whole(Width);
        var request = new Request(call.Value, width, Math.Min(settings.Whole(Spare), width - 1));
        var slow = request.SlowRequest;
        // Allow for floating-point error when the share is exactly 1%.
        var holds = slow.Value <= MaxSlowShare + 1e-12;
        var random = new Xoshiro256(seed);
        var percentile = new FormulaStep(
            "The 95th percentile is fast when at most 5% of the calls are slow.",
            $"{Figure.Format(p)} {(helps ? "<=" : ">")} {Figure.Format(Hedged)}");
        var extra = hedges ? Hedged * width : 0;
        return new RunBuilder(this, settings, seed)
            .Fact(
                SlowRequests, new DecimalValue(slow.Value, 6), [.. call.Steps, .. slow.Steps],
                request.Sample(Math.Clamp(MaxSampledCalls / width, 1, MaxTrials), random.Split()))
            .Fact(SlowCall, new DecimalValue(call.Value, 6), hedges ? [percentile, .. call.Steps] : call.Steps)
            .Fact(HedgeHelps, new YesNoValue(helps), percentile)
            .Fact(
                ExtraCalls, Number.ToFactValue(extra, 2),
                new FormulaStep("One call in twenty exceeds the 95th percentile.",
                    hedges ? $"0.05 x {width}" : "no hedge"))
            .Verdict(P99Fast, holds, Explain(request, slow.Value, holds, isTooLate: hedges && !helps))
            .Build(FanOutTrace.Build(request, hedges, helps, holds, random));
    }

    private static string Explain(Request request, double slow, bool holds, bool isTooLate)
    {
        var wait = request.Spare == 0 ? "a fan-out to" : $"a wait for all but {request.Spare} of";
        var comparison = holds ? "not more" : "more";
        var reason = $"With {Figure.Format(100 * request.Slow)}% slow calls and {wait} "
            + $"{ProseNumber.Count(request.Calls, "server")}, {ProseNumber.RoundedPercent(slow, MaxSlowShare)} of the "
            + $"requests are slow, {comparison} than 1%.";
        if (isTooLate)
        {
            reason += " The hedge does not fire in time: more than 5% of the calls are slow.";
        }

        return reason;
    }
}
