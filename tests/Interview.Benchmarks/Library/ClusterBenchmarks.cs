using BenchmarkDotNet.Attributes;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Clusters.Timed;

namespace Interview.Benchmarks.Library;

/// <summary>Runs five Raft servers and a client in virtual time. Each benchmark returns its event count.</summary>
public class ClusterBenchmarks
{
    private const int Servers = 5;

    private static readonly RaftOptions Options = new(Servers)
    {
        Clients =
        [
            new RaftClientPlan(
                [.. Enumerable.Range(1, 10_000).Select(i => new RaftCommand(RaftCommandKind.Write, i, -1, 0))]),
        ],
    };

    [Benchmark(Description = "timed run: Raft, 5 servers and a client that writes, no trace")]
    [Work("events")]
    public long Untraced() => Run(TimedRecordings.None, seconds: 60);

    [Benchmark(Description = "timed run: Raft, 5 servers and a client that writes, traced")]
    [Work("events")]
    public long Traced() => Run(TimedRecordings.Trace, seconds: 10);

    private static long Run(TimedRecordings kept, long seconds)
    {
        var run = new TimedRun<RaftProcess, RaftMessage>(
            new RaftNode(Options),
            new TimedOptions(Servers + Options.Clients.Length) { Latency = new UniformLatency(500, 1_500) },
            seed: 1,
            kept);
        run.RunUntil(seconds * 1_000_000);
        return run.Events;
    }
}
