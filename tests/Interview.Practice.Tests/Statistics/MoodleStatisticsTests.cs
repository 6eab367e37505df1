using Interview.Practice.Statistics;

namespace Interview.Practice.Tests.Statistics;

/// <summary>A quiz that Moodle tests its report with; its authors computed the figures in a spreadsheet.</summary>
public sealed class MoodleStatisticsTests
{
    private static readonly TestStatistics Quiz = MarkTable.Statistics(
        [1, 1, 1, 1, 1, 1, 1],
        [
            "1 1 1 1 1 0 1", "1 1 1 1 .5 1 0", "1 1 1 1 .5 0 1", "0 0 1 1 1 0 0", "1 0 1 0 0 1 .5",
            "1 1 1 1 .5 0 .5", "0 1 1 1 .5 1 .5", "1 1 1 0 .5 1 .5", "1 0 1 1 1 1 1", "0 1 1 0 .5 1 .5",
            ".8 0 1 1 .5 1 .5", "1 1 1 0 .5 1 1", "1 0 1 1 .5 1 .5", "1 0 1 1 1 0 .5", "0 0 1 1 0 1 1",
            "1 0 1 0 .5 1 1", ".8 0 1 1 .5 0 1", "1 0 1 1 0 1 .5", "1 0 1 1 .5 0 .5", "0 1 1 0 .5 1 0",
            "1 1 .3333333 1 .5 0 .5", "1 1 1 0 .5 0 .5", "1 1 1 1 0 1 .5", "0 0 1 0 .5 1 1", "0 0 1 1 1 1 1",
        ]);

    [Theory]
    [InlineData(0, 70.4, .4513682901, 21.2922742344, -7.0650767526, -9.4550536967)]
    [InlineData(1, 48, .5099019514, 18.8979800309, -28.8982125772, -36.7834118938)]
    [InlineData(2, 97.3333332, .13333334, 4.443012573, -9.1230674268, -21.6545012165)]
    [InlineData(3, 68, .4760952286, 18.9347251357, -22.6306444113, -31.4411395613)]
    [InlineData(4, 52, .3055050463, 11.1450138688, -17.6997047674, -21.1794802584)]
    [InlineData(5, 64, .4898979486, 9.8081339177, -45.3785178421, -56.9365974439)]
    [InlineData(6, 62, .331662479, 15.4788602394, -5.6543166602, -6.5043742058)]
    public void The_figures_of_each_question_are_those_of_the_spreadsheet(
        int question, double facility, double deviation, double weight, double index, double efficiency)
    {
        var item = Quiz.Items[question];

        AssertClose(facility, item.Facility);
        AssertClose(deviation, item.StandardDeviation);
        AssertClose(weight, item.EffectiveWeight);
        AssertClose(index, item.Discrimination?.Index);
        AssertClose(efficiency, item.Discrimination?.Efficiency);
    }

    [Fact]
    public void The_figures_of_the_test_are_those_of_the_spreadsheet()
    {
        Assert.Equal(25, Quiz.Count);
        AssertClose(4.617333332, Quiz.Mean);
        AssertClose(4.5, Quiz.Median);
        AssertClose(.8117265554, Quiz.StandardDeviation);
        AssertClose(-.092502502, Quiz.Skewness);
        AssertClose(-.7073968557, Quiz.Kurtosis);
        AssertClose(-87.2230935542, Quiz.InternalConsistency);
        AssertClose(136.8294900795, Quiz.ErrorRatio);
        AssertClose(1.1106813066, Quiz.StandardError);
    }

    /// <summary>Compares to five digits, as Moodle does, because the table rounds thirds of a point.</summary>
    private static void AssertClose(double expected, double? actual) =>
        Assert.Equal(expected, actual!.Value, Math.Abs(expected) * 1.5e-5);
}
