using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.ReadYourWrites;

/// <summary>The progress of a client's reads and of its write's replication.</summary>
/// <param name="Second">The time of the next read, in seconds after the write.</param>
/// <param name="Copies">Which replicas have the write, one bit each.</param>
/// <param name="Down">The replica that is down, from 0; -1 for none.</param>
/// <param name="IsStale">Whether a read has missed the write.</param>
internal sealed record ReplicaReadState(int Second, int Copies, int Down, bool IsStale) : IDigested
{
    public bool Has(int replica) => (Copies & (1 << replica)) != 0;

    public void AddTo(Fingerprint digest) => digest.Add(Second).Add(Copies).Add(Down).Add(IsStale ? 1 : 0);
}
