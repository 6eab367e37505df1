using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Clusters.Protocols.Raft;

/// <summary>
/// Runs three or five servers and a client for two virtual seconds, with crashes, partitions, and delayed, lost, and
/// duplicated messages.
/// </summary>
public sealed class RaftSeededRunsTests
{
    private const int Runs = 10_000;
    private const long Microseconds = 1_000_000;

    private static readonly RaftClientPlan Plan = new(
        [.. Enumerable.Range(1, 50).Select(i => new RaftCommand(RaftCommandKind.Write, i, 0, 0))], Patience: 60_000);

    [Fact]
    [Trait("Category", "Slow")]
    public void All_promises_hold_in_10_000_runs_with_losses_crashes_restarts_and_partitions()
    {
        var (terms, committed) = (0, 0);
        for (var seed = 0; seed < Runs; seed++)
        {
            var options = Options(seed % 2 == 0 ? 3 : 5) with { PreVote = seed % 3 == 0, NoOpAtStart = seed % 4 == 0 };
            var (broken, monitor) = Run(new RaftNode(options), options, (ulong)seed);

            Assert.True(broken is null, $"Seed {seed}: {broken}.");
            terms += monitor.Terms;
            committed += monitor.Committed;
        }

        // Runs in which nothing happens would prove nothing.
        Assert.True(terms > Runs, $"{terms} terms");
        Assert.True(committed > Runs, $"{committed} entries");
    }

    [Fact]
    public void A_server_that_forgets_its_log_in_a_crash_is_found_out()
    {
        var options = Options(3);
        var mutant = new RaftMutant(options) { Keeps = server => server with { Log = RaftLog.Empty } };

        Assert.Contains(
            Enumerable.Range(0, 1_000), seed => Run(mutant, options, (ulong)seed).Broken is not null);
    }

    [Fact]
    public void A_server_that_votes_for_old_logs_is_found_out()
    {
        var options = Options(3);
        var mutant = new RaftMutant(options)
        {
            Mistakes = (server, message) => message is VoteRequest ? server with { Log = RaftLog.Empty } : server,
        };

        Assert.Contains(
            Enumerable.Range(0, 1_000), seed => Run(mutant, options, (ulong)seed).Broken is not null);
    }

    private static RaftOptions Options(int servers) => new(servers) { Clients = [Plan] };

    private static (string? Broken, RaftMonitor Monitor) Run(
        INode<RaftProcess, RaftMessage> node, RaftOptions options, ulong seed)
    {
        var timed = new TimedOptions(options.Servers + 1)
        {
            Latency = new ExponentialLatency(10_000),
            DropProbability = .05,
            DuplicateProbability = .05,
            Faults = FaultScript.Random(seed, options.Servers, Microseconds, 250_000, 150_000),
        };
        var run = new TimedRun<RaftProcess, RaftMessage>(node, timed, seed);
        var monitor = new RaftMonitor(options.Servers);
        while (run.Now < Microseconds && run.Step())
        {
            if (monitor.Check(run.States) is { } broken)
            {
                return (broken, monitor);
            }
        }

        return (null, monitor);
    }
}
