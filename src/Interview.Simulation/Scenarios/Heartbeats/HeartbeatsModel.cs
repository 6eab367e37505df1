using System.Collections.Immutable;
using Interview.Simulation.Formulas;
using Interview.Simulation.Formulas.Detection;

namespace Interview.Simulation.Scenarios.Heartbeats;

/// <summary>A detector that watches a live, a paused and a dead node.</summary>
/// <remarks>
/// Phi assumes exponential gaps whose mean is the heartbeat interval. A false alarm requires losing every heartbeat
/// within its timeout, so it behaves like a counting detector with that threshold.
/// </remarks>
internal sealed class HeartbeatsModel
{
    public const string Never = "never";

    private const double SecondsPerDay = 86_400;

    private readonly decimal _loss;

    public HeartbeatsModel(Settings settings)
    {
        Interval = (double)settings.Number(HeartbeatsScenario.Interval);
        _loss = settings.Number(HeartbeatsScenario.Loss);
        Pause = (double)settings.Number(HeartbeatsScenario.Pause);
        Target = settings.Whole(HeartbeatsScenario.Target);
        Members = settings.Whole(HeartbeatsScenario.Members);
        IsPhi = settings.Text(HeartbeatsScenario.Detector) == HeartbeatsScenario.Phi;
        Missed = settings.Whole(HeartbeatsScenario.Missed);
        PhiSilence = PhiAccrual.SilenceUntil(settings.Whole(HeartbeatsScenario.Threshold), Interval);

        LostForAlarm = IsPhi ? (int)Math.Floor(PhiSilence.Value / Interval) : Missed;

        // Multiply the interval as a decimal, because the product of doubles would be inexact.
        Detection = IsPhi ? PhiSilence.Value : (double)(settings.Number(HeartbeatsScenario.Interval) * Missed);
        BetweenAlarms = _loss == 0 ? null : FalseAlarms.MeanHeartbeats(Number.FromPercent(_loss), LostForAlarm);
    }

    public double Interval { get; }

    /// <summary>How long the paused node stops, in seconds.</summary>
    public double Pause { get; }

    public int Target { get; }

    public int Members { get; }

    public bool IsPhi { get; }

    public int Missed { get; }

    public Explained<double> PhiSilence { get; }

    /// <summary>The number of consecutive lost heartbeats that causes a false alarm.</summary>
    public int LostForAlarm { get; }

    /// <summary>The seconds without a heartbeat after which the detector suspects a node.</summary>
    public double Detection { get; }

    /// <summary>The mean number of heartbeats between false alarms; null if none is lost.</summary>
    public Explained<Fraction>? BetweenAlarms { get; }

    /// <summary>The detection time, formatted for comparison with the time allowed and the pause.</summary>
    public string DetectionText => ProseNumber.Rounded(Detection, Target, Pause);

    public bool SuspectsPause => Pause >= Detection;

    public bool FindsDead => Detection <= Target;

    public bool AlarmsTooOften => BetweenAlarms is { } between && between.Value.ToDouble() * Interval < SecondsPerDay;

    public bool KeepsLive => !AlarmsTooOften && !SuspectsPause;

    public void AddFacts(RunBuilder run)
    {
        var detection = DetectionSteps();
        run.Fact(HeartbeatsScenario.Detection, Number.ToFactValue(Detection, 2), detection);
        var steps = BetweenAlarms?.Steps ?? [new FormulaStep("No heartbeat is lost.", "p = 0")];
        run.Fact(
            HeartbeatsScenario.BetweenAlarms,
            BetweenAlarms is { } between ? Number.ToFactValue(between.Value, 1) : new WordValue(Never),
            steps);
        run.Fact(
            HeartbeatsScenario.AlarmSeconds,
            BetweenAlarms is { } heartbeats
                ? Number.ToFactValue(heartbeats.Value.ToDouble() * Interval, 2)
                : new WordValue(Never),
            [.. steps, new("Each takes an interval.", $"x {Figure.Format(Interval)} s")]);
        var comparison = SuspectsPause ? ">=" : "<";
        run.Fact(
            HeartbeatsScenario.PauseSuspected,
            new YesNoValue(SuspectsPause),
            [.. detection, new("The pause vs. the timeout.", $"{Text(Pause)} s {comparison} {Text(Detection)} s")]);
        run.Fact(HeartbeatsScenario.PhiTime, new DecimalValue(PhiSilence.Value, 2), PhiSilence.Steps);
        var swim = Swim.MeanPeriods(Members);
        run.Fact(HeartbeatsScenario.SwimPeriods, new DecimalValue(swim.Value, 3), swim.Steps);
        run.Verdict(
            HeartbeatsScenario.DeadFound, FindsDead,
            $"A node that dies right after a heartbeat is suspected {DetectionText} s later, "
            + $"{(FindsDead ? "within" : "more than")} the {Target} s allowed.");
        run.Verdict(HeartbeatsScenario.LiveKept, KeepsLive, LiveReason());
    }

    public static string Text(double number) => Figure.Format(number);

    private ImmutableArray<FormulaStep> DetectionSteps() => IsPhi
        ? PhiSilence.Steps
        : [new("Enough intervals pass with no heartbeat.", $"{Missed} x {Text(Interval)} s = {Text(Detection)} s")];

    private string LostHeartbeatsText =>
        LostForAlarm == 1 ? "a heartbeat is" : $"{LostForAlarm} heartbeats in a row are";

    private string LiveReason()
    {
        var outcome = SuspectsPause ? "suspected" : "not suspected";
        return $"{DescribeFalseAlarms()} A pause of {Text(Pause)} s is {outcome}: the detector waits "
            + $"{DetectionText} s.";
    }

    private string DescribeFalseAlarms()
    {
        if (BetweenAlarms is not { } between)
        {
            return "No heartbeat is lost, so there is no false alarm.";
        }

        var period = ProseTime.Format(between.Value.ToDouble() * Interval);
        var comparison = AlarmsTooOften ? "more often than" : "within the limit of";
        return $"With a loss rate of {Text((double)_loss)}%, {LostHeartbeatsText} lost once in {period} on average, "
            + $"{comparison} once a day.";
    }
}
