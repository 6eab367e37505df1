using Interview.Simulation.Clusters.Timed;
using Interview.Simulation.Formulas.Quorums;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Formulas.Quorums;

public sealed class WarsModelTests
{
    private const int Trials = 60_000;

    public static TheoryData<string, double, double, double> Published => new()
    {
        // Bailis et al., VLDB 2012, section 5.6: the share of reads that see the write, N = 3 and R = W = 1.
        { "LNKD-SSD", 0, .974, .01 },
        { "LNKD-SSD", 5, .99999, .001 },
        { "LNKD-DISK", 0, .439, .01 },
        { "LNKD-DISK", 10, .925, .01 },
        { "YMMR", 0, .893, .01 },
        { "WAN", 0, .33, .01 },
    };

    [Theory, MemberData(nameof(Published))]
    public void Reads_see_the_write_as_often_as_published(string fit, double afterMs, double share, double within) =>
        Assert.Equal(share, Sample(fit, 1, 1).ConsistentAfter(afterMs).Share, within);

    /// <summary>
    /// Bailis et al., table 4: the wait until 99.9% of reads see the write. The published fits give waits up to 15%
    /// longer (52 ms instead of 45.5), because the tail is thin. The proportions at the published waits agree.
    /// </summary>
    [Theory]
    [InlineData("LNKD-SSD", 1, 1, 1.85)]
    [InlineData("LNKD-DISK", 1, 1, 45.5)]
    [InlineData("LNKD-DISK", 2, 1, 13.6)]
    [InlineData("YMMR", 1, 1, 1364)]
    [InlineData("YMMR", 2, 1, 202)]
    [InlineData("WAN", 1, 1, 113)]
    [Trait("Category", "Slow")]
    public void After_the_published_wait_nearly_all_reads_see_the_write(string fit, int r, int w, double waitMs) =>
        Assert.Equal(.999, Sample(fit, r, w).ConsistentAfter(waitMs).Share, .001);

    [Theory]
    [InlineData(0)]
    [InlineData(5)]
    [InlineData(20)]
    public void Where_reads_take_no_time_the_staleness_has_a_closed_form(double afterMs)
    {
        // Only writes take time: Exp(0.1/ms). The fastest replica acknowledges, a different one serves the read with
        // probability 2/3, and exponential delays are memoryless.
        var none = new ConstantLatency(0);
        var sample = new WarsModel(new(3, 1, 1), new(new ExponentialLatency(10_000), none, none, none))
            .Sample(Trials, new Xoshiro256(7));
        var stale = 2 / 3.0 * Math.Exp(-.1 * afterMs);

        Assert.Equal(1 - stale, sample.ConsistentAfter(afterMs).Share, 4 * Math.Sqrt(stale * (1 - stale) / Trials));

        // Nine in ten see it when 2/3 exp(-0.1 t) is a tenth.
        Assert.Equal(10 * Math.Log(20 / 3.0), sample.VisibleAfterMs(.9), .5);
    }

    [Fact]
    public void Quorums_that_overlap_leave_no_stale_read()
    {
        var sample = Sample("YMMR", 2, 2);

        Assert.Equal(1, sample.ConsistentAfter(0).Share);
        Assert.Equal(0, sample.VisibleAfterMs(1));
    }

    [Fact]
    public void An_operation_takes_as_long_as_the_last_answer_that_it_waits_for()
    {
        // The least of three exponential times of rate 1 has the median ln 2 / 3, the largest -ln(1 - 2^(-1/3)).
        var exponential = new ExponentialLatency(1000);
        var none = new ConstantLatency(0);
        var sample = new WarsModel(new(3, 1, 3), new(exponential, none, exponential, none))
            .Sample(Trials, new Xoshiro256(8));

        Assert.Equal(Math.Log(2) / 3, sample.WriteMs(.5), .01);
        Assert.Equal(-Math.Log(1 - Math.Pow(2, -1 / 3.0)), sample.ReadMs(.5), .03);
    }

    [Fact]
    public void Numbers_outside_their_range_are_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => Sample("WAN", 1, 1).ConsistentAfter(-1));
        Assert.Throws<ArgumentOutOfRangeException>(() => Sample("WAN", 1, 1).WriteMs(1.5));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => new WarsModel(new(3, 1, 1), WarsDelays.Wan).Sample(0, new Xoshiro256(1)));
    }

    private static WarsSample Sample(string fit, int r, int w) =>
        new WarsModel(new QuorumSystem(3, w, r), Delays(fit)).Sample(Trials, new Xoshiro256(2012));

    private static WarsDelays Delays(string fit) => fit switch
    {
        "LNKD-SSD" => WarsDelays.LinkedInSsd,
        "LNKD-DISK" => WarsDelays.LinkedInDisk,
        "YMMR" => WarsDelays.Yammer,
        _ => WarsDelays.Wan,
    };
}
