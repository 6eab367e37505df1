using Interview.Simulation.Clusters;
using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Clusters.Timed;

public sealed class ClockTests
{
    [Theory]
    [InlineData(0, 10_000)]
    [InlineData(1_000_000, 5_000)]
    [InlineData(-500_000, 20_000)]
    [InlineData(-900_000, 100_000)]
    public void A_timer_of_10_ms_takes_longer_on_a_slow_clock(int drift, long firesAt)
    {
        var run = new TimedRun<long, int>(
            new AlarmNode(), new TimedOptions(1) { Clocks = [new LocalClock(0, drift)] }, seed: 1);

        Assert.True(run.Step());
        Assert.Equal(firesAt, run.Now);
    }

    [Fact]
    public void A_timer_on_a_clock_that_stands_still_never_fires()
    {
        var run = new TimedRun<long, int>(
            new AlarmNode(), new TimedOptions(1) { Clocks = [new LocalClock(0, -1_000_000)] }, seed: 1);

        Assert.False(run.Step());
    }

    [Fact]
    public void A_process_reads_skew_drift_and_jumps()
    {
        var run = new TimedRun<long, int>(
            new AlarmNode(),
            new TimedOptions(1)
            {
                Clocks = [new LocalClock(SkewMicroseconds: -70, DriftPartsPerMillion: 100_000)],
                Faults = [ScheduledFault.ClockJump(1, 0, 500)],
            },
            seed: 1);
        run.RunUntil(20_000);

        // 10,000 local units are 9,090 in true time, when a clock that runs 10% fast shows 9,999.
        Assert.Equal(9_999 - 70 + 500, run.States[0]);
    }

    [Theory]
    [InlineData(-1_000_001), InlineData(1_000_001)]
    public void A_drift_beyond_its_range_is_refused(int drift) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new TimedRun<long, int>(
            new AlarmNode(), new TimedOptions(1) { Clocks = [new LocalClock(0, drift)] }, seed: 1));

    /// <summary>Sets an alarm for 10 ms and remembers what its clock shows then.</summary>
    private sealed class AlarmNode : INode<long, int>
    {
        public long Start(int self, Effects<int> effects)
        {
            effects.SetTimer(0, 10_000, 10_000);
            return 0;
        }

        public long On(int self, in long state, in Input<int> input, Effects<int> effects) => input.AtMicroseconds;

        public long Restart(int self, in long crashed, Effects<int> effects) => crashed;

        public void AddTo(in long state, Fingerprint digest) => digest.Add(state);

        public void AddTo(in int message, Fingerprint digest) => digest.Add(message);
    }
}
