using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Formulas.Resilience;
using Interview.Simulation.Scenarios.CircuitBreaker;

namespace Interview.Playback.Narrators.Breakers;

/// <summary>Narrates a breaker whose calls hang, and hold threads that other requests need.</summary>
internal sealed class ThreadPoolNarrator : Narrator<CircuitBreakerModel>
{
    private const double MicrosecondsPerSecond = 1_000_000;
    private const int MaxSamples = 200;
    private const int TappedOutageSeconds = 30;
    private const double CallSeconds = SharedPoolRun.CallTime / MicrosecondsPerSecond;

    public override IReadOnlyList<Slot> Slots => [Service];

    protected override string Invariant => CircuitBreakerScenario.ThreadsLast;

    private Slot Service => GetSlot("service", "Reviews");

    private SharedPoolRun Pool => Result.Pool!;

    private int Outage => Result.OutageSeconds;

    private int Timeout => Result.TimeoutSeconds;

    private ImmutableArray<BreakerStay> Stays => BreakerTimeline.ListStays(Result);

    private BreakerStay? FirstOpen => Stays.FirstOrDefault(stay => stay.Phase == BreakerPhase.Open);

    /// <summary>Whether healthy requests of both kinds already need more threads than there are.</summary>
    private bool IsUndersized => Result.Threads > 0 && Result.Threads < 2 * Result.Rate * CallSeconds;

    private double StallsAt => ToSeconds(Pool.FirstStallAt ?? 0);

    private double End => ToSeconds(Pool.End);

    /// <summary>A time late in the outage, or in the first stall if that ends sooner.</summary>
    private double WorstTime => InvariantHolds
        ? 0.9 * Outage
        : double.Lerp(StallsAt, Math.Max(StallsAt, Math.Min(FirstOpen?.FromSeconds ?? End, Outage)), 0.7);

    private TapTarget Target => Outage > 0
        ? new($"Make {Service} healthy", "outage=0")
        : new($"Make {Service} hang", $"outage={TappedOutageSeconds}") { IsSuggested = true };

    public override ScenarioResult Summarize()
    {
        var (outcome, sentence, reason) = Judge();
        var (hint, setting) = Advise(outcome);
        return new(
            outcome,
            sentence,
            reason,
            new("Failed", Prose.FormatCount(Result.Failed, "call")),
            new("Rejected", Prose.FormatCount(Result.Refused, "call")),
            new("Checkout stalls for", FormatSeconds(ToSeconds(Pool.StalledTime))))
        {
            Time = FindResultTime(outcome),
            Hint = hint,
            SuggestedSetting = setting,
            Taps = [Target.Change],
            ReplayFrom = Outage > 0 ? 0 : null,
        };
    }

    public override bool IsRelevant(string name) => name != CircuitBreakerScenario.Throttle;

    public override StageScene Draw(Situation situation)
    {
        var every = 1 + (Pool.Samples.Count / MaxSamples);
        var samples = Pool.Samples.Where((_, index) => index % every == 0)
            .Select(sample => (int[])[sample.Hung, sample.Working, sample.Waiting]);
        var opening = HasSetting("breaker", CircuitBreakerScenario.Ratio)
            ? "half fail"
            : Prose.FormatCount(Result.Threshold, "failure");
        var interval = every * ToSeconds(SharedPoolRun.SampleInterval);
        return new PoolScene(Service.Label, Result.Threads, Outage, [.. samples], interval, Target)
        {
            Begin = ToSeconds(SharedPoolRun.FirstSampleAt),
            End = End,
            Stays =
                [.. Stays.Select(stay => new PoolScene.Stay(GetName(stay.Phase), stay.FromSeconds, stay.ToSeconds))],
            Transitions = [opening, $"after {Result.OpenSeconds} s"],
            Demands = [FormatDemand(CallSeconds), FormatDemand(Timeout)],
            Stall = InvariantHolds ? [] : [StallsAt, ToSeconds(Pool.LastStallEnd)],
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return Narrate(
            "Healthy",
            -0.5,
            "Every request borrows a thread, and gives it back after 0.2 s.",
            $"Product pages call {Service}. Checkout only shares the threads.");
        var moments = ListOutageMoments().Concat(ListBreakerMoments()).OrderBy(moment => moment.At);
        foreach (var moment in moments)
        {
            yield return moment;
        }

        var (_, sentence, reason) = Judge();
        yield return Narrate("Result", End, sentence, RemoveColors(reason));
    }

    private static double ToSeconds(long microseconds) => microseconds / MicrosecondsPerSecond;

    private static string FormatSeconds(double seconds) => $"{Prose.FormatNumber(seconds)} s";

    private static string GetName(BreakerPhase phase) =>
        phase == BreakerPhase.HalfOpen ? "half-open" : phase.ToString().ToLowerInvariant();

    private string FormatDemand(double seconds) => $"{Prose.FormatNumber(Result.Rate)} calls/s × "
        + $"{FormatSeconds(seconds)} = {Prose.FormatCount(Result.Rate * seconds, "thread")}";

    private double FindResultTime(DesignOutcome outcome)
    {
        if (outcome == DesignOutcome.Holds && FirstOpen is { } open)
        {
            return double.Lerp(open.FromSeconds, open.ToSeconds, 0.7);
        }

        return Outage == 0 || IsUndersized ? End / 2 : WorstTime;
    }

    private (DesignOutcome Outcome, string Sentence, string Reason) Judge()
    {
        if (IsUndersized)
        {
            return (
                DesignOutcome.Breaks,
                "The pool is too small even for healthy traffic, so requests pile up.",
                $"They need {Prose.FormatNumber(2 * Result.Rate * CallSeconds)} threads, and there are only "
                    + $"{Result.Threads}.");
        }

        if (Outage == 0)
        {
            return (
                DesignOutcome.Normal,
                $"{Service.Label} answers quickly, so your app has enough threads.",
                $"Every request borrows a thread. Only product pages call {Service}.");
        }

        return FirstOpen is { } open ? JudgeBreaker(open) : JudgeUnprotected();
    }

    private (DesignOutcome Outcome, string Sentence, string Reason) JudgeUnprotected()
    {
        if (!InvariantHolds)
        {
            return (
                DesignOutcome.Breaks,
                "Hanging calls use up every thread, so Checkout stalls, too.",
                $"All are taken after {FormatSeconds(StallsAt)}. "
                    + $"Checkout never calls {Service}, but it needs a thread.");
        }

        var calls = Prose.FormatCount(Result.Failed, "call fails", "calls fail");
        return (
            DesignOutcome.Lucky,
            Timeout == 0 ? $"{calls} at once, so the threads last." : $"The threads last, but {calls} after a wait.",
            Result.HasBreaker
                ? "The breaker stays closed: failures are too few, or successes come in between."
                : $"Nothing stops the calls, so {Service} gets no rest.");
    }

    private (DesignOutcome Outcome, string Sentence, string Reason) JudgeBreaker(BreakerStay open)
    {
        var opensAt = FormatSeconds(open.FromSeconds);
        if (!InvariantHolds)
        {
            return (
                DesignOutcome.Unavailable,
                $"The breaker only opens after {opensAt}, and the threads run out.",
                $"A call only fails at its [timeout|timeout], so Checkout stalls for "
                    + $"{FormatSeconds(ToSeconds(Pool.StalledTime))}.");
        }

        var closesAt = FormatSeconds(Stays[^1].FromSeconds);
        if (open.FromSeconds >= Outage)
        {
            return (
                DesignOutcome.Unavailable,
                $"The breaker only opens after {opensAt}, when {Service} is already back.",
                $"A call only fails at its [timeout|timeout]. Calls are then rejected until {closesAt}.");
        }

        return (
            DesignOutcome.Holds,
            "The breaker opens, calls fail fast, and Checkout keeps working.",
            $"{Prose.FormatNumber(Result.Failed)} of {Prose.FormatCount(Result.InOutage, "call")} reach {Service}. "
                + $"A trial call closes the breaker at {closesAt}.");
    }

    private (string Hint, string? Setting) Advise(DesignOutcome outcome) => outcome switch
    {
        _ when IsUndersized => ("Under More settings, add threads, or lower the rate.", null),
        DesignOutcome.Normal => ($"Tap {Service} to make it hang.", null),
        DesignOutcome.Holds => ("Press Play to see all three states.", null),
        _ when !Result.HasBreaker => ("Turn the circuit breaker on.", "breaker"),
        _ => ("Drag Timeout down, so that the breaker opens in time.", "timeout"),
    };

    private IEnumerable<Moment> ListOutageMoments()
    {
        if (Outage > 0 && Timeout > 0)
        {
            yield return Narrate(
                "Slow",
                0.75 * Math.Min(Math.Min(Timeout, Outage), InvariantHolds ? End : StallsAt),
                $"{Service.Label} hangs, and each call keeps its thread.",
                $"Nothing has failed yet: a call only fails after its {Timeout} s timeout.");
        }

        if (!InvariantHolds)
        {
            yield return WithVerdict(Narrate(
                "Full",
                WorstTime,
                "All threads are taken, so Checkout stalls, too.",
                IsUndersized
                    ? "Even healthy traffic needs more threads than the pool has."
                    : $"It never calls {Service}, but it needs a thread. That's a cascading failure."));
        }
    }

    /// <summary>Tells the first open period and its trial call, and then the last trial call.</summary>
    private IEnumerable<Moment> ListBreakerMoments()
    {
        var stays = Stays.Skip(1).ToList();
        return stays.Take(3).Union(stays.TakeLast(2)).Select(stay => stay.Phase switch
        {
            BreakerPhase.Open => Narrate(
                "Open",
                double.Lerp(stay.FromSeconds, stay.ToSeconds, 0.7),
                stay == stays[0] ? "Enough calls have failed, and the breaker opens." : "The breaker opens again.",
                "New calls fail at once, and hold no thread. Product pages load without their result."),
            BreakerPhase.HalfOpen => Narrate(
                "Half-open",
                double.Lerp(stay.FromSeconds, stay.ToSeconds, 0.5),
                $"After {Result.OpenSeconds} s, it's half-open: a trial call goes through.",
                "All other calls are still rejected."),
            _ => Narrate(
                "Closed",
                double.Lerp(stay.FromSeconds, stay.ToSeconds, 0.3),
                "The trial call works, so the breaker closes.",
                "Calls go through again."),
        });
    }

    private Moment Narrate(string name, double time, string happens, string why) =>
        NarrateAt(time, happens, why) with { Name = name };
}
