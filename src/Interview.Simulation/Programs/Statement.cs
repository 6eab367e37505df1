using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Programs;

/// <summary>The base type of a thread's statements. It can't be extended outside this library.</summary>
/// <remarks>
/// A statement outside a transaction is committed and visible at once. A statement whose check fails ends the thread:
/// its open transaction is rolled back, its locks are released, and its later steps do nothing.
/// </remarks>
public closed record Statement
{
    /// <summary>Replaces the race widget's description of the result.</summary>
    public string? Label { get; init; }

    /// <summary>Replaces that description when a check fails.</summary>
    public string? FailureLabel { get; init; }

    public bool IsHighlighted { get; init; }

    /// <summary>Its line in a program with SQL or Redis commands, from 1. It's 0 in the short notation.</summary>
    internal int Line { get; init; }

    /// <summary>Whether it was typed as a server takes it. Its client goes on even if it changes nothing.</summary>
    public bool IsCommand { get; init; }

    internal bool SetsRowCount { get; init; }

    /// <summary>For a query whose rows are only counted, the most that it returns. Otherwise null.</summary>
    internal int? RowLimit { get; init; }

    /// <summary>The variable whose row the statement locks, if it names one.</summary>
    internal string? LockedVariable => this switch
    {
        LockingRead read => read.Variable,
        Write write => write.Variable,
        Update update => update.Variable,
        CompareAndSet swap => swap.Variable,
        Insert insert => insert.Marker,
        _ => null,
    };

    /// <summary>The local that the statement sets, if any.</summary>
    internal string? Target => this switch
    {
        Read read => read.Local,
        LockingRead read => read.Local,
        SumRows sum => sum.Local,
        Compute compute => compute.Local,
        GetKey get => get.Local,
        IncrementKey increment => increment.Local,
        _ => null,
    };
}

/// <summary><c>read x -> v</c>: copies a variable into a local; never waits.</summary>
/// <param name="Variable">The shared variable.</param>
/// <param name="Local">The local of this thread.</param>
public sealed record Read(string Variable, string Local) : Statement;

/// <summary><c>read x -> v for update</c>: reads the newest value and keeps the row locked until the commit.</summary>
/// <param name="Variable">The shared variable.</param>
/// <param name="Local">The local of this thread.</param>
public sealed record LockingRead(string Variable, string Local) : Statement;

/// <summary><c>write x = v + 1</c>: stores a value computed from locals, whatever the variable holds now.</summary>
/// <param name="Variable">The shared variable.</param>
/// <param name="Value">The new value, which can refer only to locals.</param>
public sealed record Write(string Variable, Expression Value) : Statement;

/// <summary>
/// <c>update x = x - 1 when x >= 1</c>: reads, checks and stores in one atomic statement. Where the condition is false
/// no row is changed and the thread ends.
/// </summary>
/// <param name="Variable">The shared variable.</param>
/// <param name="Value">The new value, which can refer to locals and the variable itself.</param>
/// <param name="When">An optional guard, which can refer to the same names.</param>
public sealed record Update(string Variable, Expression Value, Condition? When) : Statement
{
    /// <summary>The other columns of the row that it sets, as in <c>update body = 'new', version = 8</c>.</summary>
    internal Sequence<Write> OtherColumns { get; init; }

    /// <summary>Whether the thread goes on if the condition is false.</summary>
    public bool Continues { get; init; }
}

/// <summary>
/// <c>compare-and-set x from v to v + 1 or retry</c>: stores a value if the variable still holds what a local holds.
/// </summary>
/// <param name="Variable">The shared variable.</param>
/// <param name="Expected">The local that holds the value read before.</param>
/// <param name="Value">The new value, which can refer only to locals.</param>
/// <param name="OnLoss">The action to take when a compare-and-set fails.</param>
public sealed record CompareAndSet(string Variable, string Expected, Expression Value, Loss OnLoss) : Statement
{
    /// <summary>How often the thread retries before it stops, or null for no limit.</summary>
    internal int? MaxRetries { get; init; }

    /// <summary>Whether a retry sends the same statement again, without reading first.</summary>
    public bool Resends { get; init; }

    internal Condition Guard => new(new Named(Variable), Comparison.Equal, new Named(Expected));
}

/// <summary><c>compute w = v + 1</c>: sets a local from locals.</summary>
/// <param name="Local">The local.</param>
/// <param name="Value">The new value, which can refer only to locals.</param>
public sealed record Compute(string Local, Expression Value) : Statement;

/// <summary><c>require v >= 1</c>: ends the thread if the condition is false.</summary>
/// <param name="Condition">The condition, which can refer only to locals.</param>
public sealed record Require(Condition Condition) : Statement;

/// <summary><c>lock m</c>: acquires a mutex, waiting in FIFO order if it is held.</summary>
/// <param name="Mutex">The mutex.</param>
public sealed record Acquire(string Mutex) : Statement;

/// <summary><c>unlock m</c>: releases a mutex.</summary>
/// <param name="Mutex">The mutex.</param>
public sealed record Release(string Mutex) : Statement;

/// <summary><c>begin snapshot</c>: begins a transaction; its level says when it takes a snapshot.</summary>
/// <param name="Level">The isolation level.</param>
public sealed record Begin(IsolationLevel Level) : Statement;

/// <summary><c>commit</c>: makes the writes of the transaction visible and releases its rows.</summary>
public sealed record Commit : Statement;

/// <summary>
/// <c>count acknowledged</c>: increments a counter, which represents an irreversible side effect such as a reply or a
/// sent message.
/// </summary>
/// <param name="Counter">The counter.</param>
public sealed record Count(string Counter) : Statement
{
    public long Amount { get; init; } = 1;
}

/// <summary>
/// <c>count emails once</c>: increments a counter to at most 1, modeling a receiver that ignores duplicates.
/// </summary>
/// <param name="Counter">The counter.</param>
public sealed record CountOnce(string Counter) : Statement;

/// <summary><c>crash</c>: the thread ends here, with its transaction rolled back and its locks released.</summary>
public sealed record Crash : Statement;

/// <summary><c>skip</c>: does nothing.</summary>
public sealed record Skip : Statement;

/// <summary><c>sum doctors -> n</c>: reads or locks every row of a table, and adds up the values.</summary>
public sealed record SumRows(string Table, string Local, bool Locks) : Statement
{
    /// <summary>The rows and the result of a typed query, or null for the values of all rows.</summary>
    public RowQuery? Query { get; init; }
}

/// <summary><c>rollback</c>: discards the writes of the transaction and releases its rows.</summary>
public sealed record Rollback : Statement;

/// <summary><c>insert processed</c>: ends the thread if the marker exists, unless <c>or continue</c> follows.</summary>
public sealed record Insert(string Marker, bool Continues) : Statement
{
    /// <summary>Whether a duplicate is an error, as it is without <c>ON CONFLICT DO NOTHING</c>.</summary>
    public bool FailsOnDuplicate { get; init; }
}

/// <summary><c>after A</c>: the step can't start until an earlier thread has ended.</summary>
public sealed record After(string Thread) : Statement;

/// <summary><c>let replica = v</c>: sets a counter or other state outside the database.</summary>
public sealed record Assign(string Name, Expression Value) : Statement;

/// <summary><c>if v > 0</c>: skips the rest of the step unless the condition is true.</summary>
public sealed record Branch(Condition Condition) : Statement
{
    /// <summary>Its number among the thread's conditions, from 0.</summary>
    public int Id { get; init; }

    /// <summary>Whether later steps follow its decision.</summary>
    public bool IsRemembered { get; init; }

    /// <summary>In a later step, the decision that it needs: false below <c>else</c>. Null if it decides.</summary>
    public bool? Expected { get; init; }

    /// <summary>The decision under which the statements after it run.</summary>
    public (int Id, bool IsTrue) Decision => (Id, Expected ?? true);
}

/// <summary><c>restart</c>: like a crash, but the thread continues with its next statement.</summary>
public sealed record Restart : Statement;

/// <summary><c>sleep 15</c>: seconds pass, and Redis keys may expire. No other statement takes time.</summary>
public sealed record Sleep(long Seconds) : Statement;

/// <summary>The action to take when a compare-and-set fails.</summary>
public enum Loss
{
    /// <summary>The thread ends.</summary>
    Stop,

    /// <summary>
    /// Retries from the read of the expected value: within the same step when counting schedules, or as separate steps
    /// when counting executions.
    /// </summary>
    Retry,
}
