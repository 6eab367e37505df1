using Interview.Practice.Statistics;
using Interview.Questions.Tests;
using Interview.Web.Library.Questions;

namespace Interview.Web.UnitTests.Site.Curating;

public sealed class ItemFiguresTests
{
    [Theory]
    [InlineData(30, 70, 40, null)]
    [InlineData(9, 0, -50, null)]
    [InlineData(30, 97, -5, "Almost everyone answers correctly")]
    [InlineData(30, 70, -5, "Check the key: strong candidates miss it")]
    [InlineData(30, 50, 40, "No better than guessing")]
    [InlineData(30, 70, 10, "Doesn't tell strong from weak")]
    public void A_question_to_review_says_why_once_ten_people_have_answered(
        int people, double right, double discrimination, string? why) =>
        Assert.Equal(why, Figures(people, right, discrimination).ReviewReason);

    [Theory]
    [InlineData(5, 20, "1 of 5")]
    [InlineData(10, 20, "20%")]
    public void Fewer_than_ten_people_make_no_percentage(int people, double right, string says) =>
        Assert.Equal(says, Figures(people, right, 40).AverageText);

    [Fact]
    public void Without_an_answer_there_is_no_figure() => Assert.Equal("–", Figures(0, right: null, 0).AverageText);

    /// <summary>Creates statistics for a true/false question, where guessing succeeds half the time.</summary>
    private static QuizItemAnalysis Figures(int people, double? right, double discrimination) => new(
        Samples.Read(Samples.TrueFalse),
        new ItemStatistics(people, right, null, null, new Discrimination(discrimination, null)));
}
