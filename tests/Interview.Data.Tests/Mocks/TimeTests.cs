using Interview.Mocks.Sessions;

namespace Interview.Data.Tests.Mocks;

/// <summary>How long stages took. All times are minutes after the start.</summary>
public sealed class TimeTests
{
    private static readonly DateTimeOffset Start = new(2026, 3, 1, 9, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Pauses_do_not_count_and_a_stage_that_is_entered_twice_adds_up()
    {
        var times = At(
            60,
            (0, MockEventKind.Started, ""),
            (0, MockEventKind.Stage, "0"), // until 5
            (5, MockEventKind.Stage, "1"), // until 8, and from 18 until 20
            (8, MockEventKind.Paused, ""),
            (18, MockEventKind.Resumed, ""),
            (20, MockEventKind.Stage, "0"), // until 23
            (23, MockEventKind.Paused, ""),
            (24, MockEventKind.Stage, "2"), // from 30 until 36
            (30, MockEventKind.Resumed, ""),
            (36, MockEventKind.Ended, ""));

        Assert.Equal(
            [(0, 8), (1, 5), (2, 6)], times.Stages.Select(stage => (stage.Key, (int)stage.Value.TotalMinutes)));
        Assert.Equal(19, times.Total.TotalMinutes);
        Assert.False(times.IsRunning);
    }

    [Fact]
    public void A_running_clock_counts_until_now()
    {
        var times = At(10, (0, MockEventKind.Started, ""), (4, MockEventKind.Stage, "1"));

        Assert.Equal([(0, 4), (1, 6)], times.Stages.Select(stage => (stage.Key, (int)stage.Value.TotalMinutes)));
        Assert.True(times.IsRunning);
    }

    [Fact]
    public void Before_the_start_and_in_a_pause_the_clock_stands()
    {
        Assert.Equal(TimeSpan.Zero, At(10).Total);
        Assert.False(At(10).IsRunning);

        var paused = At(10, (0, MockEventKind.Started, ""), (3, MockEventKind.Paused, ""));
        Assert.Equal(3, paused.Total.TotalMinutes);
        Assert.False(paused.IsRunning);
    }

    [Fact]
    public void What_is_said_and_asked_takes_no_time_from_its_stage()
    {
        var times = At(
            10,
            (0, MockEventKind.Started, ""),
            (2, MockEventKind.Said, "Is it global?"),
            (3, MockEventKind.Answered, "0.2"));

        Assert.Equal(10, Assert.Single(times.Stages).Value.TotalMinutes);
    }

    private static MockTimes At(int now, params (int At, MockEventKind Kind, string Text)[] past)
    {
        var events = past.Select((one, index) => new StoredMockEvent(
            index + 1, Start.AddMinutes(one.At), MockRole.Interviewer, one.Kind, one.Text));
        var session = new MockSession(
            Guid.Empty,
            "chat",
            InterviewLevel.Senior,
            Minutes: 45,
            MockRole.Candidate,
            InviteKey: null,
            HasPartner: false,
            ScheduledFor: null,
            CreatedAt: Start,
            ShareKey: null,
            Events: [.. events.Select(MockEventFormat.Parse)]);
        return MockTimes.Compute(session, Start.AddMinutes(now));
    }
}
