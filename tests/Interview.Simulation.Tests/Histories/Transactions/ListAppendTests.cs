using Interview.Simulation.Histories;
using Interview.Simulation.Histories.Transactions;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Histories.Transactions;

public sealed class ListAppendTests
{
    /// <summary>The cases of the list-append tests of K. Kingsbury's Elle, and some by hand.</summary>
    [Theory]
    [InlineData("ax1ay1 / ax2ay2 / rx12ry21", "G0")]
    [InlineData("!ax1 / rx1", "G1a")]
    [InlineData("ax1ax2 / rx1", "G1b")]
    [InlineData("ax1ry1 / ax2ay1 / rx12ry1", "G1c")]
    [InlineData("ax1ry / ay1rx", "G2Item")]
    [InlineData("ax1 / rx rx1", "GSingle")] // fuzzy read
    [InlineData("ax1ay1 / rx1ry", "GSingle")] // read skew
    [InlineData("rxax1 / rxax2 / rx12", "LostUpdate GSingle")]
    [InlineData("rxax1 / rxax2", "LostUpdate G2Item")]
    [InlineData("!ax1 / ax2 / rx12", "G1a DirtyUpdate")]
    [InlineData("ax1ax2ax3 / rx12 / rx21", "IncompatibleOrder G1b")]
    [InlineData("ax1 / rx19", "Garbage")]
    [InlineData("ax1 / rx11", "Garbage")]
    [InlineData("ax1rx", "Internal")]
    [InlineData("ax1rx2 / ax2", "Internal")]
    [InlineData("ax1ax2rx2", "Internal")]
    [InlineData("ax1ax2ax4 / ax3rx1234", "Internal G0")]
    [InlineData("ax0 / rx01ax1", "Internal")] // future read
    [InlineData("ax1rx01ax0ax3", "Internal")]
    [InlineData("ax1rx1ax2", "")]
    [InlineData("ax1ay1 / ax2ry / rx12", "GSingle")]
    [InlineData("rxay1 / ryax1", "G2Item")]
    [InlineData("ax0 / rx0ax1 / rx0ax2", "LostUpdate G2Item")]
    [InlineData("rxax1ax2 / rx12", "")]
    [InlineData("ax1ay1 / ax2ay2 / ax3ay3 / rx12 / ry2", "G0 GSingle")] // what no read shows comes last
    [InlineData("ax1ry1 / ax2 / ax3ay1 / rx13 / rx123", "IncompatibleOrder G1c")]
    [InlineData("!ax1 / ?ax2 / ax3 / rx123", "G1a DirtyUpdate")]
    [InlineData("!ax1 / ?ax2 / rx12", "G1a")]
    [InlineData("ax1 / rx1ry / ay1 / ry1rx", "GNonadjacent")]
    [InlineData("rx5ay1 / ryaz2 / rzat3 / rt3au4 / ruax5", "")]
    [InlineData("az1ax1ay1 / rx1ay2 / ry12az3 / rz13", "")] // Adya, Liskov, O'Neil, 2000, figure 3
    [InlineData("ax1ax2 / rx12 / rx9", "Garbage IncompatibleOrder")]
    [InlineData("ax1 / rx1ax2rx12 / rx12", "")]
    [InlineData("?ax1 / rx1ax2 / rx12", "")]
    [InlineData("ax1 / ay1 / rx1ry1", "")]
    public void Each_anomaly_is_found_and_no_other(string transactions, string kinds) =>
        Assert.Equal(kinds, string.Join(' ', Report(transactions).Anomalies.Select(anomaly => anomaly.Kind)));

    [Theory]
    [InlineData("ax1ay1 / ax2ay2 / rx12ry21", "")]
    [InlineData("!ax1 / rx1", "ReadUncommitted")]
    [InlineData("ax1ax2 / rx1", "ReadUncommitted")]
    [InlineData("ax1ry1 / ax2ay1 / rx12ry1", "ReadUncommitted")]
    [InlineData("ax1ay1 / rx1ry", "ReadUncommitted ReadCommitted")]
    [InlineData("rxax1 / rxax2", "ReadUncommitted ReadCommitted")]
    [InlineData("ax1ry / ay1rx", "ReadUncommitted ReadCommitted SnapshotIsolation")]
    [InlineData("ax1 / rx1", "ReadUncommitted ReadCommitted SnapshotIsolation RepeatableRead Serializable")]
    public void A_level_accepts_what_it_does_not_forbid(string transactions, string levels) => Assert.Equal(
        levels, string.Join(' ', Enum.GetValues<IsolationLevel>().Where(Report(transactions).IsAcceptedBy)));

    /// <summary>The long fork: two readers see two writes in different orders. Snapshot isolation forbids it.</summary>
    [Fact]
    public void Two_reads_of_overwritten_values_that_are_not_in_a_row_break_snapshot_isolation()
    {
        var report = Report("ax1 / ay1 / rx1ry / rxry1");

        Assert.Equal([AnomalyKind.GNonadjacent], report.Anomalies.Select(anomaly => anomaly.Kind));
        Assert.False(report.IsAcceptedBy(IsolationLevel.SnapshotIsolation));
    }

    [Fact]
    public void A_cycle_is_told_edge_by_edge() => Assert.Equal(
        "T1 comes before T2: T1 read y as [], without the 1 that T2 appended. T2 comes before T1: T2 read x as [], "
        + "without the 1 that T1 appended. So T1 would have to come before itself.",
        Assert.Single(Report("ax1ry / ay1rx").Anomalies).Sentence);

    [Fact]
    public void The_shortest_cycle_is_told() => Assert.Equal(
        [0, 1],
        Report("ax1ay2az2 / ax2ay1 / az1 / rx12ry12rz12").Anomalies.Single().Transactions.Order());

    [Fact]
    public void Other_anomalies_are_told_in_words()
    {
        Assert.Equal(
            "T2 read the 1 that T1 appended to x, but T1 aborted.", Report("!ax1 / rx1").Anomalies[0].Sentence);
        Assert.Equal(
            "T2 read x as [1], in the middle of T1, which went on to append 2.",
            Report("ax1ax2 / rx1").Anomalies[0].Sentence);
        Assert.Equal(
            "T1 and T2 both read x as [] and both appended to it: the later one did not see the earlier one.",
            Report("rxax1 / rxax2").Anomalies[0].Sentence);
        Assert.Equal(
            "T1 appended 1 and then 2 to x, but later read it as [2].",
            Report("ax1ax2rx2").Anomalies[0].Sentence);
        Assert.Equal(
            "T2 read x as [0 1], including the 1 that it appended only later.",
            Report("ax0 / rx01ax1").Anomalies[0].Sentence);
        Assert.Equal(
            "T3 appended 3 to x after the 1 from T1, which aborted.",
            Report("!ax1 / ?ax2 / ax3 / rx123").Anomalies[^1].Sentence);
    }

    private static AnomalyReport Report(string transactions) =>
        Consistency.ListAppend(TransactionText.Read(transactions));
}
