using Interview.Web.Study.Today;

namespace Interview.Web.UnitTests.Study.Today;

/// <summary>The keys are in the format that release 1.4.0 stored, so they never change.</summary>
public sealed class PlanEventFormatTests
{
    [Theory]
    [InlineData("off 2027-01-09", nameof(DayTakenOff))]
    [InlineData("interview 2027-01-09", nameof(InterviewScheduled))]
    [InlineData("went 2027-01-09", nameof(InterviewDebriefed))]
    [InlineData("went 2027-01-09 well", nameof(InterviewDebriefed))]
    [InlineData("asked 2027-01-09 own/1", nameof(InterviewQuestionSaved))]
    [InlineData("round 2027-01-09 Distributed", nameof(RoundChosen))]
    [InlineData("paused 2027-01-09", nameof(ReviewsPaused))]
    [InlineData("less 2027-01-09 20", nameof(TimeReduced))]
    [InlineData("less 2027-01-09 45 first second", nameof(TimeReduced))]
    [InlineData("started 2027-01-09", nameof(DayStarted))]
    [InlineData("began 2027-01-09 timed /mock/sessions/1", nameof(DayItemStarted))]
    [InlineData("Read 2027-01-09 replication/why", nameof(ActionTaken))]
    [InlineData("Ended 2027-01-09", nameof(ActionTaken))]
    public void A_key_is_written_as_it_was_read(string key, string type)
    {
        var entry = PlanEventFormat.Parse(key)!;

        Assert.Equal((type, new DateOnly(2027, 1, 9)), (entry.GetType().Name, entry.Date));
        Assert.Equal(key, PlanEventFormat.Write(entry));
    }

    [Theory]
    [InlineData("read")]
    [InlineData("topic technique/answer-shape")]
    [InlineData("round 2027-01-09")]
    [InlineData("less 2027-01-09 some")]
    [InlineData("danced 2027-01-09")]
    public void Any_other_key_is_no_event(string key) => Assert.Null(PlanEventFormat.Parse(key));
}
