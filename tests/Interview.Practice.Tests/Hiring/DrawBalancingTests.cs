using Interview.Practice.Hiring;

namespace Interview.Practice.Tests.Hiring;

public sealed class DrawBalancingTests
{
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
