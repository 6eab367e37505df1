using Interview.Practice.Scoring;
using Interview.Web.Study.Progress;

namespace Interview.Web.UnitTests.Study.Progress;

public sealed class ConfidenceTextTests
{
    [Theory]
    [InlineData(3, 3, "You were very sure of only 3 answers so far.")]
    [InlineData(15, 24, "Of 24 answers you were very sure of, you missed 9. In the interview, say how you'd check.")]
    [InlineData(22, 24, "Of 24 answers you were very sure of, 22 were correct. You can rely on it.")]
    public void The_gut_is_judged_by_the_answers_that_one_was_very_sure_of(int right, int sure, string says) =>
        Assert.Equal(says, ConfidenceText.Describe(new Score(right, sure)));
}
