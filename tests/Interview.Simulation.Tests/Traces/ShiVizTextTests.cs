using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Traces;

public sealed class ShiVizTextTests
{
    [Fact]
    public void An_event_is_a_line_with_its_clock_and_a_line_with_its_text() => Assert.Equal(
        """
        S1 {"S1":1}
        S1 starts.
        S1 {"S1":2}
        S1 asks S2 for its vote.
        S2 {"S1":2, "S2":1}
        S2 votes for S1.
        S1 {"S1":3}
        S1 starts again.
        S1 {"S1":4}
        Two leaders.

        """,
        ShiVizText.Of(SmallTraces.TwoTerms()));

    [Fact]
    public void A_pasted_log_gets_its_causes_from_its_clocks_in_whatever_order_it_stands()
    {
        var trace = Read("""
            B {"B":1, "A":2}
            B answers

            A {"A":1}
            A thinks
            A { "A" : 2 }
            A asks
            C {"C":1}
            C sleeps
            A {"A":3, "B":1}
            A is content
            """);

        Assert.Equal(["B", "A", "C"], trace.Lanes.Select(lane => lane.Id));
        Assert.Equal(
            """
            1  A  local      A thinks
            2  A  send       A asks
            3  B  receive 2  B answers
            4  C  local      C sleeps
            5  A  receive 3  A is content

            """,
            TraceText.Of(trace));
    }

    // As in the examples that come with ShiViz.
    [Fact]
    public void The_text_may_stand_above_the_process_and_its_clock()
    {
        var trace = Read("""
            Initialization complete
            front-end {"front-end":1}
            asks for a page
            front-end {"front-end":2}

            answers {with a page}
            app-server {"app-server":1, "front-end":2}
            """);

        Assert.Equal(
            """
            1  front-end   local      Initialization complete
            2  front-end   send       asks for a page
            3  app-server  receive 2  answers {with a page}

            """,
            TraceText.Of(trace));
    }

    [Theory]
    [InlineData("A {\"A\":1, \"B\":0, \"C\":0}\nasks\nB {\"A\":1, \"B\":1}\nhears")]
    [InlineData("(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\nA {\"A\":1}\nasks\nB {\"A\":1, \"B\":1}\nhears")]
    [InlineData("1700 A {\"A\":1}\nasks\n1800 B {\"A\":1, \"B\":1}\nhears")]
    [InlineData(" \n=== Run 1 ===\nA {\"A\":1}\nasks\nB {\"A\":1, \"B\":1}\nhears")]
    [InlineData("^=== (?<trace>.*) ===$\n=== Run 1 ===\nasks\nA {\"A\":1}\nhears\nB {\"A\":1, \"B\":1}")]
    public void What_programs_add_to_a_log_changes_nothing(string log) =>
        Assert.Equal("A {\"A\":1}\nasks\nB {\"A\":1, \"B\":1}\nhears\n", ShiVizText.Of(Read(log)));

    [Fact]
    public void What_was_written_reads_back()
    {
        var steps = Gen.Zip(Gen.Choose(0, 2), Gen.Choose(0, 5)).ArrayOf(15);
        Prop.ForAll(steps.ToArbitrary(), script =>
        {
            var trace = Played(script);
            var read = Read(ShiVizText.Of(trace));
            return ShiVizText.Of(read) == ShiVizText.Of(trace)
                && read.Events.Select(happened => happened.Cause)
                    .SequenceEqual(trace.Events.Select(other => other.Cause));
        }).Check(Config.QuickThrowOnFailure.WithMaxTest(300).WithReplay(3, 1));
    }

    [Theory]
    [InlineData("A {\"A\" 1}\nx", "Line 1, column 8: expected a colon, found \"1\".")]
    [InlineData("A {\"A\":2}\nx", "Line 1: the clock of A should be 1 here, not 2.")]
    [InlineData("A {\"A\":1, \"B\":1}\nx", "Line 1: the clock refers to event 1 of B, which is not in the log.")]
    [InlineData("A {\"A\":1, \"B\":1}\nx\nB {\"A\":1, \"B\":1}\nx",
        "Line 1: the clocks say that this event comes before itself.")]
    public void A_fault_says_in_which_line_and_at_which_character(string log, string message) =>
        Assert.Equal(message, Assert.Throws<FormatException>(() => Read(log)).Message);

    /// <summary>
    /// Builds a trace in which each step receives a process's oldest message, sends one, or is a local event.
    /// </summary>
    private static Trace Played((int Lane, int Choice)[] script)
    {
        var trace = new TraceBuilder([new Lane("A", "process"), new Lane("B", "process"), new Lane("C", "process")]);
        for (var lane = 0; lane < 3; lane++)
        {
            trace.Add(lane, TraceEventKind.Local, "starts");
        }

        var underWay = new List<(int To, int Sending)>();
        foreach (var (lane, choice) in script)
        {
            var arriving = underWay.FindIndex(message => message.To == lane);
            if (choice < 3 && arriving >= 0)
            {
                trace.Receive(lane, underWay[arriving].Sending, "hears");
                underWay.Clear();
            }
            else if (choice < 5)
            {
                underWay.Add(((lane + 1 + (choice % 2)) % 3, trace.Add(lane, TraceEventKind.Send, "sends")));
            }
            else
            {
                trace.Add(lane, TraceEventKind.Local, "thinks");
            }
        }

        return trace.Build();
    }

    private static Trace Read(string log) => Assert.Single(ShiVizLog.Read(log)).ToTrace();
}
