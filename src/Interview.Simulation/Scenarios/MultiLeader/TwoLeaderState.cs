using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;

namespace Interview.Simulation.Scenarios.MultiLeader;

/// <summary>A write of one key in each of two regions.</summary>
/// <param name="Eggs">The status of the west's write.</param>
/// <param name="Milk">The status of the east's write.</param>
/// <param name="IsMilkLater">Whether the write of the east has the later timestamp.</param>
/// <param name="KnewOther">Whether the later write's region had already seen the earlier write.</param>
/// <param name="Cuts">The number of partitions left.</param>
/// <param name="IsCut">Whether the link is cut.</param>
internal sealed record TwoLeaderState(
    CopyStep Eggs, CopyStep Milk, bool IsMilkLater, bool KnewOther, int Cuts, bool IsCut) : IDigested
{
    /// <summary>Whether the writes are concurrent, and a region has received both.</summary>
    public bool HasMet => !KnewOther && (EastHasBoth || WestHasBoth);

    private bool EastHasBoth => Eggs == CopyStep.Everywhere && Milk != CopyStep.None;

    private bool WestHasBoth => Milk == CopyStep.Everywhere && Eggs != CopyStep.None;

    public void AddTo(Fingerprint digest) => digest
        .Add((int)Eggs).Add((int)Milk).Add(IsMilkLater ? 1 : 0).Add(KnewOther ? 1 : 0).Add(Cuts).Add(IsCut ? 1 : 0);
}
