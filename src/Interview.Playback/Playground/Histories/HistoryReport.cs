using System.Collections.Immutable;
using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Sessions;

namespace Interview.Playback.Playground.Histories;

/// <summary>The results of the consistency checks on a history.</summary>
/// <param name="File">The history as it was read.</param>
/// <param name="Linearizable">Whether it is linearizable as a whole.</param>
/// <param name="Objects">The linearizability verdict for each object, in order of first appearance.</param>
/// <param name="Sequential">Whether it is sequentially consistent.</param>
/// <param name="Sessions">Whether the history is consistent with the session guarantees.</param>
public sealed record HistoryReport(
    HistoryFile File,
    ConsistencyResult Linearizable,
    ImmutableArray<ObjectVerdict> Objects,
    ConsistencyResult Sequential,
    SessionOrderReport Sessions)
{
    /// <summary>The operations as they were given.</summary>
    public ImmutableArray<Operation<Request, string>> History => File.Operations;

    /// <summary>The contradictions, one for each object that has one.</summary>
    public IEnumerable<IllegalCore> Cores => Objects.Select(verdict => verdict.Result.Core).OfType<IllegalCore>();
}

/// <summary>Whether the history of one object is linearizable.</summary>
/// <param name="Key">The name of the object.</param>
/// <param name="Result">The verdict; operations are named by their index in the whole history.</param>
public sealed record ObjectVerdict(string Key, ConsistencyResult Result);
