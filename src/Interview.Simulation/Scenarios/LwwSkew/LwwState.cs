using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.LwwSkew;

/// <summary>The progress of two writes to the same key.</summary>
/// <param name="HasWrittenA">Whether A has written.</param>
/// <param name="HasHeard">Whether the message of A has reached B.</param>
/// <param name="HasWrittenB">Whether B has written.</param>
/// <param name="ToB">The status of replicating A's write to B.</param>
/// <param name="ToA">The status of replicating B's write to A.</param>
/// <param name="Losses">How many messages may still be lost.</param>
internal sealed record LwwState(
    bool HasWrittenA, bool HasHeard, bool HasWrittenB, LwwTransfer ToB, LwwTransfer ToA, int Losses) : IDigested
{
    public void AddTo(Fingerprint digest) => digest
        .Add(HasWrittenA ? 1 : 0).Add(HasHeard ? 1 : 0).Add(HasWrittenB ? 1 : 0)
        .Add((int)ToB).Add((int)ToA).Add(Losses);
}
