using System.Collections.Immutable;
using System.ComponentModel;

namespace Interview.Simulation.Scenarios.FailoverLoss;

/// <summary>
/// Chart data for <c>failover-loss</c>: the leader's and replicas' log positions over time. Superseded by the facts and
/// the trace of <see cref="IScenario.Run"/>.
/// </summary>
/// <remarks>The leader has run for two seconds more than the lag when it crashes.</remarks>
/// <param name="Seconds">The times in seconds, ascending, up to the crash.</param>
/// <param name="Leader">The leader's number of writes at each time.</param>
/// <param name="Near">
/// The number of writes on R1, which the leader waits for unless replication is asynchronous.
/// </param>
/// <param name="Far">The number of writes on R2, which the leader never waits for.</param>
/// <param name="Acknowledged">The number of writes acknowledged before the crash.</param>
/// <param name="Survive">The number of acknowledged writes that the new leader has.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FailoverLossCurve(
    ImmutableArray<double> Seconds, ImmutableArray<double> Leader, ImmutableArray<double> Near,
    ImmutableArray<double> Far, double Acknowledged, double Survive)
{
    private const decimal SecondsBeyondLag = 2;

    /// <summary>When the leader crashes, in seconds.</summary>
    public double CrashSeconds => Seconds[^1];

    /// <summary>Whether the near replica, R1, becomes the new leader.</summary>
    public bool NearLeads { get; init; }

    /// <summary>Computes each node's log position up to the leader's crash.</summary>
    /// <param name="settings">Settings of the scenario <c>failover-loss</c>.</param>
    public static FailoverLossCurve Of(Settings settings)
    {
        var rate = settings.Whole(FailoverLossScenario.Rate);
        var lag = settings.Number(FailoverLossScenario.Lag);
        var mode = settings.Text(FailoverLossScenario.Mode);
        var promoted = settings.Text(FailoverLossScenario.Promoted);
        var crash = SecondsBeyondLag + lag;
        ImmutableArray<decimal> times = [.. new[] { 0, lag, crash }.Distinct()];
        ImmutableArray<double> Positions(decimal behind) =>
            [.. times.Select(time => (double)(rate * Math.Max(0, time - behind)))];
        var isBehind = FailoverLossScenario.IsBehind(mode, promoted);
        var nearLag = mode == "async" ? lag : 0;
        var survivingSeconds = isBehind ? crash - lag : crash;
        return new(
            Seconds: [.. times.Select(time => (double)time)],
            Leader: Positions(0),
            Near: Positions(nearLag),
            Far: Positions(lag),
            Acknowledged: (double)(rate * crash),
            Survive: (double)(rate * survivingSeconds))
        {
            NearLeads = mode == "majority-log" || promoted != "other",
        };
    }
}
