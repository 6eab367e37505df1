using System.Collections.Immutable;
using System.ComponentModel;

namespace Interview.Simulation.Scenarios.Pbs;

/// <summary>
/// Chart data for <c>pbs</c>: the probability of a fresh read by the time since the write. Superseded by the facts and
/// the trace of <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="Ms">The delays from the write's acknowledgment to the read, ascending from 0.</param>
/// <param name="Newest">The chance, from 0 to 1, that the read returns the newest version.</param>
/// <param name="WithinK">
/// A lower bound, from 0 to 1, on the chance that it returns one of the k newest versions.
/// </param>
/// <param name="Versions">k, the number of recent versions that count as fresh.</param>
/// <param name="ReadMs">The configured read delay, or null if writes don't propagate, so that it has no effect.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PbsCurve(
    ImmutableArray<double> Ms, ImmutableArray<double> Newest, ImmutableArray<double> WithinK, int Versions, int? ReadMs)
{
    private const int Intervals = 40;
    private const int MeanDelaysShown = 5;
    private const int MinEndMs = 100;

    /// <summary>
    /// Computes fresh-read probabilities for delays up to five mean propagation delays, or the configured read delay if
    /// longer.
    /// </summary>
    /// <param name="settings">Settings of the scenario <c>pbs</c>.</param>
    public static PbsCurve Of(Settings settings)
    {
        var model = PbsModel.Of(settings);
        int? readMs = model.Spreading is null ? null : model.ReadMs;
        var propagationMs = MeanDelaysShown * settings.Whole(PbsScenario.Delay);
        var endMs = Math.Max(MinEndMs, Math.Max(propagationMs, readMs ?? 0));
        var evenSteps = Enumerable.Range(0, Intervals + 1).Select(i => (double)endMs * i / Intervals);
        ImmutableArray<double> ms = [.. evenSteps.Append(readMs ?? 0).Distinct().Order()];
        ImmutableArray<double> Chances(int versions) => [.. ms.Select(delayMs => model.ChanceAt(delayMs, versions))];
        return new(ms, Chances(versions: 1), Chances(model.Versions), model.Versions, readMs);
    }
}
