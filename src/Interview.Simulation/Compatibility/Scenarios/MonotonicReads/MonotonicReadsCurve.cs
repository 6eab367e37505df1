using System.Collections.Immutable;
using System.ComponentModel;

namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>
/// Chart data for <c>monotonic-reads</c>: the count that each read returns. Superseded by the facts and the trace of
/// <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="Reads">The reads of the run, in order.</param>
/// <param name="LagOfA">Replica A's lag, in seconds.</param>
/// <param name="LagOfB">Replica B's lag, in seconds.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record MonotonicReadsCurve(ImmutableArray<CountRead> Reads, int LagOfA, int LagOfB)
{
    /// <summary>Simulates the client's reads from the two lagging replicas.</summary>
    /// <param name="settings">Settings of the scenario <c>monotonic-reads</c>.</param>
    /// <param name="seed">The seed for random routing.</param>
    public static MonotonicReadsCurve Of(Settings settings, ulong seed)
    {
        var model = new MonotonicReadsModel(settings, seed);
        return new(model.Shown, model.LagOf(0), model.LagOf(1));
    }
}
