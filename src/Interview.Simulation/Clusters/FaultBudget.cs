using System.Runtime.InteropServices;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>
/// The number of faults of each kind that can still occur. It is part of the state, which keeps a search finite.
/// </summary>
/// <param name="Drop">The number of messages that can be lost; at least 0.</param>
/// <param name="Duplicate">The number of messages that can be duplicated; at least 0.</param>
/// <param name="Crash">The number of crashes. Restarts aren't counted.</param>
/// <param name="Partition">The number of partitions. Healing isn't counted.</param>
/// <param name="Pause">The number of process pauses. Resuming isn't counted.</param>
/// <param name="ClockJump">The number of clock jumps.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct FaultBudget(
    int Drop = 0, int Duplicate = 0, int Crash = 0, int Partition = 0, int Pause = 0, int ClockJump = 0)
{
    /// <summary>A fault count that is never decremented.</summary>
    public const int Unlimited = int.MaxValue;

    /// <summary>A budget that allows no faults.</summary>
    public static FaultBudget None => default;

    /// <summary>A budget that allows unlimited faults of every kind.</summary>
    public static FaultBudget Any => new(Unlimited, Unlimited, Unlimited, Unlimited, Unlimited, Unlimited);

    internal FaultBudget After(ClusterActionKind fault) => fault switch
    {
        ClusterActionKind.Drop => this with { Drop = Spend(Drop) },
        ClusterActionKind.Duplicate => this with { Duplicate = Spend(Duplicate) },
        ClusterActionKind.Crash => this with { Crash = Spend(Crash) },
        ClusterActionKind.Partition => this with { Partition = Spend(Partition) },
        ClusterActionKind.Pause => this with { Pause = Spend(Pause) },
        ClusterActionKind.ClockJump => this with { ClockJump = Spend(ClockJump) },
        _ => this,
    };

    internal void AddTo(Fingerprint digest) =>
        digest.Add(Drop).Add(Duplicate).Add(Crash).Add(Partition).Add(Pause).Add(ClockJump);

    internal void Check()
    {
        ThrowIfNegative(Drop, nameof(Drop));
        ThrowIfNegative(Duplicate, nameof(Duplicate));
        ThrowIfNegative(Crash, nameof(Crash));
        ThrowIfNegative(Partition, nameof(Partition));
        ThrowIfNegative(Pause, nameof(Pause));
        ThrowIfNegative(ClockJump, nameof(ClockJump));
    }

    private static int Spend(int left) => left == Unlimited ? left : left - 1;

    private static void ThrowIfNegative(int number, string name) =>
        Cluster.CheckRange(number, 0, Unlimited, name);
}
