using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.StaleLeader;

/// <summary>The current leader, and the progress of the write and the read.</summary>
/// <param name="Stage">The number of timeline stages that have begun.</param>
/// <param name="UnderWay">The in-flight message, if any.</param>
/// <param name="IsCut">Whether S1 is cut off now.</param>
/// <param name="NewLeads">Whether S2 was elected.</param>
/// <param name="IsStored">Whether a majority has stored the new value.</param>
/// <param name="IsAcknowledged">Whether the writer has received the acknowledgment.</param>
/// <param name="Answer">The read's result, or null before the read.</param>
/// <param name="IsStale">Whether the read missed a previously acknowledged write.</param>
/// <param name="Losses">How many messages may still be lost.</param>
internal sealed record StaleLeaderState(
    int Stage,
    StaleLeaderMessage UnderWay,
    bool IsCut,
    bool NewLeads,
    bool IsStored,
    bool IsAcknowledged,
    string? Answer,
    bool IsStale,
    int Losses) : IDigested
{
    public void AddTo(Fingerprint digest) => digest
        .Add(Stage).Add((int)UnderWay).Add(IsCut ? 1 : 0).Add(NewLeads ? 1 : 0).Add(IsStored ? 1 : 0)
        .Add(IsAcknowledged ? 1 : 0).Add(Answer ?? string.Empty).Add(IsStale ? 1 : 0).Add(Losses);
}
