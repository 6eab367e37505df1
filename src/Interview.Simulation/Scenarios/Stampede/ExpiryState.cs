using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.Stampede;

/// <summary>One expiry of a key, and the requests that arrive before the cache is refilled.</summary>
/// <param name="IsExpired">Whether the value has expired.</param>
/// <param name="Requests">The number of individually modeled requests that have arrived.</param>
/// <param name="Computing">How many of them compute the value.</param>
/// <param name="HasOthers">Whether all remaining requests, for this key and others, have arrived.</param>
/// <param name="IsFresh">Whether the cache holds a new value.</param>
internal sealed record ExpiryState(bool IsExpired, int Requests, int Computing, bool HasOthers, bool IsFresh)
    : IDigested
{
    public void AddTo(Fingerprint digest) => digest
        .Add(IsExpired ? 1 : 0).Add(Requests).Add(Computing).Add(HasOthers ? 1 : 0).Add(IsFresh ? 1 : 0);
}
