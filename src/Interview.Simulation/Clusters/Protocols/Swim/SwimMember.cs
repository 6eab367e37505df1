using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters.Protocols.Swim;

/// <summary>The state of a SWIM group member.</summary>
/// <param name="Views">
/// This member's view of each member. It always sees itself as alive, in its current incarnation.
/// </param>
/// <param name="Period">How many protocol periods it has begun.</param>
/// <param name="Target">The member that it probes in this period, or -1.</param>
/// <param name="IsAnswered">Whether the target has responded, directly or through a proxy.</param>
internal sealed record SwimMember(Sequence<SwimView> Views, int Period, int Target, bool IsAnswered);

/// <summary>One member's view of another's status and incarnation.</summary>
/// <param name="Status">A member's liveness, as seen by another member.</param>
/// <param name="Incarnation">The incarnation number, which only the member itself can increase.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct SwimView(SwimStatus Status, int Incarnation)
{
    /// <summary>Determines whether this view supersedes another view of the same member.</summary>
    /// <remarks>
    /// Das, Gupta and Motivala 2002, section 4.2: dead is final, and suspected overrides alive in the same incarnation.
    /// </remarks>
    public bool Overrides(SwimView other) => (Status, other.Status) switch
    {
        (_, SwimStatus.Dead) => false,
        (SwimStatus.Dead, _) => true,
        (SwimStatus.Suspected, SwimStatus.Alive) => Incarnation >= other.Incarnation,
        _ => Incarnation > other.Incarnation,
    };
}

/// <summary>A member's liveness, as seen by another member.</summary>
public enum SwimStatus
{
    /// <summary>The member is believed to be alive.</summary>
    Alive,

    /// <summary>The member missed a probe and has a limited time to refute the suspicion.</summary>
    Suspected,

    /// <summary>The member has been permanently declared dead.</summary>
    Dead,
}

/// <summary>A SWIM message, which piggybacks the sender's membership view.</summary>
/// <param name="Kind">The message kind.</param>
/// <param name="Origin">The member that started the probe.</param>
/// <param name="Target">The member being probed.</param>
/// <param name="Period">The period of the origin.</param>
/// <param name="Views">What the sender believes of each member.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct SwimMessage(
    SwimMessageKind Kind, int Origin, int Target, int Period, Sequence<SwimView> Views);

/// <summary>The kinds of SWIM messages.</summary>
internal enum SwimMessageKind
{
    /// <summary>Probes whether the target is alive.</summary>
    Ping,

    /// <summary>Acknowledges a ping. A proxy forwards it to the origin.</summary>
    Answer,

    /// <summary>Asks a proxy to ping the target (ping-req).</summary>
    AskToPing,
}
