using Interview.Practice.Statistics;

namespace Interview.Practice.Tests.Statistics;

public sealed class TestStatisticsTests
{
    private const double Close = 1e-6;

    /// <summary>Five people (rows) and four questions (columns).</summary>
    private static readonly TestStatistics Small =
        Of([1, 1, 1, 1], "1 1 1 1", "1 1 1 0", "1 1 0 0", "1 0 0 0", "0 0 0 1");

    [Theory]
    [InlineData(0, 80, 19.611614, 28.571429, 21.770933)]
    [InlineData(1, 60, 61.237244, 100, 30.788748)]
    [InlineData(2, 40, 76.376262, 100, 32.045945)]
    [InlineData(3, 40, -21.004201, -25, 15.394374)]
    public void A_question_has_a_facility_a_discrimination_and_a_weight(
        int question, double facility, double index, double efficiency, double weight)
    {
        var item = Small.Items[question];

        Assert.Equal(5, item.Count);
        Assert.Equal(facility, item.Facility!.Value, Close);
        Assert.Equal(index, item.UncheckedDiscrimination.Index!.Value, Close);
        Assert.Equal(efficiency, item.UncheckedDiscrimination.Efficiency!.Value, Close);
        Assert.Equal(weight, item.EffectiveWeight!.Value, Close);
    }

    [Fact]
    public void A_test_has_a_consistency_and_an_error()
    {
        Assert.Equal(5, Small.Count);
        Assert.Equal(2.2, Small.Mean!.Value, Close);
        Assert.Equal(2, Small.Median!.Value, Close);
        Assert.Equal(1.303840, Small.StandardDeviation!.Value, Close);
        Assert.Equal(47.058824, Small.InternalConsistency!.Value, Close);
        Assert.Equal(72.760688, Small.ErrorRatio!.Value, Close);
        Assert.Equal(.948683, Small.StandardError!.Value, Close);
    }

    [Fact]
    public void Fewer_than_ten_people_show_no_discrimination()
    {
        string[] nine = ["1 1", "1 0", "0 1", "0 0", "1 1", "1 0", "0 1", "0 0", "1 1"];

        Assert.Null(Of([1, 1], nine).Items[0].Discrimination);
        Assert.NotNull(Of([1, 1], [.. nine, "0 0"]).Items[0].Discrimination?.Index);
    }

    [Fact]
    public void Where_all_have_the_same_marks_nothing_is_said_of_their_differences()
    {
        var test = Of([1, 1, 1], "0.1 0.2 0.3", "0.1 0.2 0.3", "0.1 0.2 0.3", "0.1 0.2 0.3");

        Assert.All(test.Items, item => Assert.Equal(new Discrimination(null, null), item.UncheckedDiscrimination));
        Assert.All(test.Items, item => Assert.Null(item.EffectiveWeight));
        Assert.Equal(0, test.StandardDeviation);
        Assert.Null(test.Skewness);
        Assert.Null(test.Kurtosis);
        Assert.Null(test.InternalConsistency);
        Assert.Null(test.StandardError);
    }

    [Theory]
    [InlineData("0.1 0.1 0.1", "0.7 0.7 0.7", "0.3 0.3 0.3")]
    [InlineData("0.1 0.1 0.1 0.1 0.1 0.1", "0.6 0.6 0.6 0.6 0.6 0.6", "0.3 0.3 0.3 0.3 0.3 0.3")]
    public void Questions_with_the_same_marks_measure_the_same_without_error(params string[] people)
    {
        var test = Of([.. people[0].Split(' ').Select(_ => 1.0)], people);

        Assert.Equal(100, test.InternalConsistency!.Value, Close);
        Assert.Equal(0, test.ErrorRatio!.Value, 1e-4);
    }

    [Fact]
    public void A_question_that_only_the_weak_know_has_no_weight() =>
        Assert.Null(Of([1, 1, 1], "0 1 1", "0 1 1", "1 0 0", "1 0 0").Items[0].EffectiveWeight);

    [Fact]
    public void One_person_has_marks_and_nothing_to_compare_them_with()
    {
        var test = Of([2, 0], "1 0");

        Assert.Equal((1, 1, 1), (test.Count, test.Mean, test.Median));
        Assert.Equal((50, null), (test.Items[0].Facility, test.Items[1].Facility));
        Assert.Null(test.StandardDeviation);
        Assert.Null(test.Items[0].StandardDeviation);
    }

    [Fact]
    public void Nobody_has_no_figures()
    {
        var test = Of([1, 1]);

        Assert.Equal((0, null, null), (test.Count, test.Mean, test.Median));
        Assert.All(test.Items, item => Assert.Null(item.Facility));
    }

    [Theory]
    [InlineData("1 1", "Person 2 has 2 scores for 3 questions.")]
    [InlineData("1 1 1.5", "Score 3 of person 2 must be from 0 to 1, not 1.5.")]
    [InlineData("1 -1 0", "Score 2 of person 2 must be from 0 to 1, not -1.")]
    public void A_mark_that_cannot_be_is_named(string marks, string fault) =>
        Assert.StartsWith(fault, Assert.Throws<ArgumentException>(() => Of([1, 1, 1], "1 1 1", marks)).Message);

    [Theory]
    [InlineData(-1)]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    public void A_highest_mark_that_cannot_be_is_named_even_where_nobody_took_the_test(double highest) =>
        Assert.StartsWith(
            "The maximum score for question 2 must be at least 0",
            Assert.Throws<ArgumentException>(() => Of([1, highest])).Message);

    private static TestStatistics Of(double[] highest, params string[] people) => MarkTable.Statistics(highest, people);
}
