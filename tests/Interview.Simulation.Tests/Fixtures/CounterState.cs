using System.Collections.Immutable;
using System.Runtime.InteropServices;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Tests.Fixtures;

/// <summary>A counter in shared memory, and the threads that add 1 to it.</summary>
/// <param name="Counter">The counter's value.</param>
/// <param name="Threads">The threads, in order.</param>
public sealed record CounterState(int Counter, ImmutableArray<CounterThread> Threads)
{
    /// <inheritdoc/>
    public bool Equals(CounterState? other) =>
        other is not null && Counter == other.Counter && Threads.AsSpan().SequenceEqual(other.Threads.AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)Fingerprint());

    internal ulong Fingerprint()
    {
        var digest = new Fingerprint().Add(Counter);
        foreach (var thread in Threads)
        {
            digest.Add(thread.StepsDone).Add(thread.Seen);
        }

        return digest.Value;
    }
}

/// <summary>A thread that adds 1 to a counter.</summary>
/// <param name="StepsDone">How many steps of its program it has done.</param>
/// <param name="Seen">The value that the thread read, or 0 before its read.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CounterThread(int StepsDone, int Seen);

/// <summary>The next step of a thread.</summary>
/// <param name="Thread">The thread's number, from 0.</param>
/// <param name="Step">The operation to perform.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct CounterAction(int Thread, CounterStep Step);

/// <summary>The atomic steps of a thread that increments a shared counter.</summary>
public enum CounterStep
{
    /// <summary>Acquires the lock, which must be free.</summary>
    Lock,

    /// <summary>Reads the counter.</summary>
    Read,

    /// <summary>Writes the value read, plus 1.</summary>
    Write,

    /// <summary>Releases the lock.</summary>
    Unlock,
}
