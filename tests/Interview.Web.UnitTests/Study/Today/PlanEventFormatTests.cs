using Interview.Web.Study.Today;

namespace Interview.Web.UnitTests.Study.Today;

/// <summary>The keys are stored, so their format never changes.</summary>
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
    [InlineData("visit 2027-01-09 0 a/b Missed Shaky 1 0 False Explain a/b#first", nameof(TopicVisited))]
    [InlineData("visit 2027-01-09 3 a/b New New 2 1.5 False Read", nameof(TopicVisited))]
    [InlineData("visit 2027-01-09 12 a/b Due Solid 4 5.5 True", nameof(TopicVisited))]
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
    [InlineData("less 2027-01-09 45 first second")]
    [InlineData("Recalled 2027-01-09 a/b")]
    [InlineData("visit 2027-01-09 0 a/b")]
    [InlineData("danced 2027-01-09")]
    public void Any_other_key_is_no_event(string key) => Assert.Null(PlanEventFormat.Parse(key));
}
