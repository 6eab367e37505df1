using Interview.Practice.Statistics;
using Interview.Questions.Tests;
using Interview.Web.Library.Questions;

namespace Interview.Web.UnitTests.Site.Curating;

public sealed class ItemFiguresTests
{
    [Theory]
    [InlineData(30, 70, 40, null)]
    [InlineData(9, 0, -50, null)]
    [InlineData(30, 97, -5, null)]
    [InlineData(30, 45, -5, null)]
    [InlineData(30, 70, 10, null)]
    [InlineData(300, 100, 0, "Almost everyone answers correctly")]
    [InlineData(30, 70, -70, "Check the key: strong candidates miss it")]
    [InlineData(30, 10, 40, "No better than guessing")]
    [InlineData(3000, 70, 10, "Doesn't tell strong from weak")]
    public void A_question_needs_review_only_if_chance_cannot_explain_its_figures(
        int people, double right, double discrimination, string? why) =>
        Assert.Equal(why, Figures(people, right, discrimination).ReviewReason);

    [Theory]
    [InlineData(30, 10, false)]
    [InlineData(30, 40, true)]
    public void A_question_is_a_good_signal_only_if_strong_people_clearly_do_better(
        int people, double discrimination, bool isGood) =>
        Assert.Equal(isGood, ItemFlags.Discriminates(Figures(people, 70, discrimination).Statistics));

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
        new ItemStatistics(people, right, null, null, new Discrimination(discrimination, null)),
        new ItemFlags(QuestionCount: 22));
}
