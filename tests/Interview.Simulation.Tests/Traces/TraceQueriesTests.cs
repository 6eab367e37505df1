using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Traces;

public sealed class TraceQueriesTests
{
    [Fact]
    public void The_state_after_an_event_is_what_changed_up_to_it()
    {
        var trace = SmallTraces.TwoTerms();

        Assert.Equal(["", ""], States(-1));
        Assert.Equal(["term = 1", ""], States(0));
        Assert.Equal(["term = 1", "term = 1, vote = S1"], States(2));
        Assert.Equal(["term = 2", "term = 1, vote = S1"], States(3));
        Assert.Throws<ArgumentOutOfRangeException>(() => trace.StateAfter(5));

        IEnumerable<string> States(int last) => trace.StateAfter(last)
            .Select(lane => string.Join(", ", lane.Select(change => $"{change.Variable} = {change.Value}")));
    }

    [Fact]
    public void The_first_violation_is_found()
    {
        Assert.Equal(4, SmallTraces.TwoTerms().FirstViolation());
        Assert.Null(SmallTraces.Lost().FirstViolation());
    }

    [Fact]
    public void The_plain_text_has_a_line_for_each_event() => Assert.Equal(
        """
        1  S1  local      S1 starts.  {term = 1}
        2  S1  send       S1 asks S2 for its vote.
        3  S2  receive 2  S2 votes for S1.  {term = 1, vote = S1}
        4  S1  local      S1 starts again.  {term = 2}
        5  S1  violation  Two leaders.

        """,
        TraceText.Of(SmallTraces.TwoTerms()));

    [Fact]
    public void The_plain_text_shows_times() => Assert.Equal(
        """
        1    0 s  A  send       A sends; twice.
        2    0 s  A  send       A sends again.
        3  1.5 s  B  drop 1     The message is lost: 100%.
        4    9 s  A  partition  A is cut off.

        """,
        TraceText.Of(SmallTraces.Lost()));
}
