using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.FailoverLoss;

/// <summary>How many writes a leader and its two replicas have.</summary>
/// <param name="Sent">Writes that the client has sent, all of them stored by the leader.</param>
/// <param name="Near">Writes that R1 has stored.</param>
/// <param name="Far">Writes that R2 has stored.</param>
/// <param name="Acknowledged">Writes acknowledged to the client.</param>
/// <param name="IsDown">Whether the leader has died.</param>
/// <param name="Leader">The promoted replica (1 or 2), or 0 if there is none yet.</param>
internal sealed record FailoverState(int Sent, int Near, int Far, int Acknowledged, bool IsDown, int Leader) : IDigested
{
    public int Has(int replica) => replica == 1 ? Near : Far;

    public void AddTo(Fingerprint digest) =>
        digest.Add(Sent).Add(Near).Add(Far).Add(Acknowledged).Add(IsDown ? 1 : 0).Add(Leader);
}
