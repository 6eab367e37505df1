using Interview.Practice.Hiring;
using Interview.Practice.Statistics;

namespace Interview.Practice.Tests.Hiring;

public sealed class CutScoreTests
{
    [Fact]
    public void Four_questions_and_three_colleagues_give_the_worked_example()
    {
        var line = CutScore.Compute([1, 1, 1, 1], [[8, 6, 5, 3], [7, 5, 4, 2], [9, 6, 4, 4]])!;
        var precision = new Precision(.948683, line);

        Assert.Equal([2.2, 1.8, 2.3], line.EstimatedScores.Select(line => Math.Round(line, 9)));
        Assert.Equal(2.1, line.Points, 1e-9);
        Assert.Equal(.152753, line.Error, 1e-6);
        Assert.Equal(1.23149, precision.Margin, 1e-5);
        Assert.Equal(1.71945, precision.MinDifference, 1e-5);
        Assert.Equal([1, 0, 0, -1], new[] { 4, 3, 1, .8 }.Select(precision.GetSide));
    }

    [Fact]
    public void Of_22_candidates_6_are_above_the_line_and_6_too_close_to_call()
    {
        var (test, precision, sides) = Judge(Round.Highest, Round.Marks(), Round.Estimates);

        Assert.Equal(83.2, test.InternalConsistency!.Value, .05);
        Assert.Equal(2.22, precision.StandardError, .005);
        Assert.Equal(13.07, precision.CutScore!.Points, .005);
        Assert.Equal(.66, precision.CutScore.Error, .005);
        Assert.Equal(2.97, precision.Margin, .005);
        Assert.Equal(4.03, precision.MinDifference, .005);
        Assert.Equal([6, 6, 10], new[] { 1, 0, -1 }.Select(side => sides.Count(other => other == side)));
    }

    [Fact]
    public void Accepting_a_second_answer_moves_two_candidates_to_another_group()
    {
        var marks = Round.Marks();
        var before = Judge(Round.Highest, marks, Round.Estimates).Sides;
        Array.ForEach(Round.PickedOther, person => marks[person][Round.Doubted] = 1);

        var (test, _, after) = Judge(Round.Highest, marks, Round.Estimates);

        Assert.Equal(86.2, test.InternalConsistency!.Value, .05);
        Assert.Equal([7, 12], Enumerable.Range(0, 22).Where(person => before[person] != after[person]));
    }

    [Fact]
    public void Two_colleagues_make_no_line_and_no_groups()
    {
        var (_, precision, sides) = Judge(Round.Highest, Round.Marks(), Round.Estimates[..2]);

        Assert.Null(precision.CutScore);
        Assert.All(sides, Assert.Null);
    }

    [Fact]
    public void Before_six_people_are_done_the_error_follows_from_the_points_alone() => Assert.Equal(
        Math.Sqrt(34 / 7.0), Judge(Round.Highest, Round.Marks()[..5], Round.Estimates).Precision.StandardError, 1e-9);

    [Theory]
    [InlineData(4, 6, false)]
    [InlineData(4, 7, true)]
    public void Estimates_that_differ_by_three_are_worth_a_talk(int one, int other, bool areFarApart) =>
        Assert.Equal(areFarApart, CutScore.AreFarApart([one, 5, other]));

    [Theory]
    [InlineData(4, 6, false)]
    [InlineData(3, 5, true)]
    public void A_line_that_fewer_than_two_thirds_of_the_colleagues_reach_is_in_doubt(
        int reaching, int colleagues, bool isInDoubt) =>
        Assert.Equal(isInDoubt, TrialRule.IsPassRateLow(reaching, colleagues));

    private static (TestStatistics Test, Precision Precision, int?[] Sides) Judge(
        double[] highest, double[][] marks, int[][] estimates)
    {
        var test = TestStatistics.Of(highest, marks);
        var precision = Precision.Compute(highest, test.Reliability, CutScore.Compute(highest, estimates));
        return (test, precision, [.. marks.Select(person => precision.GetSide(person.Sum()))]);
    }
}
