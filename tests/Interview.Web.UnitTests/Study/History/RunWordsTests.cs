using Interview.Data.Sessions;
using Interview.Web.Study.History;
using Interview.Web.UnitTests.Study.Quizzes;

namespace Interview.Web.UnitTests.Study.History;

public sealed class RunWordsTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 11, 9, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(0, null, null, "No sessions")]
    [InlineData(1, QuizMode.Exam, null, "1 timed session")]
    [InlineData(12, QuizMode.Practice, "Consensus", "12 practice sessions of “Consensus”")]
    public void The_heading_says_what_is_left(int count, QuizMode? mode, string? quiz, string says) =>
        Assert.Equal(says, RunHistoryText.FormatHeading(count, mode, quiz));

    [Fact]
    public void A_run_says_its_score_or_how_far_it_is()
    {
        Assert.Equal("7 of 10", RunHistoryText.FormatScore(Sessions.Run(1, 7)));
        Assert.Equal("In progress, 0 of 10 answered", RunHistoryText.FormatScore(Sessions.Run(1, score: null)));
    }

    [Fact]
    public void The_trend_runs_from_the_oldest_to_the_newest()
    {
        var trend = RunHistoryText.BuildTrendPlot([Sessions.Run(8, 10), Sessions.Run(5, 0), Sessions.Run(1, 5)], Now)!;

        Assert.Equal(["9", "5", "2"], trend.Points.Select(point => point.Label));
        Assert.Equal([50, 0, 100], trend.Points.Select(point => point.Value));
        Assert.Equal("3 full runs: 50% in the first, 100% in the latest, 100% in the best.", trend.Summary);
    }

    [Fact]
    public void Two_runs_and_those_of_a_single_day_are_no_trend()
    {
        Assert.Null(RunHistoryText.BuildTrendPlot([Sessions.Run(8, 5), Sessions.Run(1, 5)], Now));
        Assert.Null(RunHistoryText.BuildTrendPlot([Sessions.Run(1, 5), Sessions.Run(1, 7), Sessions.Run(1, 9)], Now));
    }
}
