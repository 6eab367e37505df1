namespace Interview.Simulation.Tests.Fixtures;

/// <summary>Threads that read a counter and write back what they read, plus 1: increments get lost.</summary>
/// <param name="threads">How many threads, from 1 to <see cref="SharedCounter.MaxThreads"/>.</param>
/// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
public sealed class UnlockedCounter(int threads) : SharedCounter(threads, [CounterStep.Read, CounterStep.Write]);
