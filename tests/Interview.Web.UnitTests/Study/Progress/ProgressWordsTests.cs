using Interview.Practice;
using Interview.Practice.Learning;
using Interview.Web.Study.Progress;

namespace Interview.Web.UnitTests.Study.Progress;

public sealed class ProgressWordsTests
{
    [Theory]
    [InlineData(3, 3, "You were very sure of only 3 answers so far.")]
    [InlineData(15, 24, "Of 24 answers you were very sure of, you missed 9. In the interview, say how you'd check.")]
    [InlineData(22, 24, "Of 24 answers you were very sure of, 22 were correct. You can rely on it.")]
    public void The_gut_is_judged_by_the_answers_that_one_was_very_sure_of(int right, int sure, string says) =>
        Assert.Equal(says, ProgressText.DescribeConfidence(new Tally(sure, right)));

    [Theory]
    [InlineData(1, 1, "You practiced on 1 of the last 28 days.")]
    [InlineData(9, 3, "You practiced on 9 of the last 28 days, 3 in a row.")]
    public void A_day_off_is_no_failure(int days, int inARow, string says) => Assert.Equal(
        $"{says} It's fine to skip a day: your reviews will wait.",
        ProgressText.DescribeStreak(new Streak(days, inARow)));
}
