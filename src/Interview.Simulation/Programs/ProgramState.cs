using Interview.Simulation.Kernel;

namespace Interview.Simulation.Programs;

/// <summary>The complete state of a program between steps.</summary>
/// <param name="Values">The committed value of each shared variable.</param>
/// <param name="Counters">The value of each counter.</param>
/// <param name="Threads">The state of each thread.</param>
/// <param name="Queue">The blocked threads, in the order that they started waiting.</param>
public sealed record ProgramState(
    Sequence<long> Values, Sequence<long> Counters, Sequence<ThreadState> Threads, Sequence<int> Queue)
{
    /// <summary>The remaining seconds of each variable that's a Redis key. Empty if there are no keys.</summary>
    public Sequence<long> Ttls { get; init; }

    public BrokerState? Events { get; init; }

    internal ProgramState With(int thread, ThreadState state) => this with { Threads = Threads.With(thread, state) };

    internal void AddTo(Fingerprint digest)
    {
        digest.Add(Values).Add(Counters);
        foreach (var thread in Threads)
        {
            thread.AddTo(digest);
        }

        foreach (var waiting in Queue)
        {
            digest.Add(waiting);
        }

        foreach (var ttl in Ttls)
        {
            digest.Add(ttl);
        }

        Events?.AddTo(digest);
    }
}

/// <summary>A thread's position in its program and its local variables.</summary>
/// <param name="Given">The number of turns scheduled so far, or 0 when counting executions.</param>
/// <param name="Next">The index of the next step, or the step count if the thread has finished.</param>
/// <param name="Statement">The index of the next statement within that step; not 0 only while it waits.</param>
/// <param name="Locals">The values of its locals; 0 where none was set.</param>
public sealed record ThreadState(int Given, int Next, int Statement, Sequence<long> Locals)
{
    /// <summary>The reason that the thread ended early, if it did.</summary>
    public ThreadEnd End { get; init; }

    /// <summary>The number of times that the deadlock detector restarted the thread.</summary>
    public int Restarts { get; init; }

    /// <summary>How often it has retried a compare-and-set that limits its retries.</summary>
    internal int Retries { get; init; }

    /// <summary>Whether it ended because a compare-and-set lost.</summary>
    internal bool HasConflict { get; init; }

    /// <summary>The mutexes that it holds, as bits.</summary>
    public int Held { get; init; }

    /// <summary>The threads that must end before it may start again, as bits.</summary>
    internal int After { get; init; }

    /// <summary>The conditions that were true, and that later steps depend on, as bits.</summary>
    internal long Decisions { get; init; }

    /// <summary>The rows that its waiting query found when it started, as bits.</summary>
    internal int FoundRows { get; init; }

    internal TransactionState? Transaction { get; init; }

    public TransactionState? Open => Transaction is { IsOpen: true } open ? open : null;

    internal void AddTo(Fingerprint digest)
    {
        digest.Add(Given).Add(Next).Add(Statement).Add(Locals).Add((int)End).Add(Restarts).Add(Held).Add(After);
        if (Retries > 0)
        {
            digest.Add(Retries);
        }

        if (Decisions != 0 || FoundRows != 0)
        {
            digest.Add(Decisions).Add(FoundRows);
        }

        if (Transaction is { } transaction)
        {
            transaction.AddTo(digest);
        }
        else
        {
            digest.Add(-1);
        }
    }
}

/// <summary>Why a thread ended before its last step.</summary>
public enum ThreadEnd
{
    /// <summary>The thread hasn't ended early.</summary>
    None,

    /// <summary>A required condition was false.</summary>
    CheckFailed,

    /// <summary>A guarded update changed no row, or a compare-and-set lost.</summary>
    NoRow,

    /// <summary>The thread's transaction failed with a serialization error (SQLSTATE 40001).</summary>
    Refused,

    /// <summary>The thread crashed.</summary>
    Crashed,
}

/// <summary>A transaction's state, retained after a serializable commit for conflict detection.</summary>
/// <param name="Level">Its isolation level.</param>
public sealed record TransactionState(IsolationLevel Level)
{
    public bool IsOpen { get; init; } = true;

    /// <summary>Whether the first read or write has taken the snapshot.</summary>
    public bool HasSnapshot { get; init; }

    /// <summary>The committed values when the snapshot was taken.</summary>
    public Sequence<long> Snapshot { get; init; }

    /// <summary>A bitmask of the rows that other transactions have changed since the snapshot.</summary>
    public int Changed { get; init; }

    /// <summary>The rows that it has locked, as bits.</summary>
    public int Locked { get; init; }

    /// <summary>The rows that it has written, as bits.</summary>
    public int Written { get; init; }

    /// <summary>The transaction's uncommitted row values.</summary>
    public Sequence<long> Pending { get; init; }

    /// <summary>The rows on whose snapshot version a serializable transaction has a predicate lock, as bits.</summary>
    public int Reads { get; init; }

    /// <summary>The rows whose every version is covered by a predicate lock on their page, as bits.</summary>
    public int PageReads { get; init; }

    /// <summary>For each thread, the rows whose snapshot version its serializable commit replaced, as bits.</summary>
    public Sequence<long> ReplacedBy { get; init; }

    /// <summary>Whether it will fail at its next read, write, or commit, whatever the others do.</summary>
    public bool IsDoomed { get; init; }

    /// <summary>A bitmask of the threads with overlapping serializable transactions.</summary>
    public int Concurrent { get; init; }

    /// <summary>A bitmask of the overlapping transactions that overwrote a version that this one read.</summary>
    public int Overtaken { get; init; }

    /// <summary>The number of serializable transactions that committed before this one.</summary>
    public int Rank { get; init; }

    internal void AddTo(Fingerprint digest)
    {
        digest.Add((int)Level).Add(IsOpen ? 1 : 0).Add(HasSnapshot ? 1 : 0).Add(Snapshot).Add(Changed).Add(Locked)
            .Add(Written).Add(Pending).Add(Reads).Add(Concurrent).Add(Overtaken).Add(Rank);
        if (Level == IsolationLevel.Serializable)
        {
            digest.Add(PageReads).Add(ReplacedBy).Add(IsDoomed ? 1 : 0);
        }
    }
}

/// <summary>Adds lists of numbers to a digest.</summary>
internal static class SequenceDigest
{
    public static Fingerprint Add(this Fingerprint digest, Sequence<long> numbers)
    {
        digest.Add(numbers.Count);
        foreach (var number in numbers)
        {
            digest.Add(number);
        }

        return digest;
    }
}
