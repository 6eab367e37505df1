using Interview.Simulation.Clusters;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Clusters;

/// <summary>Tests the partition shapes documented for Jepsen's nemeses.</summary>
public sealed class PartitionsTests
{
    [Fact]
    public void Halves_of_five_are_two_and_three() =>
        Assert.Equal(["1 2", "1 2", "3 4 5", "3 4 5", "3 4 5"], Heard(5, PartitionPatterns.Halves(5)));

    [Fact]
    public void In_a_bridge_of_five_the_third_hears_all_and_all_hear_it() =>
        Assert.Equal(["1 2 3", "1 2 3", "1 2 3 4 5", "3 4 5", "3 4 5"], Heard(5, PartitionPatterns.Bridge(5)));

    [Theory]
    [InlineData(3), InlineData(4), InlineData(5), InlineData(6), InlineData(7), InlineData(8), InlineData(9)]
    public void In_a_ring_of_majorities_each_hears_a_majority_and_no_two_the_same(int processes)
    {
        var cuts = PartitionPatterns.MajoritiesRing(processes);

        Assert.All(Enumerable.Range(0, processes), i => Assert.Equal((processes / 2) + 1, cuts.Heard(i, processes)));
        Assert.Equal(processes, Heard(processes, cuts).Distinct().Count());
    }

    [Fact]
    public void In_a_ring_of_five_each_hears_its_neighbours() =>
        Assert.Equal(["1 2 5", "1 2 3", "2 3 4", "3 4 5", "1 4 5"], Heard(5, PartitionPatterns.MajoritiesRing(5)));

    [Fact]
    public void One_way_cuts_one_direction_only()
    {
        var cuts = PartitionPatterns.OneWay(3, from: 0, to: 2);

        Assert.True(cuts.IsCut(0, 2));
        Assert.False(cuts.IsCut(2, 0));
        Assert.Equal(["1 2 3", "1 2 3", "2 3"], Heard(3, cuts));
    }

    [Fact]
    public void An_isolated_process_hears_only_itself() =>
        Assert.Equal(["1 3 4", "2", "1 3 4", "1 3 4"], Heard(4, Partitions.Isolate(4, 1)));

    [Fact]
    public void Processes_after_those_of_the_partition_are_heard_by_all()
    {
        var cuts = PartitionPatterns.Halves(4);

        Assert.DoesNotContain(Enumerable.Range(0, 6), i => cuts.IsCut(5, i) || cuts.IsCut(i, 5));
    }

    [Theory]
    [InlineData(0), InlineData(65)]
    public void More_than_64_processes_are_refused(int processes) =>
        Assert.Contains(
            "must be from 1 to 64",
            Assert.Throws<ArgumentOutOfRangeException>(() => PartitionPatterns.Halves(processes)).Message,
            StringComparison.Ordinal);

    [Fact]
    public void A_process_that_is_not_there_is_refused()
    {
        Assert.Contains(
            "process is 3 but must be from 0 to 2",
            Assert.Throws<ArgumentOutOfRangeException>(() => Partitions.Isolate(3, 3)).Message,
            StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => Partitions.Split(3, 0, -1));
        Assert.Throws<ArgumentOutOfRangeException>(() => PartitionPatterns.OneWay(3, 0, 3));
    }

    private static IEnumerable<string> Heard(int processes, Cuts cuts) => Enumerable.Range(0, processes)
        .Select(to => Enumerable.Range(0, processes).Where(from => !cuts.IsCut(from, to)))
        .Select(heard => string.Join(' ', heard.Select(i => i + 1)));
}
