using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Resilience;
using Breaker = Interview.Simulation.Formulas.Resilience.CircuitBreaker;

namespace Interview.Simulation.Scenarios.CircuitBreaker;

/// <summary>Simulates evenly spaced requests to a dependency that starts out in an outage.</summary>
/// <remarks>
/// Request i (1-based) arrives at i / rate seconds, in whole microseconds. The dependency responds immediately, and
/// fails through the end of the outage, inclusive. The run ends with the first success that leaves the breaker, if any,
/// closed. With a timeout or a limit on threads, calls take time, and <see cref="SharedPoolRun"/> simulates them.
/// </remarks>
public sealed class CircuitBreakerModel
{
    public const int WindowSeconds = 10;

    private const long Second = 1_000_000;
    private const long SamplingWindow = WindowSeconds * Second;
    private const double FailureShare = 0.5;

    /// <summary>The smallest minimum throughput that <see cref="FailureRatio"/> accepts.</summary>
    private const int MinThroughput = 2;

    private readonly ImmutableArray<BreakerCall>.Builder _calls = ImmutableArray.CreateBuilder<BreakerCall>();

    public CircuitBreakerModel(Settings settings)
    {
        Rate = settings.Whole(CircuitBreakerScenario.Rate);
        OutageSeconds = settings.Whole(CircuitBreakerScenario.Outage);
        OpenSeconds = settings.Whole(CircuitBreakerScenario.Open);
        Threshold = settings.Whole(CircuitBreakerScenario.Threshold);
        Probes = settings.Whole(CircuitBreakerScenario.Probes);
        TimeoutSeconds = settings.Whole(CircuitBreakerScenario.Timeout);
        Threads = settings.Whole(CircuitBreakerScenario.Threads);
        IBreakerHealth? health = settings.Text(CircuitBreakerScenario.Breaker) switch
        {
            CircuitBreakerScenario.Consecutive => new ConsecutiveFailures(Threshold),
            CircuitBreakerScenario.Ratio =>
                new FailureRatio(FailureShare, SamplingWindow, Math.Max(MinThroughput, Threshold)),
            _ => null,
        };
        OpeningCalls = health is FailureRatio ratio ? ratio.MinimumThroughput : Threshold;
        HasBreaker = health is not null;
        var breaker = health is null ? null : new Breaker(health, OpenSeconds * Second, Probes);
        if (TimeoutSeconds == 0 && Threads == 0)
        {
            Run(breaker);
        }
        else
        {
            Pool = new SharedPoolRun(Rate, Threads, OutageSeconds * Second, TimeoutSeconds * Second, breaker);
            CopyResults(Pool);
        }

        Calls = _calls.ToImmutable();
    }

    public int Rate { get; }

    public int OutageSeconds { get; }

    public int OpenSeconds { get; }

    public int Threshold { get; }

    public int Probes { get; }

    public int TimeoutSeconds { get; }

    /// <summary>The size of the caller's pool, or 0 for no limit.</summary>
    public int Threads { get; }

    /// <summary>The run, if calls take time. Otherwise, it's null, and <see cref="Calls"/> lists them.</summary>
    public SharedPoolRun? Pool { get; }

    /// <summary>The number of initial failures that trips the breaker.</summary>
    public int OpeningCalls { get; }

    public bool HasBreaker { get; }

    /// <summary>The calls that reach the dependency. Without a breaker, repeat failures are omitted.</summary>
    public ImmutableArray<BreakerCall> Calls { get; }

    public int Failed { get; private set; }

    public int Refused { get; private set; }

    /// <summary>The number of requests during the outage.</summary>
    public int InOutage => OutageSeconds * Rate;

    public long? OpensAt { get; private set; }

    public long? ClosesAt { get; private set; }

    public int FailedProbes { get; private set; }

    /// <summary>The time of the first success after the outage, in microseconds.</summary>
    public long SucceedsAt { get; private set; }

    /// <summary>The most calls that may fail: those that start before it trips, and a probe per open period.</summary>
    public int Bound => OpeningCalls + MaxHungCalls + ((OutageSeconds + OpenSeconds - 1) / OpenSeconds);

    public long StalledTime => Pool?.StalledTime ?? 0;

    public string StallReason => StalledTime == 0
        ? "No request has to wait."
        : $"With {ProseNumber.Count(Threads, "thread")}, requests wait for {Seconds(StalledTime)} s of the run.";

    /// <summary>
    /// How long the breaker can stay open after a recovery, unless requests wait for threads. At worst, a probe starts
    /// just before the recovery, and fails one timeout later.
    /// </summary>
    public long WorstCloseTime
    {
        get
        {
            var requestsPerProbe = Math.Max(1, (long)Math.Ceiling((double)CallTime * Rate / Second));
            var untilLastProbe = (Probes - 1) * requestsPerProbe * Second / Rate;
            return ((TimeoutSeconds + OpenSeconds) * Second) + untilLastProbe + CallTime;
        }
    }

    public bool IsBounded => Failed <= Bound;

    public bool IsNoticed => SucceedsAt <= LatestNotice;

    public string BoundReason
    {
        get
        {
            var requests = ProseNumber.Count(InOutage, "request");
            if (HasBreaker)
            {
                return $"Of {requests} in the outage, {ProseNumber.Of(Failed)} failed at the dependency, "
                    + $"{ProseNumber.Count(FailedProbes, "probe")} included: the limit is {Bound}.";
            }

            return $"Without a breaker, {requests} reached the dependency in the outage and failed; with one, it "
                + $"would be at most {Bound}.";
        }
    }

    public string NoticeReason => $"The outage ends after {OutageSeconds} s, and the first call after it succeeds at "
        + $"{Seconds(SucceedsAt)} s.";

    /// <summary>
    /// The deadline for the first success, in microseconds: the outage, a timeout, an open period, a request interval,
    /// and the call itself. The extra microsecond makes up for the interval being rounded down.
    /// </summary>
    private long LatestNotice =>
        ((OutageSeconds + TimeoutSeconds + OpenSeconds) * Second) + (Second / Rate) + CallTime + 1;

    private long CallTime => Pool is null ? 0 : SharedPoolRun.CallTime;

    private int MaxHungCalls => Math.Min(Rate * TimeoutSeconds, Threads == 0 ? int.MaxValue : Threads);

    internal static string Seconds(long microseconds) => Figure.Format(microseconds / (double)Second);

    internal void AddFacts(RunBuilder run)
    {
        var calls = new FormulaStep(
            "Requests arrive at a steady rate, including one just as the outage ends.",
            $"{OutageSeconds} s x {Rate}/s = {InOutage}");
        var failed = ExplainFailedCalls();
        run.Fact(CircuitBreakerScenario.FailedCalls, Number.ToFactValue(Failed), calls, failed);
        run.Fact(CircuitBreakerScenario.WithoutBreaker, Number.ToFactValue(InOutage), calls);
        AddTimeFact(run, CircuitBreakerScenario.OpensAt, OpensAt, "The failure that trips the breaker.");
        AddTimeFact(run, CircuitBreakerScenario.ClosesAt, ClosesAt, "The last of the probes that must succeed.");
        run.Fact(CircuitBreakerScenario.FailedProbes, Number.ToFactValue(FailedProbes), failed);
        run.Fact(
            CircuitBreakerScenario.ProbesSent, new WholeValue(Pool?.ProbesSent ?? Calls.Count(call => call.IsProbe)));
        run.Fact(
            CircuitBreakerScenario.RefusedCalls,
            Number.ToFactValue(Refused),
            new FormulaStep("Requests that the breaker rejects, counted one by one.", $"{Refused}"));
        AddTimeFact(
            run, CircuitBreakerScenario.Stalled, StalledTime, "The times when the queue isn't empty, added up.");
        AddTimeFact(
            run,
            CircuitBreakerScenario.WorstClose,
            HasBreaker ? WorstCloseTime : null,
            "A timeout, an open period, and the probes that must succeed.");
    }

    private void CopyResults(SharedPoolRun pool)
    {
        Failed = pool.Failed;
        FailedProbes = pool.FailedProbes;
        Refused = pool.Refused;
        SucceedsAt = pool.SucceedsAt ?? pool.End;
        if (pool.PhaseChanges.Count > 0)
        {
            OpensAt = pool.PhaseChanges[0].At;
            ClosesAt = pool.PhaseChanges[^1].At;
        }
    }

    private static void AddTimeFact(RunBuilder run, string name, long? at, string text)
    {
        if (at is not { } time)
        {
            run.Fact(name, new WordValue("never"), new FormulaStep(text, "It never opens."));
            return;
        }

        run.Fact(name, Number.ToFactValue(Fraction.Of(time, Second), 2), new FormulaStep(text, $"{Seconds(time)} s"));
    }

    private FormulaStep ExplainFailedCalls()
    {
        if (!HasBreaker)
        {
            return new FormulaStep("Nothing blocks them.", $"{InOutage}");
        }

        return new FormulaStep(
            "The calls before the breaker opens, and the probes that come too early.",
            $"{Failed - FailedProbes} + {FailedProbes} = {Failed}");
    }

    private void Run(Breaker? breaker)
    {
        for (var request = 1L; ; request++)
        {
            var at = request * Second / Rate;
            if (breaker?.Permits(at) == false)
            {
                // The breaker opened on the previous request, so skip the remaining requests of the open period.
                var rejected = (OpenSeconds * Rate) - 1;
                Refused += rejected;
                request += rejected - 1;
                continue;
            }

            if (breaker is null && request > 1 && request <= InOutage)
            {
                // Without a breaker, every request in the outage fails, so skip to the end of the outage.
                Failed = InOutage;
                request = InOutage;
                continue;
            }

            var isProbe = breaker is { Phase: not BreakerPhase.Closed };
            var succeeds = at > OutageSeconds * Second;
            breaker = breaker?.Begin(at).End(at, succeeds);
            RecordCall(at, succeeds, isProbe, breaker);
            var isClosed = breaker is null or { Phase: BreakerPhase.Closed };
            if (succeeds && isClosed)
            {
                ClosesAt = OpensAt is null ? null : at;
                return;
            }
        }
    }

    private void RecordCall(long at, bool succeeds, bool isProbe, Breaker? breaker)
    {
        if (!succeeds)
        {
            Failed++;
        }

        if (!succeeds && isProbe)
        {
            FailedProbes++;
        }

        if (succeeds && SucceedsAt == 0)
        {
            SucceedsAt = at;
        }

        var opens = breaker is { Phase: BreakerPhase.Open };
        if (opens)
        {
            OpensAt ??= at;
        }

        if (HasBreaker || Failed <= 1 || succeeds)
        {
            _calls.Add(new BreakerCall(at, succeeds, isProbe, opens));
        }
    }
}

/// <summary>A call that reaches the dependency.</summary>
/// <param name="At">The time of the call, in microseconds.</param>
/// <param name="Succeeds">Whether it succeeds.</param>
/// <param name="IsProbe">Whether it is a probe.</param>
/// <param name="Opens">Whether its failure opens the breaker.</param>
public sealed record BreakerCall(long At, bool Succeeds, bool IsProbe, bool Opens);
