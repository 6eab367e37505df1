using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.LogicalClocks;

/// <summary>The progress of each process in a script.</summary>
/// <param name="Done">How many events of each process have happened.</param>
/// <param name="Lost">The messages that do not arrive, one bit each.</param>
internal sealed record ScriptState(Sequence<int> Done, int Lost) : IDigested
{
    public void AddTo(Fingerprint digest)
    {
        digest.Add(Lost);
        foreach (var count in Done)
        {
            digest.Add(count);
        }
    }
}
