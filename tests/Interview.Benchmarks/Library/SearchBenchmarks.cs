using BenchmarkDotNet.Attributes;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Registers;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Models;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Benchmarks.Library;

/// <summary>Benchmarks exhaustive searches. Each benchmark returns the number of generated states.</summary>
public class SearchBenchmarks
{
    [Benchmark(Description = "search: two-phase commit, 7 managers, packed states")]
    [Work("generated states")]
    public long TwoPhaseCommit() => Generated(new TwoPhaseCommit(7));

    [Benchmark(Description = "search: unlocked counter, 6 threads, records as states")]
    [Work("generated states")]
    public long UnlockedCounter() => Generated(new UnlockedCounter(6));

    [Benchmark(Description = "search: Paxos, 2 clients and 3 servers, node code")]
    [Work("generated states")]
    public long Paxos() => Generated(new ClusterSystem<RegisterProcess<PaxosServer>, RegisterMessage<PaxosMessage>>(
        new PaxosNode(3), new ClusterOptions(5, Network.Unordered)));

    private static long Generated<TState, TAction>(ISystem<TState, TAction> system)
        where TState : IEquatable<TState>
    {
        var found = Explorer.Search(system, [], new ExploreOptions(), CancellationToken.None);
        return found.Complete
            ? found.Generated
            : throw new NotMeasuredException($"The search ended after {found.Distinct} states.");
    }
}
