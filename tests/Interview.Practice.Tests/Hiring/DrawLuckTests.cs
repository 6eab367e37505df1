using Interview.Practice.Hiring;

namespace Interview.Practice.Tests.Hiring;

public sealed class DrawLuckTests
{
    [Fact]
    public void Six_answers_that_are_behind_the_others_make_2_points_count_as_2_06()
    {
        var ease = DrawBalancing.ComputeEase(
            [.. Enumerable.Repeat(("hard", -.082), 6), .. Enumerable.Repeat(("easy", .041), 12)]);

        Assert.Equal(-.031, ease["hard"], .0005);
        Assert.Equal(2.06, 2 - (2 * ease["hard"]), .005);
    }

    [Fact]
    public void The_draw_that_is_closest_to_the_average_is_kept() =>
        Assert.Equal(1.9, DrawBalancing.Balanced([2.6, 1.2, 1.9, 2.2, 1.5], points => points, average: 2));

    [Fact]
    public void Answers_outweigh_the_level_of_a_question_once_there_are_more_than_ten()
    {
        Assert.Equal(.6, DrawBalancing.Expected(level: 3, answers: 0, share: 0), 1e-9);
        Assert.Equal(.8, DrawBalancing.Expected(level: 3, answers: 10, share: 1), 1e-9);
    }
}
