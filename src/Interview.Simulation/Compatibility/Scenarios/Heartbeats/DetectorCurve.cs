using System.Collections.Immutable;
using System.ComponentModel;
using Interview.Simulation.Formulas.Detection;

namespace Interview.Simulation.Scenarios.Heartbeats;

/// <summary>
/// Chart data for <c>heartbeats</c>: a missed-heartbeat detector and a phi accrual detector. Superseded by the facts
/// and the trace of <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="IntervalSeconds">The time between heartbeats, which is also the mean that phi assumes.</param>
/// <param name="Missed">
/// The number of consecutive missed heartbeats at which the counting detector suspects a node.
/// </param>
/// <param name="Threshold">The phi value at which the accrual detector suspects a node.</param>
/// <param name="PauseSeconds">How long a live node stops.</param>
/// <param name="Loss">The chance that a heartbeat is lost, from 0 to 0.2.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record DetectorCurve(
    double IntervalSeconds, int Missed, int Threshold, double PauseSeconds, Fraction Loss)
{
    /// <summary>The largest missed-heartbeat threshold that <see cref="BetweenAlarms"/> covers.</summary>
    public const int MostMissed = 10;

    /// <summary>The seconds without a heartbeat after which the counting detector suspects a node.</summary>
    public double CountSeconds => IntervalSeconds * Missed;

    /// <summary>The silence after which phi reaches its threshold, in seconds.</summary>
    public double PhiSeconds => PhiAccrual.SilenceUntil(Threshold, IntervalSeconds).Value;

    /// <summary>
    /// The counting detector's mean number of heartbeats between false alarms, for thresholds of 1 to 10 consecutive
    /// misses. Empty if no heartbeats are lost.
    /// </summary>
    public ImmutableArray<double> BetweenAlarms
    {
        get
        {
            if (Loss.Numerator.IsZero)
            {
                return [];
            }

            return
            [
                .. Enumerable.Range(1, MostMissed)
                    .Select(missed => FalseAlarms.MeanHeartbeats(Loss, missed).Value.ToDouble()),
            ];
        }
    }

    /// <summary>Creates the chart data for both failure detectors from the settings.</summary>
    /// <param name="settings">Settings of the scenario <c>heartbeats</c>.</param>
    public static DetectorCurve Of(Settings settings) => new(
        (double)settings.Number(HeartbeatsScenario.Interval),
        settings.Whole(HeartbeatsScenario.Missed),
        settings.Whole(HeartbeatsScenario.Threshold),
        (double)settings.Number(HeartbeatsScenario.Pause),
        Number.FromPercent(settings.Number(HeartbeatsScenario.Loss)));

    /// <summary>Returns the suspicion level, phi, after the given time without a heartbeat.</summary>
    /// <param name="seconds">The non-negative time since the last heartbeat.</param>
    public double PhiAt(double seconds) => PhiAccrual.Exponential(seconds, IntervalSeconds).Value;
}
