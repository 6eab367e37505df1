using Interview.Practice.Scoring;

namespace Interview.Practice.Tests.Scoring;

public sealed class FirstTryTests
{
    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 3)]
    public void Practice_counts_the_first_of_three_tries_and_an_exam_the_last(bool isExam, int expected) =>
        Assert.Equal([expected], Enumerable.Range(1, 3).Where(number => FirstTry.Counts(number, number == 3, isExam)));

    [Theory]
    [InlineData(1, 0, 1)]
    [InlineData(1, 1, 1)]
    [InlineData(1, 2, 0.667)]
    [InlineData(0.8, 2, 0.467)]
    [InlineData(0, 2, 0)]
    public void A_second_hint_lowers_the_stored_points_but_not_the_score(double score, int hints, double expected)
    {
        var points = FirstTry.ToPoints(score, tryNumber: 1, hints, isExam: false);

        Assert.Equal(expected, points, precision: 3);
        Assert.Equal(score, FirstTry.ToScore(points, hints));
    }
}
