using System.Numerics;
using Interview.Simulation.Programs;
using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Programs;

/// <summary>Tests each way for threads to increment a shared counter.</summary>
public sealed class CounterTests
{
    private const string Counter = "shared x = 0\ncounter acknowledged\npromise x = acknowledged";
    private const string ReadX = "read x -> v";
    private const string WriteX = "write x = v + 1; count acknowledged";

    [Theory]
    [InlineData(2, 6, 2, "1:4 2:2")]
    [InlineData(3, 90, 6, "1:48 2:36 3:6")]
    [InlineData(4, 2520, 24, "1:1152 2:1056 3:288 4:24")]
    public void Reading_and_writing_loses_updates_in_all_but_the_serial_orders(
        int threads, int schedules, int right, string finals)
    {
        var space = Texts.Schedules(Texts.Same(threads, Counter, ReadX, WriteX));

        Assert.Equal(schedules, space.Total);
        Assert.Equal(right, space.Right);
        Assert.Equal(schedules - right, space.Wrong);
        Assert.Equal(finals, Texts.Of(space, "x"));
    }

    [Theory]
    [InlineData(2, 1)]
    [InlineData(2, 2)]
    [InlineData(2, 8)]
    [InlineData(3, 3)]
    [InlineData(4, 3)]
    [InlineData(4, 4)]
    public void The_number_of_schedules_is_a_multinomial_and_n_factorial_are_serial(int threads, int steps)
    {
        string[] between = [.. Enumerable.Repeat("compute w = v", Math.Max(0, steps - 2))];
        string[] body = steps == 1 ? [$"{ReadX}; {WriteX}"] : [ReadX, .. between, WriteX];
        var space = Texts.Schedules(Texts.Same(threads, Counter, body));
        var all = Factorial(threads * steps) / BigInteger.Pow(Factorial(steps), threads);

        Assert.Equal(all, space.Total);
        Assert.Equal(steps == 1 ? all : Factorial(threads), space.Right);
    }

    [Theory]
    [InlineData("skip", "update x = x + 1; count acknowledged")]
    [InlineData(ReadX, "compare-and-set x from v to v + 1 or retry; count acknowledged")]
    [InlineData("begin read-committed; read x -> v for update", "write x = v + 1; commit; count acknowledged")]
    [InlineData("lock m; read x -> v", "write x = v + 1; unlock m; count acknowledged")]
    public void A_fix_makes_every_schedule_right_and_keeps_their_number(string first, string second)
    {
        foreach (var (threads, all) in (IEnumerable<(int, int)>)[(2, 6), (3, 90), (4, 2520)])
        {
            var space = Texts.Schedules(Texts.Same(threads, $"shared x = 0\nmutex m\n{Counter[13..]}", first, second));

            Assert.Equal((all, all), (space.Total, space.Right));
            Assert.Equal($"{threads}:{all}", Texts.Of(space, "x"));
        }
    }

    [Theory]
    [InlineData(2, "1:4 2:2")]
    [InlineData(3, "1:36 2:48 3:6")]
    [InlineData(4, "1:576 2:1488 3:432 4:24")]
    public void PostgreSQL_repeatable_read_refuses_the_loser_so_that_the_value_is_what_was_acknowledged(
        int threads, string finals)
    {
        var space = Texts.Schedules(Transactions(threads, "snapshot"));

        Assert.Equal(space.Total, space.Right);
        Assert.Equal(finals, Texts.Of(space, "x"));
        Assert.Equal(finals, Texts.Of(space, "acknowledged"));
    }

    [Theory]
    [InlineData(2, "mysql-repeatable-read", "1:4 2:2")]
    [InlineData(3, "mysql-repeatable-read", "1:48 2:36 3:6")]
    [InlineData(4, "mysql-repeatable-read", "1:1152 2:1056 3:288 4:24")]
    [InlineData(2, "read-committed", "1:4 2:2")]
    [InlineData(3, "read-committed", "1:48 2:36 3:6")]
    public void Neither_read_committed_nor_MySQL_repeatable_read_protects_a_write_computed_from_a_plain_read(
        int threads, string level, string finals)
    {
        var space = Texts.Schedules(Transactions(threads, level));

        Assert.Equal(finals, Texts.Of(space, "x"));
        Assert.Equal($"{threads}:{space.Total}", Texts.Of(space, "acknowledged"));
    }

    [Theory]
    [InlineData(2, "lock m; read x -> v", "write x = v + 1; unlock m; count acknowledged", 2)]
    [InlineData(2, "begin read-committed; read x -> v for update", "write x = v + 1; commit; count acknowledged", 2)]
    [InlineData(2, "update x = x + 1; count acknowledged", null, 2)]
    [InlineData(2, ReadX, "compare-and-set x from v to v + 1 or retry; count acknowledged", 6)]
    [InlineData(3, ReadX, "compare-and-set x from v to v + 1 or retry; count acknowledged", 498)]
    [InlineData(4, ReadX, "compare-and-set x from v to v + 1 or retry; count acknowledged", 1_033_272)]
    public void Counted_as_executions_a_fix_has_another_denominator(
        int threads, string first, string? second, int executions)
    {
        string[] steps = second is null ? [first] : [first, second];
        var space = Texts.Executions(Texts.Same(threads, $"shared x = 0\nmutex m\n{Counter[13..]}", steps));

        Assert.Equal((executions, executions), (space.Total, space.Right));
    }

    [Fact]
    public void A_schedule_given_by_a_learner_is_judged_turn_by_turn()
    {
        var program = Texts.Same(2, Counter, ReadX, WriteX);
        var judged = Texts.Schedules(program).Judge(ScheduleParser.Parse(program, "ABBA"));

        Assert.Equal(
            [
                "A reads x = 0. 1 right, 2 wrong",
                "B reads x = 0. 0 right, 2 wrong",
                "B sets x = 1 and counts acknowledged. 0 right, 1 wrong",
                "A sets x = 1 and counts acknowledged. 0 right, 1 wrong",
            ],
            judged.Select(turn =>
                $"{Assert.Single(turn.Happenings).Text} {turn.StillRight} right, {turn.StillWrong} wrong"));
    }

    private static ConcurrentProgram Transactions(int threads, string level) => Texts.Same(
        threads, Counter, $"begin {level}; read x -> v", "write x = v + 1; commit; count acknowledged");

    private static BigInteger Factorial(int n) =>
        Enumerable.Range(1, n).Aggregate(BigInteger.One, (product, i) => product * i);
}
