namespace Interview.Simulation.Programs;

/// <summary>Reads one statement.</summary>
internal static class StatementParser
{
    private const string Variable = "the name of a shared variable";
    private const string Local = "the name of a local variable";

    public static Statement Parse(LineReader line) => true switch
    {
        _ when line.TryTake("read") => Read(line),
        _ when line.TryTake("write") => Write(line),
        _ when line.TryTake("update") => Update(line),
        _ when line.TryTake("compare-and-set") => ParseSwap(line),
        _ when line.TryTake("compute") => ParseCompute(line),
        _ when line.TryTake("require") => new Require(line.ReadCondition()),
        _ when line.TryTake("lock") => new Acquire(line.ReadName("the name of a mutex")),
        _ when line.TryTake("unlock") => new Release(line.ReadName("the name of a mutex")),
        _ when line.TryTake("begin") => new Begin(ParseLevel(line)),
        _ when line.TryTake("commit") => new Commit(),
        _ when line.TryTake("count") => ParseCount(line),
        _ when line.TryTake("crash") => new Crash(),
        _ when line.TryTake("skip") => new Skip(),
        _ => throw line.Expected(
            "a statement (read, write, update, compare-and-set, compute, require, lock, unlock, begin, commit, count, "
            + "crash or skip)"),
    };

    private static Statement Read(LineReader line)
    {
        var variable = line.ReadName(Variable);
        line.Expect("->", "and a local variable");
        var local = line.ReadName(Local);
        if (!line.TryTake("for"))
        {
            return new Read(variable, local);
        }

        line.Expect("update", "after \"for\"");
        return new LockingRead(variable, local);
    }

    private static Write Write(LineReader line)
    {
        var variable = line.ReadName(Variable);
        line.Expect("=", "and the new value");
        return new Write(variable, line.ReadExpression());
    }

    private static Update Update(LineReader line)
    {
        var variable = line.ReadName(Variable);
        line.Expect("=", "and the new value");
        var value = line.ReadExpression();
        return new Update(variable, value, line.TryTake("when") ? line.ReadCondition() : null);
    }

    private static CompareAndSet ParseSwap(LineReader line)
    {
        var variable = line.ReadName(Variable);
        line.Expect("from", "and the local variable with the expected value");
        var expected = line.ReadName(Local);
        line.Expect("to", "and the new value");
        var value = line.ReadExpression();
        line.Expect("or", "and \"stop\" or \"retry\"");
        if (line.TryTake("retry"))
        {
            return new CompareAndSet(variable, expected, value, Loss.Retry);
        }

        line.Expect("stop", "or \"retry\"");
        return new CompareAndSet(variable, expected, value, Loss.Stop);
    }

    private static Compute ParseCompute(LineReader line)
    {
        var local = line.ReadName(Local);
        line.Expect("=", "and its value");
        return new Compute(local, line.ReadExpression());
    }

    private static IsolationLevel ParseLevel(LineReader line) => true switch
    {
        _ when line.TryTake("read-committed") => IsolationLevel.ReadCommitted,
        _ when line.TryTake("snapshot") => IsolationLevel.Snapshot,
        _ when line.TryTake("mysql-repeatable-read") => IsolationLevel.MySqlRepeatableRead,
        _ when line.TryTake("serializable") => IsolationLevel.Serializable,
        _ => throw line.Expected("read-committed, snapshot, mysql-repeatable-read or serializable"),
    };

    private static Statement ParseCount(LineReader line)
    {
        var counter = line.ReadName("the name of a counter");
        return line.TryTake("once") ? new CountOnce(counter) : new Count(counter);
    }
}
