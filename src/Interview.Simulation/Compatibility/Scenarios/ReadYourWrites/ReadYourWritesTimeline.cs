using System.Collections.Immutable;
using System.ComponentModel;

namespace Interview.Simulation.Scenarios.ReadYourWrites;

/// <summary>
/// Chart data for <c>read-your-writes</c>: which reads in the 30 seconds after a write are stale. Superseded by the
/// facts and the trace of <see cref="IScenario.Run"/>.
/// </summary>
/// <param name="LagSeconds">The second at which the replicas receive the write.</param>
/// <param name="ReplicaFrom">
/// The second at which replicas start serving reads, or null if the leader always does.
/// </param>
/// <param name="Stale">The seconds of the reads that miss the write.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ReadYourWritesTimeline(int LagSeconds, int? ReplicaFrom, ImmutableArray<int> Stale)
{
    /// <summary>The number of reads, made once per second starting at second 0.</summary>
    public const int Reads = ReadYourWritesModel.Reads;

    /// <summary>Computes which of the client's reads miss its own write.</summary>
    /// <param name="settings">Settings of the scenario <c>read-your-writes</c>.</param>
    public static ReadYourWritesTimeline Of(Settings settings)
    {
        var model = new ReadYourWritesModel(settings);
        return new(model.Lag, model.ReplicaFrom, model.StaleReads);
    }
}
