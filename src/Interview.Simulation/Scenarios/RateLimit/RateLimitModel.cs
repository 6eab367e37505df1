using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.RateLimiting;

namespace Interview.Simulation.Scenarios.RateLimit;

/// <summary>Simulates one rate limiter. All counters get the same requests, so it represents them all.</summary>
public sealed class RateLimitModel
{
    internal const int MinuteMs = 60_000;
    internal const int BeforeMs = 59_000;
    private const int EvenSpanMs = 2_000;

    private readonly int _spanSeconds;
    private readonly int _tolerancePercent;

    public RateLimitModel(Settings settings)
        : this(settings, settings.Text(RateLimitScenario.Algorithm))
    {
    }

    /// <summary>Initializes the model, overriding the algorithm in the settings.</summary>
    public RateLimitModel(Settings settings, string algorithm)
    {
        Limit = settings.Whole(RateLimitScenario.Limit);
        Counters = settings.Text(RateLimitScenario.Counter) == RateLimitScenario.Local
            ? settings.Whole(RateLimitScenario.Nodes)
            : 1;
        _spanSeconds = settings.Whole(RateLimitScenario.Span);
        _tolerancePercent = settings.Whole(RateLimitScenario.Tolerance);
        Fresh = algorithm switch
        {
            RateLimitScenario.FixedWindow => new FixedWindow(Limit, MinuteMs),
            RateLimitScenario.Sliding => new SlidingLog(Limit, MinuteMs),
            _ => new TokenBucket(Limit, MinuteMs, settings.Whole(RateLimitScenario.Burst)),
        };
        var firstBurst = Admit(Fresh, BeforeMs, Limit);
        Before = firstBurst.Passed;
        After = Admit(firstBurst.Next, MinuteMs, Limit).Passed;
    }

    public int Limit { get; }

    /// <summary>How many counters there are, each with the whole limit.</summary>
    public int Counters { get; }

    public IRateLimiter Fresh { get; }

    /// <summary>The number of requests that one counter admits from a burst of the full limit at 0:59.</summary>
    public int Before { get; }

    /// <summary>The number of requests that one counter admits from a second full burst at 1:00.</summary>
    public int After { get; }

    public long BoundMinute => Bound(MinuteMs / 1000);

    /// <summary>The limit per minute plus the tolerance, in hundredths of a request.</summary>
    private long AllowedHundredths => (long)Limit * (100 + _tolerancePercent);

    public bool Holds => 100 * BoundMinute <= AllowedHundredths;

    public string Reason
    {
        get
        {
            var counters = Counters == 1 ? "One counter lets" : $"{Counters} counters, each with the full limit, let";
            var comparison = Holds ? "not more" : "more";
            return $"{counters} up to {ProseNumber.Count(BoundMinute, "request")} through in a minute: "
                + $"{comparison} than the limit of {ProseNumber.Of(Limit)} plus {_tolerancePercent}%.";
        }
    }

    /// <summary>Returns the maximum requests that all counters admit in any interval of the given length.</summary>
    internal long Bound(int seconds) => Counters * GetMaxAdmitted(seconds * 1000L).Value;

    internal void AddFacts(RunBuilder run)
    {
        var span = GetMaxAdmitted(_spanSeconds * 1000L);
        var minute = GetMaxAdmitted(MinuteMs);
        var perCounter = Before + After;
        run.Fact(
            RateLimitScenario.Boundary,
            Number.ToFactValue(Counters * perCounter),
            new("One counter, request by request.", $"{Before} at 0:59 + {After} at 1:00 = {perCounter}"),
            TotalStep(perCounter));
        var even = AdmitEvenStream();
        run.Fact(
            RateLimitScenario.Even,
            Number.ToFactValue(Counters * even),
            new($"One counter, {ProseNumber.Of(2 * Limit)} requests over 2 s, one by one.", $"{even} pass"),
            TotalStep(even));
        run.Fact(
            RateLimitScenario.Bound, Number.ToFactValue(Counters * span.Value), [.. span.Steps, TotalStep(span.Value)]);
        run.Fact(
            RateLimitScenario.BoundMinute, Number.ToFactValue(BoundMinute), [.. minute.Steps, TotalStep(minute.Value)]);
        run.Fact(
            RateLimitScenario.OneWindow,
            Number.ToFactValue((long)Counters * Limit),
            new FormulaStep("Each counter allows the full limit.", $"{Counters} x {Limit} = {Counters * Limit}"));
        run.Verdict(RateLimitScenario.AtMostLimit, Holds, Reason);
    }

    private Explained<long> GetMaxAdmitted(long spanMs) => Fresh switch
    {
        FixedWindow window => window.MostIn(spanMs),
        SlidingLog log => log.MostIn(spanMs),
        TokenBucket bucket => bucket.MostIn(spanMs),
        _ => throw new InvalidOperationException($"{Fresh.GetType().Name} has no bound."),
    };

    /// <summary>Counts the requests that one counter admits of twice the limit, sent evenly from 0:59 on.</summary>
    private int AdmitEvenStream()
    {
        var limiter = Fresh;
        var passed = 0;
        for (var i = 0; i < 2 * Limit; i++)
        {
            var admission = limiter.Ask(BeforeMs + ((long)i * EvenSpanMs / (2 * Limit)));
            limiter = admission.Next;
            if (admission.Passes)
            {
                passed++;
            }
        }

        return passed;
    }

    private static (int Passed, IRateLimiter Next) Admit(IRateLimiter limiter, long atMs, int requests)
    {
        var passed = 0;
        for (var i = 0; i < requests; i++)
        {
            var admission = limiter.Ask(atMs);
            limiter = admission.Next;
            if (admission.Passes)
            {
                passed++;
            }
        }

        return (passed, limiter);
    }

    private FormulaStep TotalStep(long perCounter) =>
        new("All counters.", $"{Counters} x {perCounter} = {Counters * perCounter}");
}
