using Interview.Simulation.Programs;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Programs;

/// <summary>Tests which interleavings each isolation level allows.</summary>
public sealed class IsolationTests
{
    private const string Doctors = "shared a = 1\nshared b = 1\npromise a + b >= 1\n";

    [Theory]
    [InlineData("read-committed", 4)]
    [InlineData("snapshot", 4)]
    [InlineData("mysql-repeatable-read", 4)]
    [InlineData("serializable", 0)]
    public void Write_skew_passes_every_level_but_serializable(string level, int wrong)
    {
        var space = Texts.Schedules(OnCall(level, "write {0} = 0; commit"));

        Assert.Equal((6, wrong), (space.Total, space.Wrong));
        Assert.Equal(level == "serializable" ? 4 : 0, space.CountWhere(state =>
            state.Threads.Any(thread => thread.End == ThreadEnd.Refused)));
    }

    [Fact]
    public void With_a_commit_of_its_own_write_skew_takes_18_of_20_schedules()
    {
        var space = Texts.Schedules(OnCall("snapshot", "write {0} = 0", "commit"));

        Assert.Equal((20, 18), (space.Total, space.Wrong));
        Assert.Equal(0, Texts.Schedules(OnCall("serializable", "write {0} = 0", "commit")).Wrong);
    }

    [Theory]
    [InlineData("read-committed", 3, ThreadEnd.None)]
    [InlineData("mysql-repeatable-read", 3, ThreadEnd.None)]
    [InlineData("snapshot", 2, ThreadEnd.Refused)]
    [InlineData("serializable", 2, ThreadEnd.Refused)]
    public void An_update_that_waited_applies_to_the_new_row_or_is_refused(string level, int x, ThreadEnd end)
    {
        var program = ProgramText.Parse($"""
            shared x = 1
            thread A
              begin read-committed; update x = x + 1
              commit
            thread B
              begin {level}; update x = x + 1; commit
            """);
        var last = Run(program, "ABA");

        Assert.Equal(x, last.Values[0]);
        Assert.Equal(end, last.Threads[1].End);
    }

    [Fact]
    public void A_guard_is_asked_again_of_the_row_that_was_waited_for()
    {
        var program = ProgramText.Parse("""
            shared qty = 1
            thread A
              begin read-committed; update qty = qty - 1 when qty >= 1
              commit
            thread B
              update qty = qty - 1 when qty >= 1
            """);
        var last = Run(program, "ABA");

        Assert.Equal(0, last.Values[0]);
        Assert.Equal(ThreadEnd.NoRow, last.Threads[1].End);
    }

    [Theory]
    [InlineData("read-committed", 0, 5)]
    [InlineData("snapshot", 0, 0)]
    [InlineData("mysql-repeatable-read", 0, 0)]
    [InlineData("serializable", 0, 0)]
    public void A_plain_read_never_waits_and_repeats_itself_only_on_a_snapshot(string level, int first, int second)
    {
        var program = ProgramText.Parse($"""
            shared x = 0
            thread A
              begin read-committed; write x = 5
              commit
            thread B
              begin {level}; read x -> early
              read x -> late; commit
            """);
        var last = Run(program, "ABAB");

        Assert.Equal([first, second], last.Threads[1].Locals);
    }

    [Fact]
    public void A_serializable_reader_of_old_values_is_refused_only_if_it_closes_a_circle()
    {
        // A reads x before B writes it: A goes before B, and both may commit.
        var program = ProgramText.Parse("""
            shared x = 0
            shared y = 0
            thread A
              begin serializable; read x -> v
              write y = v + 1; commit
            thread B
              begin serializable; write x = 1; commit
            """);
        var last = Run(program, "ABA");

        Assert.Equal([1, 1], last.Values);
        Assert.All(last.Threads, thread => Assert.Equal(ThreadEnd.None, thread.End));
    }

    [Fact]
    public void A_thread_that_crashes_leaves_neither_writes_nor_locks()
    {
        var program = ProgramText.Parse("""
            shared x = 0
            mutex m
            counter sent
            thread A
              lock m; begin read-committed; write x = 1; count sent
              crash
            thread B
              lock m; update x = x + 10; unlock m
            """);
        var last = Run(program, "ABA");

        Assert.Equal([10], last.Values);
        Assert.Equal([1], last.Counters);
    }

    private static ConcurrentProgram OnCall(string level, params string[] steps) => ProgramText.Parse(
        Doctors + string.Concat("ab".Select(doctor => $"""
            thread {char.ToUpperInvariant(doctor)}
            begin {level}; read a -> m; read b -> n
            require m + n >= 2; {string.Join('\n', steps).Replace("{0}", doctor.ToString(), StringComparison.Ordinal)}

            """)));

    private static ProgramState Run(ConcurrentProgram program, string schedule) =>
        Texts.Schedules(program).Judge(ScheduleParser.Parse(program, schedule))[^1].State;
}
