using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Clusters.Timed;

namespace Interview.Simulation.Tests.Clusters.Protocols.Raft;

/// <summary>
/// Three servers; one client writes 1, 2, 3 and so on, another reads. After a second the leader is cut off together
/// with the reader, and two seconds go by.
/// </summary>
public sealed class RaftReadsTests
{
    private const int Servers = 3;
    private const int Writer = 3;
    private const int Reader = 4;
    private const long Second = 1_000_000;

    [Theory]
    [InlineData(ReadMode.Local, true)]
    [InlineData(ReadMode.ReadIndex, false)]
    [InlineData(ReadMode.Lease, false)]
    public void Only_reads_from_memory_alone_are_stale_at_a_leader_that_is_cut_off(ReadMode mode, bool isStale)
    {
        for (var seed = 1UL; seed <= 5; seed++)
        {
            var reads = Read(mode, seed, clockJump: 0);

            Assert.True(reads.BeforeTheCut > 100);
            Assert.Equal(isStale, reads.Stale > 0);
        }
    }

    [Fact]
    public void A_lease_on_a_clock_that_was_set_back_gives_stale_reads() =>
        Assert.True(Read(ReadMode.Lease, seed: 1, clockJump: -10 * Second).Stale > 0);

    [Fact]
    public void A_leader_that_is_cut_off_answers_no_read_by_index()
    {
        var reads = Read(ReadMode.ReadIndex, seed: 1, clockJump: 0);

        Assert.Equal(0, reads.AtTheEnd);
    }

    [Fact]
    public void A_server_alone_answers_reads_that_came_before_its_first_entry()
    {
        var options = new RaftOptions(1)
        {
            Begin = [new RaftServer(1, 0, RaftLog.Empty).Elected(0, 1)],
            Clients =
            [
                new RaftClientPlan([new RaftCommand(RaftCommandKind.Read, 0, 0, 0)], MaxTries: 1),
                new RaftClientPlan([new RaftCommand(RaftCommandKind.Write, 7, 0, 0)], MaxTries: 1),
            ],
        };
        for (var seed = 1UL; seed <= 10; seed++)
        {
            var run = new TimedRun<RaftProcess, RaftMessage>(
                new RaftNode(options), new TimedOptions(3) { Latency = new UniformLatency(500, 2_000) }, seed);
            run.RunUntil(Second);

            Assert.Equal(2, run.Operations.Count(operation => operation.Result is 7));
        }
    }

    private static (int BeforeTheCut, int AtTheEnd, int Stale) Read(ReadMode mode, ulong seed, long clockJump)
    {
        var options = new RaftOptions(Servers)
        {
            Reads = mode,
            NoOpAtStart = true,
            Clients =
            [
                new RaftClientPlan(Many(i => new RaftCommand(RaftCommandKind.Write, i, 0, 0))),
                new RaftClientPlan(Many(_ => new RaftCommand(RaftCommandKind.Read, 0, 0, 0))),
            ],
        };
        var start = new TimedRun<RaftProcess, RaftMessage>(
            new RaftNode(options), new TimedOptions(Servers + 2) { Latency = new UniformLatency(500, 2_000) }, seed);
        start.RunUntil(Second);
        var leader = Leader(start.States);
        var run = start.Fork(
            seed,
            [
                ScheduledFault.ClockJump(Second, leader, clockJump),
                ScheduledFault.Partition(Second, Partitions.Split(Servers + 2, leader, Reader)),
            ]);
        run.RunUntil(3 * Second);

        var reads =
            run.Operations.Where(operation => operation.Client == Reader && operation.Result is not null).ToArray();
        return (
            reads.Count(read => read.Return < Second),
            reads.Count(read => read.Return > 2 * Second),
            CountStale(
                reads,
                [.. run.Operations.Where(operation => operation.Client == Writer && operation.Result is not null)]));
    }

    /// <summary>Each client is sequential, so a single pass over both lists is enough.</summary>
    private static int CountStale(RecordedOperation[] reads, RecordedOperation[] writes)
    {
        var (written, stale) = (0, 0);
        foreach (var read in reads)
        {
            while (written < writes.Length && writes[written].Return < read.Call)
            {
                written++;
            }

            // The n-th write writes n.
            stale += read.Result < written ? 1 : 0;
        }

        return stale;
    }

    private static int Leader(ReadOnlySpan<RaftProcess> states)
    {
        for (var i = 0; i < Servers; i++)
        {
            if (states[i] is RaftServer { Role: RaftRole.Leader })
            {
                return i;
            }
        }

        throw new InvalidOperationException("Nobody leads after a second.");
    }

    private static ImmutableArray<RaftCommand> Many(Func<int, RaftCommand> command) =>
        [.. Enumerable.Range(1, 5_000).Select(command)];
}
