using Interview.Data.Teams.Reports;
using Interview.Web.Features.Teams.Reports;

namespace Interview.Web.Tests.Teams.Reports;

public sealed class AssessmentOverviewTests
{
    [Fact]
    public void Half_of_the_candidates_reach_the_median()
    {
        var overview = new AssessmentOverview(
            [Scored(27), Scored(25), Scored(24), Scored(18), Scored(3)],
            [TimeSpan.FromMinutes(40), TimeSpan.FromMinutes(60), TimeSpan.FromMinutes(47)],
            []);

        Assert.Equal(24, overview.MedianPoints);
        Assert.Equal(47, overview.MedianMinutes);
        Assert.Equal(30, overview.Highest);
        Assert.Equal(["3", "1", "0", "0", "1"], overview.Spread.Bars.Select(bar => bar.Text));
    }

    [Fact]
    public void The_one_score_that_a_reader_can_see_is_no_median()
    {
        var overview = new AssessmentOverview([Scored(27), Scored(3) with { NeedsReview = true }], [], []);

        Assert.Equal((null, 1), (overview.MedianPoints, overview.Unmarked));
    }

    [Fact]
    public void Without_candidates_there_is_no_median()
    {
        var overview = new AssessmentOverview([], [], []);

        Assert.Null(overview.MedianPoints);
        Assert.Null(overview.MedianMinutes);
    }

    [Theory]
    [InlineData(0, true, Decision.Open, "Needs 2 reviews")]
    [InlineData(1, true, Decision.Open, "Needs 1 review")]
    [InlineData(2, true, Decision.Open, "Needs 1 review")]
    [InlineData(1, false, Decision.Open, "Needs 1 review")]
    [InlineData(2, false, Decision.Open, "Decide")]
    [InlineData(0, false, Decision.Open, "Decide")]
    [InlineData(0, true, Decision.Advance, "Advances")]
    [InlineData(2, false, Decision.Decline, "Declined")]
    public void What_is_next_depends_on_reviews_and_the_decision(
        int reviews, bool needsReview, Decision decision, string next)
    {
        var candidate = Scored(20) with { Reviews = reviews, NeedsReview = needsReview, Decision = decision };

        Assert.Equal(next, CandidateStep.Of(candidate, takesMarks: true).Words);
    }

    [Theory]
    [InlineData("review", "name", "/a?show=review&sort=name")]
    [InlineData(null, null, "/a")]
    [InlineData("everything", "9", "/a")]
    public void An_address_keeps_what_was_chosen_and_drops_what_means_nothing(
        string? show, string? sort, string address) =>
        Assert.Equal(address, RankingQuery.Read("/a", show, sort).Address);

    /// <summary>A candidate with so many of 30 points.</summary>
    private static RankedCandidate Scored(double points) =>
        new(Guid.NewGuid(), 1, "Some Name", points, 30, null, null, null, 0, NeedsReview: false, Decision.Open);
}
