using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters;

/// <summary>One step in an untimed cluster, such as a message delivery, timer, or fault.</summary>
/// <param name="Kind">The kind of action.</param>
/// <param name="Process">The affected process or the message's receiver; 0 if not applicable.</param>
/// <param name="Other">The sender of a message, the number of a timer or of a partition; otherwise 0.</param>
/// <param name="Digest">The digest of a message; otherwise 0.</param>
/// <remarks>
/// An action identifies its target by value rather than position, so it keeps its meaning when other actions are
/// removed to shrink a failing run.
/// </remarks>
[StructLayout(LayoutKind.Auto)]
public readonly record struct ClusterAction(ClusterActionKind Kind, int Process, int Other = 0, ulong Digest = 0);

/// <summary>
/// The kinds of cluster actions, in enumeration order. All except deliveries and timers start or end a fault.
/// </summary>
public enum ClusterActionKind
{
    /// <summary>A message arrives.</summary>
    Deliver,

    /// <summary>A message is lost.</summary>
    Drop,

    /// <summary>A message is duplicated.</summary>
    Duplicate,

    /// <summary>A timer fires. In an untimed run, a pending timer can fire at any step.</summary>
    FireTimer,

    /// <summary>A process crashes and loses its volatile state.</summary>
    Crash,

    /// <summary>A crashed process starts again.</summary>
    Restart,

    /// <summary>Links are cut.</summary>
    Partition,

    /// <summary>All links work again.</summary>
    Heal,

    /// <summary>A process stops for a while without knowing it.</summary>
    Pause,

    /// <summary>A paused process resumes.</summary>
    Resume,

    /// <summary>The local clock of a process jumps forward.</summary>
    ClockJump,
}
