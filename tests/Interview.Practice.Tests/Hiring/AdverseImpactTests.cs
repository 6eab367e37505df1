using Interview.Practice.Hiring;

namespace Interview.Practice.Tests.Hiring;

public sealed class AdverseImpactTests
{
    [Fact]
    public void Answers_are_weighted_by_how_many_of_each_side_gave_one()
    {
        var groups = Of(new(18, 42), ("A", 8, 10), ("B", 4, 14));

        Assert.Equal([.4068, .1967], groups.Select(group => Math.Round(group.Rate, 4)));
        Assert.Equal((.48, .289), (Math.Round(groups[1].Ratio, 2), Math.Round(groups[1].PValue, 3)));
        Assert.True(groups[1] is { Group: "B", Answers: 18, IsBigGap: true, MayBeChance: true });
        Assert.False(groups[0].IsBigGap);
    }

    /// <summary>Question 12 of the EEOC's Questions and Answers on the Uniform Guidelines (1979).</summary>
    [Fact]
    public void Hiring_48_of_80_and_12_of_40_is_a_ratio_of_a_half()
    {
        var groups = Of(new(60, 60), ("A", 48, 32), ("B", 12, 28));

        Assert.Equal([.6, .3], groups.Select(group => Math.Round(group.Rate, 9)));
        Assert.Equal(.5, groups[1].Ratio, 9);
        Assert.True(groups[1] is { IsBigGap: true, MayBeChance: false });
    }

    [Fact]
    public void Exactly_four_fifths_is_no_big_gap() =>
        Assert.False(Of(new(27, 13), ("A", 15, 5), ("B", 12, 8))[1].IsBigGap);

    [Fact]
    public void A_group_needs_ten_answers_and_another_group_to_compare_with()
    {
        Assert.Empty(Of(new(20, 20), ("A", 10, 10), ("B", 4, 5)));
        Assert.Equal(["A", "C"], Of(new(20, 20), ("A", 5, 5), ("B", 9, 0), ("C", 1, 9)).Select(impact => impact.Group));
    }

    [Fact]
    public void Where_no_one_advances_there_is_no_gap() => Assert.Equal(
        [(0.0, 1.0, 1.0), (0.0, 1.0, 1.0)],
        Of(new(0, 30), ("A", 0, 10), ("B", 0, 12)).Select(group => (group.Rate, group.Ratio, group.PValue)));

    [Theory]
    [InlineData(3, 1, 1, 3, .485714)] // the lady tasting tea: 34 of 70 arrangements
    [InlineData(4, 0, 0, 4, .028571)] // all cups right, or all wrong: 2 of 70
    [InlineData(2, 15, 10, 3, .000537)] // Fisher's twins, "The logic of inductive inference" (1935)
    [InlineData(8, 2, 1, 5, .034965)] // the example of SciPy's fisher_exact
    [InlineData(5000, 5000, 5000, 5000, 1)]
    public void Fishers_test_gives_the_published_values(int a, int b, int c, int d, double p)
    {
        Assert.Equal(p, FisherTest.PValue(new(a, b), new(c, d)), 6);
        Assert.Equal(p, FisherTest.PValue(new(c, d), new(a, b)), 6);
    }

    [Theory]
    [InlineData(364, true)]
    [InlineData(365, false)]
    public void Records_are_kept_for_a_year_after_the_last_start(int days, bool isShort) => Assert.Equal(
        isShort, RecordKeeping.IsUnderAYear(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(days)));

    private static List<AdverseImpact> Of(GroupCount everyone, params (string Name, int Yes, int No)[] groups) =>
    [
        .. AdverseImpact.Compute(
            everyone,
            groups.ToDictionary(
                group => group.Name, group => new GroupCount(group.Yes, group.No), StringComparer.Ordinal)),
    ];
}
