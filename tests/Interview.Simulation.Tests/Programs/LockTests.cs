using Interview.Simulation.Kernel;
using Interview.Simulation.Programs;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Programs;

/// <summary>Two locks taken in two orders, counted in three ways.</summary>
public sealed class LockTests
{
    [Theory]
    [InlineData("b", "a", Counting.Executions, 4, 2)]
    [InlineData("a", "b", Counting.Executions, 2, 0)]
    [InlineData("b", "a", Counting.Requests, 8, 4)]
    [InlineData("a", "b", Counting.Requests, 6, 0)]
    public void A_different_lock_order_deadlocks(
        string first, string second, Counting counting, int executions, int deadlocks)
    {
        var space = ScheduleSpace.Of(new ProgramSystem(Locks(first, second), counting));

        Assert.Equal((executions, deadlocks), (space.Total, space.Wrong));
        Assert.Equal(deadlocks, space.CountWhere(state => !space.System.AllEnded(state)));
    }

    [Theory]
    [InlineData(Counting.Executions, 4, 2)]
    [InlineData(Counting.Requests, 8, 4)]
    public void The_detector_rolls_one_back_and_all_end(Counting counting, int executions, int aborts)
    {
        var space = ScheduleSpace.Of(new ProgramSystem(Locks("b", "a"), counting, detectsDeadlocks: true));

        Assert.Equal((executions, executions), (space.Total, space.Right));
        Assert.Equal(aborts, space.CountWhere(state => state.Threads[1].Restarts == 1));
        Assert.Equal(0, space.CountWhere(state => state.Threads[0].Restarts > 0));
    }

    /// <summary>E. W. Dijkstra's philosophers; the counts come from an independent enumeration.</summary>
    [Theory]
    [InlineData("ab bc ca", 48, 6)]
    [InlineData("ab bc ac", 30, 0)]
    [InlineData("ab bc cd da", 2_388, 24)]
    [InlineData("ab bc cd ad", 2_400, 0)]
    public void Around_a_table_all_wait_for_their_neighbour_unless_one_takes_the_locks_in_the_common_order(
        string pairs, int executions, int deadlocks)
    {
        var threads = pairs.Split(' ').Select((pair, i) =>
            $"thread {"ABCD"[i]}\nlock {pair[0]}\nlock {pair[1]}\nunlock {pair[0]}; unlock {pair[1]}\n");
        var program = ProgramText.Parse("mutex a\nmutex b\nmutex c\nmutex d\n" + string.Concat(threads));
        var space = Texts.Executions(program);

        Assert.Equal(executions, space.Total);
        Assert.Equal(deadlocks, space.CountWhere(state => !space.System.AllEnded(state)));
    }

    [Fact]
    public void A_request_that_cannot_be_granted_says_for_whom_it_waits()
    {
        var system = new ProgramSystem(Locks("b", "a"), Counting.Executions);
        system.TryApply(system.Initial, new Turn(0), out var one);
        system.TryApply(one, new Turn(1), out var both);
        var disabled = new List<DisabledAction>();
        system.Disabled(both, disabled);

        Assert.True(system.IsLast(both));
        Assert.Equal(["A: lock b waits: A waits for B.", "B: lock a waits: B waits for A."],
            disabled.Select(action => $"{action.Name} waits: {action.Reason}"));
    }

    [Fact]
    public void Without_a_promise_every_thread_has_to_end()
    {
        var program = ProgramText.Parse("""
            mutex a
            mutex b
            thread A
              lock a
              lock b; unlock a; unlock b
            thread B
              lock b
              lock a; unlock a; unlock b
            """);
        var model = new ProgramSystem(program, Counting.Executions).ToModel();

        var found = model.Search("every thread ends", new(), CancellationToken.None);

        var last = model.Replay(found.Choices!.Value).Trace.Events[^1];
        Assert.Equal(TraceEventKind.Violation, last.Kind);
        Assert.Matches(@"\bA\b.*\bB\b", last.Text);
    }

    [Fact]
    public void A_deadlock_of_rows_is_found_like_one_of_mutexes()
    {
        var program = ProgramText.Parse("""
            shared x = 0
            shared y = 0
            counter done
            promise x = 2 and y = 2 and done = 2
            thread A
              begin read-committed; update x = x + 1
              update y = y + 1
              commit; count done
            thread B
              begin read-committed; update y = y + 1
              update x = x + 1
              commit; count done
            """);

        Assert.Equal(2, ScheduleSpace.Of(new ProgramSystem(program, Counting.Executions)).Wrong);
        foreach (var counting in Enum.GetValues<Counting>())
        {
            var space = ScheduleSpace.Of(new ProgramSystem(program, counting, detectsDeadlocks: true));
            Assert.Equal(0, space.Wrong);
        }
    }

    private static ConcurrentProgram Locks(string first, string second) => ProgramText.Parse($"""
        mutex a
        mutex b
        counter done
        promise done = 2
        thread A
          lock a
          lock b
          unlock a; unlock b; count done
        thread B
          lock {first}
          lock {second}
          unlock a; unlock b; count done
        """);
}
