using Interview.Data.Sessions;
using Interview.Web.Study.History;

namespace Interview.Web.UnitTests.Study.History;

public sealed class RunQueryTests
{
    [Fact]
    public void An_address_says_which_runs_and_in_which_order() =>
        Assert.Equal(
            new HistoryFilter("consensus", QuizMode.Exam, HistoryOrder.Score, IsAscending: true),
            HistoryQuery.Parse("consensus", "exam", "-score"));

    [Theory]
    [InlineData(null, null, null)]
    [InlineData(" ", "Exam", "started")]
    [InlineData(null, "none", "-")]
    [InlineData("", "", "--score")]
    public void Without_a_choice_that_means_something_the_newest_runs_come_first(
        string? quiz, string? mode, string? sort) =>
        Assert.Equal(new HistoryFilter(), HistoryQuery.Parse(quiz, mode, sort));

    [Fact]
    public void The_retired_adaptive_mode_means_practice() =>
        Assert.Equal(QuizMode.Practice, HistoryQuery.Parse(quiz: null, "adaptive", sort: null).Mode);
}
