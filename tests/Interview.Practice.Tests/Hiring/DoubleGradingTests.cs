using Interview.Practice.Hiring;

namespace Interview.Practice.Tests.Hiring;

public sealed class DoubleGradingTests
{
    [Fact]
    public void A_point_that_only_one_of_two_finds_counts_half() =>
        Assert.Equal(2.5 / 4, DoubleGrading.Mean([[0, 1, 2], [0, 1]], 4));

    [Fact]
    public void With_a_third_reviewer_each_point_goes_to_the_majority() =>
        Assert.Equal(2 / 4.0, DoubleGrading.Majority([[0, 1, 2, 3], [0], [1]], 4));

    [Theory]
    [InlineData(4, 2, 4, true)]
    [InlineData(4, 2, 5, false)]
    [InlineData(4, 1, 5, true)]
    [InlineData(0, 1, 1, true)]
    public void Totals_that_differ_by_half_the_points_need_a_third_reviewer(int one, int other, int of, bool need) =>
        Assert.Equal(need, DoubleGrading.NeedThird([.. Enumerable.Range(0, one)], [.. Enumerable.Range(0, other)], of));

    [Theory]
    [InlineData(20, 80, true)]
    [InlineData(20, 79, false)]
    [InlineData(19, 100, false)]
    public void One_reviewer_is_enough_after_80_percent_over_20_answers(int answers, int agreed, bool isEnough) =>
        Assert.Equal(isEnough, DoubleGrading.IsOneEnough(answers, agreed, points: 100));
}
