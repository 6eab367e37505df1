using System.Runtime.InteropServices;

namespace Interview.Simulation.Programs;

/// <summary>The result of executing one statement.</summary>
/// <param name="State">The state after it.</param>
/// <param name="Text">What happened, as the rest of a sentence: "reads x = 0".</param>
/// <param name="Holder">The thread that blocks the statement, or null.</param>
/// <param name="HasJumped">Whether the thread is already at its next statement, after a retry or an <c>if</c>.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct StatementResult(
    ProgramState State, string Text, int? Holder = null, bool HasJumped = false)
{
    /// <summary>The values that a query or a Redis command returned, or the value that a write stored.</summary>
    public Sequence<long> Values { get; init; }

    public SqlError? Error { get; init; }

    /// <summary>Whether a real server may differ from here on, such as when two clients wake up for one row.</summary>
    public bool IsUncertain { get; init; }
}

/// <summary>One attempt to run a statement. A statement that waits has another attempt when it resumes.</summary>
public sealed record ExecutedStatement(int Thread, Statement Statement, ProgramState Before, StatementResult Result)
{
    /// <summary>The number of attempts, by any thread, that come before it in a race's turn.</summary>
    public int Position { get; init; }
}

/// <summary>Why the database aborted a transaction.</summary>
public enum SqlError
{
    ConcurrentUpdate,
    ReadWriteDependencies,
    Deadlock,
    DuplicateKey,
}
