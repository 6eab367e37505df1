using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Caching;
using Interview.Simulation.Kernel;
using StampedeFormulas = Interview.Simulation.Formulas.Caching.Stampede;

namespace Interview.Simulation.Scenarios.Stampede;

/// <summary>The load caused by one expiry of each key.</summary>
internal sealed class StampedeModel
{
    public const string AllAtOnce = "all at once";

    private const int Trials = 20_000;
    private const int MaxResamples = 50;

    private readonly double _remainingSeconds;
    private readonly ExpirySpread _spread;
    private readonly (double Mean, double EarlyShare) _expectedRefreshes;

    public StampedeModel(Settings settings)
    {
        Rate = settings.Whole(StampedeScenario.Rate);
        RecomputeMs = settings.Whole(StampedeScenario.Recompute);
        Policy = settings.Text(StampedeScenario.Policy);
        Store = settings.Whole(StampedeScenario.Store);
        Keys = settings.Whole(StampedeScenario.Keys);
        _remainingSeconds = settings.Whole(StampedeScenario.Remaining) / 1000.0;
        var ttlSeconds = settings.Whole(StampedeScenario.Ttl);
        _spread = new ExpirySpread(Keys, ttlSeconds, settings.Whole(StampedeScenario.Jitter) / 100.0);
        Refreshes = new EarlyRefreshes(
            new EarlyRefresh(RecomputeMs / 1000.0, (double)settings.Number(StampedeScenario.Beta)), Rate, ttlSeconds);
        _expectedRefreshes = Refreshes.Expected;
        Misses = StampedeFormulas.Misses(Rate, RecomputeMs);
    }

    public int Rate { get; }

    public int RecomputeMs { get; }

    public string Policy { get; }

    public int Store { get; }

    public int Keys { get; }

    public EarlyRefreshes Refreshes { get; }

    /// <summary>The number of requests that arrive during the first recomputation, including the first miss.</summary>
    public Explained<long> Misses { get; }

    /// <summary>The recomputations per key and expiry. With XFetch, this is an average.</summary>
    public double Recomputes => Policy switch
    {
        StampedeScenario.None => Misses.Value,
        StampedeScenario.XFetch => _expectedRefreshes.Mean,
        _ => 1,
    };

    /// <summary>The peak number of keys recomputed concurrently. Without jitter, that's all keys.</summary>
    public int KeysAtOnce => _spread.Seconds.Value == 0
        ? Keys
        : PeakOverlap.Keys(Keys, RecomputeMs / 1000.0 / _spread.Seconds.Value);

    /// <summary>The peak number of concurrent computations in the store.</summary>
    public double StoreLoad => KeysAtOnce * Recomputes;

    /// <summary>Whether the value is computed once per expiry, to within one in a million on average.</summary>
    public bool IsComputedOnce => Recomputes <= 1 + 1e-6;

    public bool Survives => StoreLoad <= Store;

    public void AddFacts(RunBuilder run, ulong seed)
    {
        var chance = Refreshes.Rule.Chance(_remainingSeconds);
        run.Fact(StampedeScenario.Recomputes, Number.ToFactValue(Recomputes, 2), RecomputeSteps());
        run.Fact(StampedeScenario.Waiting, Waiting(), WaitingSteps());
        run.Fact(
            StampedeScenario.RefreshChance,
            new DecimalValue(chance.Value, 4),
            chance.Steps,
            Refreshes.Rule.SampleChance(_remainingSeconds, Trials, new Xoshiro256(seed)));
        run.Fact(
            StampedeScenario.EarlyShare,
            new DecimalValue(_expectedRefreshes.EarlyShare, 4),
            new FormulaStep(
                "At least one request refreshes the value before it expires.",
                "1 - product of (1 - exp(-t / (beta x delta))) over the requests = "
                + $"{Figure.Format(_expectedRefreshes.EarlyShare)}"));
        run.Fact(StampedeScenario.Spread, Number.ToFactValue(_spread.Seconds.Value, 2), _spread.Seconds.Steps);
        run.Fact(
            StampedeScenario.Expiries,
            _spread.PerSecond.Value is { } rate ? Number.ToFactValue(rate, 2) : new WordValue(AllAtOnce),
            _spread.PerSecond.Steps);
        run.Fact(
            StampedeScenario.StoreLoad,
            Number.ToFactValue(StoreLoad, 2),
            new FormulaStep(
                _spread.Seconds.Value == 0
                    ? "All keys expire together, and each is recomputed this many times."
                    : "The p99 number of overlapping keys, times the recomputations per key.",
                $"{Figure.Format(KeysAtOnce)} x {Figure.Format(Recomputes)} = {Figure.Format(StoreLoad)}"));
        run.Verdict(StampedeScenario.OneRecompute, IsComputedOnce, ExplainRecomputes());
        run.Verdict(StampedeScenario.StoreSurvives, Survives, ExplainStoreLoad());
    }

    /// <summary>
    /// Samples the refresh times in one lifetime of the value, in seconds before expiry. Prefers a sample with several
    /// refreshes if the average exceeds one.
    /// </summary>
    public double[] DrawRefreshes(Xoshiro256 random)
    {
        var refreshes = Refreshes.Refreshes(random);
        for (var tries = 0; tries < MaxResamples && refreshes.Length == 1 && !IsComputedOnce; tries++)
        {
            refreshes = Refreshes.Refreshes(random);
        }

        return refreshes;
    }

    /// <summary>Formats a computation count, precisely enough to compare it with 1 and the store's capacity.</summary>
    public string FormatCount(double values) => ProseNumber.Rounded(values, 1, Store);

    private FactValue Waiting() => Policy switch
    {
        StampedeScenario.StaleWhileRefresh => Number.ToFactValue(0),
        StampedeScenario.XFetch => new DecimalValue((1 - _expectedRefreshes.EarlyShare) * Misses.Value, 2),
        _ => Number.ToFactValue(Misses.Value),
    };

    private ImmutableArray<FormulaStep> WaitingSteps() => Policy switch
    {
        StampedeScenario.StaleWhileRefresh => [new("All are answered with the stale value.", "0")],
        StampedeScenario.XFetch =>
        [
            .. Misses.Steps,
            new("They wait only if no request has refreshed in time, at most until the expired value is computed.",
                $"at most (1 - {Figure.Format(_expectedRefreshes.EarlyShare)}) x {Misses.Value}"),
        ],
        _ => [.. Misses.Steps, new("Each of them waits until the value is cached.", $"{Misses.Value}")],
    };

    private ImmutableArray<FormulaStep> RecomputeSteps() => Policy switch
    {
        StampedeScenario.None => Misses.Steps,
        StampedeScenario.XFetch =>
        [
            new("Other refreshes can start while the first is running. Sum over which request is first.",
                $"sum of P(first) x (1 + refreshes in the {RecomputeMs} ms after it) = {Figure.Format(Recomputes)}"),
        ],
        _ => [new("One request computes the value, and the policy stops the others from doing so.", "1")],
    };

    /// <summary>The formatted number of requests that arrive during a recomputation.</summary>
    private string MissesText => ProseNumber.Of(Misses.Value);

    private string RecomputeTimeText => $"{ProseNumber.Of(RecomputeMs)} ms";

    private string ExplainRecomputes() => Policy switch
    {
        StampedeScenario.None when !IsComputedOnce =>
            $"The value takes {RecomputeTimeText} to compute, and all {MissesText} requests that arrive in that time "
            + "compute it too.",
        StampedeScenario.XFetch when !IsComputedOnce =>
            $"Early refresh needs no lock, so while one request refreshes others decide to as well: "
            + $"{FormatCount(Recomputes)} recomputations on average instead of {MissesText}.",
        StampedeScenario.SingleFlight =>
            $"One request computes the value, and during those {RecomputeTimeText}, "
            + $"{ProseNumber.Count(Misses.Value - 1, "other request")} must wait for it.",
        StampedeScenario.StaleWhileRefresh =>
            $"One request refreshes the value, and during those {RecomputeTimeText}, "
            + $"{ProseNumber.Count(Misses.Value, "request")} can use the stale one.",
        _ => $"No second request comes in the {RecomputeTimeText} that the value takes to compute.",
    };

    private string ExplainStoreLoad()
    {
        var expiries = DescribeExpiries();
        var qualifier = _spread.Seconds.Value == 0 || Keys == 1 ? "" : "up to ";
        var each = ProseNumber.Count(IsComputedOnce ? "1" : FormatCount(Recomputes), "recomputation");
        var comparison = Survives ? "not more" : "more";
        return $"{expiries}, with {each} each: the store computes "
            + $"{qualifier}{ProseNumber.Count(FormatCount(StoreLoad), "value")} "
            + $"at the same time, {comparison} than the {ProseNumber.Of(Store)} it can handle.";
    }

    private string DescribeExpiries()
    {
        if (Keys == 1)
        {
            return "1 key expires";
        }

        if (_spread.PerSecond.Value is { } rate)
        {
            return $"{ProseNumber.Of(Keys)} keys expire over {ProseNumber.Rounded(_spread.Seconds.Value)} s, "
                + $"{ProseNumber.Rounded(rate)} each second";
        }

        return $"{ProseNumber.Of(Keys)} keys expire at the same moment";
    }
}
