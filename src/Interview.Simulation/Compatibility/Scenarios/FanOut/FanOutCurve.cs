using System.Collections.Immutable;
using System.ComponentModel;
using Request = Interview.Simulation.Formulas.Tails.FanOut;

namespace Interview.Simulation.Scenarios.FanOut;

/// <summary>
/// Chart data for <c>fan-out</c>: the share of slow requests by the number of servers called. Superseded by the facts
/// and the trace of <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="Widths">The numbers of servers that a request calls, ascending from 1.</param>
/// <param name="Waiting">The share of slow requests, from 0 to 1, when waiting for every response.</param>
/// <param name="Hedged">The share with hedged calls, or empty if the hedge would fire too late.</param>
/// <param name="Sparing">The share when the slowest responses are skipped, or empty if none may be.</param>
/// <param name="Width">The configured number of servers.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FanOutCurve(
    ImmutableArray<int> Widths, ImmutableArray<double> Waiting, ImmutableArray<double> Hedged,
    ImmutableArray<double> Sparing, int Width)
{
    private static readonly ImmutableArray<int> UsualWidths = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];

    /// <summary>Computes the share of slow requests at each fan-out width, for each strategy.</summary>
    /// <param name="settings">Settings of the scenario <c>fan-out</c>.</param>
    public static FanOutCurve Of(Settings settings)
    {
        var slow = (double)settings.Number(FanOutScenario.Slow) / 100;
        var width = settings.Whole(FanOutScenario.Width);
        var spare = settings.Whole(FanOutScenario.Spare);
        ImmutableArray<int> widths = [.. UsualWidths.Append(width).Distinct().Order()];
        ImmutableArray<double> Shares(double slowCall, int missing) =>
            [.. widths.Select(n => new Request(slowCall, n, Math.Min(missing, n - 1)).SlowRequest.Value)];
        var waiting = Shares(slow, 0);
        var hedged = slow <= FanOutScenario.Hedged ? Shares(Request.Hedged(slow).Value, 0) : [];
        var sparing = spare > 0 ? Shares(slow, spare) : [];
        return new(widths, waiting, hedged, sparing, width);
    }
}
