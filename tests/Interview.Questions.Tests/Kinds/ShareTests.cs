namespace Interview.Questions.Tests.Kinds;

public sealed class ShareTests
{
    private static QuestionBank Bank => OwnBank.Bank;

    [Theory]
    [InlineData("failures/commit-on-two-of-five", "4/5", 1)]
    [InlineData("failures/commit-on-two-of-five", "3/5", 0)]
    [InlineData("failures/commit-on-two-of-five", "4/9", 0)]
    [InlineData("partitioning/months-until-you-start", "3/4", 0)]
    [InlineData("storage/write-units-with-two-indexes", "3/4", 0)]
    [InlineData("fundamentals/drill-ten-services-twice", "99.9%", 1)]
    public void A_part_of_a_whole_counts_as_people_write_it(string id, string typed, double score)
    {
        var question = Bank.Find(id)!;

        Assert.Equal(score, question.GradeAnswer(question.Read(typed).Response!).Score);
    }

    [Fact]
    public void A_share_is_shown_as_a_percentage() =>
        Assert.Equal("99.9%", Bank.Find("fundamentals/drill-ten-services-twice")!.RightAnswer.Plain);
}
