using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.MonotonicReads;

/// <summary>The progress of a client's reads.</summary>
/// <param name="Read">The number of the next read, from 0.</param>
/// <param name="Highest">The highest count that it has seen.</param>
/// <param name="Seen">The count that it saw last.</param>
/// <param name="IsDown">Whether A is down.</param>
/// <param name="LossesLeft">How many answers may still be lost.</param>
internal sealed record CountReadState(int Read, int Highest, int Seen, bool IsDown, int LossesLeft) : IDigested
{
    public void AddTo(Fingerprint digest) =>
        digest.Add(Read).Add(Highest).Add(Seen).Add(IsDown ? 1 : 0).Add(LossesLeft);
}
