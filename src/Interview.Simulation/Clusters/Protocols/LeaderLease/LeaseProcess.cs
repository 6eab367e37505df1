using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.LeaderLease;

/// <summary>The volatile state of a lease grantor or holder.</summary>
internal closed record LeaseProcess;

/// <summary>The state of a grantor.</summary>
/// <param name="Promised">The process to which it has promised the lease, <see cref="Nobody"/> or
/// <see cref="Unknown"/>.</param>
internal sealed record LeaseGrantor(int Promised) : LeaseProcess
{
    /// <summary>Indicates that the lease isn't granted to any process.</summary>
    public const int Nobody = -1;

    /// <summary>Indicates that a crash may have erased an active grant.</summary>
    public const int Unknown = -2;
}

/// <summary>The state of a process that competes for the lease.</summary>
/// <param name="Round">The number of times that the process has requested the lease.</param>
/// <param name="Grants">A bitmask of the grantors that granted the lease in this round.</param>
/// <param name="IsHolding">Whether the process believes it holds the lease and can serve reads locally.</param>
internal sealed record LeaseHolder(int Round, ulong Grants, bool IsHolding) : LeaseProcess;

/// <summary>A lease request or grant.</summary>
/// <param name="IsGrant">True for a grant; false for a request.</param>
/// <param name="Round">The requester's round number.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct LeaseMessage(bool IsGrant, int Round);
