namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Threads that add 1 to a counter while they hold a lock: no increment gets lost.</summary>
/// <param name="threads">How many threads, from 1 to <see cref="SharedCounter.MaxThreads"/>.</param>
/// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
public sealed class LockedCounter(int threads)
    : SharedCounter(threads, [CounterStep.Lock, CounterStep.Read, CounterStep.Write, CounterStep.Unlock]);
