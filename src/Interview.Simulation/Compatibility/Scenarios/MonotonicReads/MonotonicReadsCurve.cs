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

/// <summary>
/// A client's read of a growing counter from one of two replicas. Superseded by the facts and the trace of
/// <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="Second">The time of the read, which also equals the counter's true value.</param>
/// <param name="Asked">The replica asked: 0 for A, 1 for B.</param>
/// <param name="Answers">The replica that responds, which differs if the read was forwarded.</param>
/// <param name="Value">The count that the read returns.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record CountRead(int Second, int Asked, int Answers, int Value);
