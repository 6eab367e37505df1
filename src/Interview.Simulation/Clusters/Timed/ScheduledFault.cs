namespace Interview.Simulation.Clusters.Timed;

/// <summary>A fault or recovery scheduled at a virtual time.</summary>
/// <remarks>
/// A fault with no effect, such as crashing a process that is already down, is skipped. At equal times, faults run in
/// the order given, before messages and timers.
/// </remarks>
public sealed record ScheduledFault
{
    private ScheduledFault(long atMicroseconds, ClusterActionKind kind, int process)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(atMicroseconds);
        ArgumentOutOfRangeException.ThrowIfNegative(process);
        AtMicroseconds = atMicroseconds;
        Kind = kind;
        Process = process;
    }

    /// <summary>The time of the fault, in microseconds of true time since the run started.</summary>
    public long AtMicroseconds { get; }

    /// <summary>The kind of fault or recovery.</summary>
    public ClusterActionKind Kind { get; }

    /// <summary>The index of the affected process, or 0 for network faults.</summary>
    public int Process { get; }

    /// <summary>The links cut by a partition.</summary>
    public Cuts Cuts { get; private init; }

    /// <summary>The size of a clock jump in microseconds; negative for a backward jump.</summary>
    public long JumpMicroseconds { get; private init; }

    /// <summary>Schedules a crash, which discards a process's volatile state and timers.</summary>
    /// <param name="atMicroseconds">The time since the run started; at least 0.</param>
    /// <param name="process">The process index.</param>
    public static ScheduledFault Crash(long atMicroseconds, int process) =>
        new(atMicroseconds, ClusterActionKind.Crash, process);

    /// <summary>Schedules the restart of a crashed process.</summary>
    /// <param name="atMicroseconds">The time since the run started; at least 0.</param>
    /// <param name="process">The process index.</param>
    public static ScheduledFault Restart(long atMicroseconds, int process) =>
        new(atMicroseconds, ClusterActionKind.Restart, process);

    /// <summary>
    /// Schedules a pause that the process can't detect. Its messages and timers queue until it resumes.
    /// </summary>
    /// <param name="atMicroseconds">The time since the run started; at least 0.</param>
    /// <param name="process">The process index.</param>
    public static ScheduledFault Pause(long atMicroseconds, int process) =>
        new(atMicroseconds, ClusterActionKind.Pause, process);

    /// <summary>Schedules a paused process to resume, starting with its queued messages and timers.</summary>
    /// <param name="atMicroseconds">The time since the run started; at least 0.</param>
    /// <param name="process">The process index.</param>
    public static ScheduledFault Resume(long atMicroseconds, int process) =>
        new(atMicroseconds, ClusterActionKind.Resume, process);

    /// <summary>
    /// Schedules a partition that replaces any earlier one. Messages sent or arriving on cut links are lost.
    /// </summary>
    /// <param name="atMicroseconds">The time since the run started; at least 0.</param>
    /// <param name="cuts">The links to cut.</param>
    public static ScheduledFault Partition(long atMicroseconds, Cuts cuts) =>
        new(atMicroseconds, cuts.IsNone ? ClusterActionKind.Heal : ClusterActionKind.Partition, 0) { Cuts = cuts };

    /// <summary>Schedules the repair of all cut links.</summary>
    /// <param name="atMicroseconds">The time since the run started; at least 0.</param>
    public static ScheduledFault Heal(long atMicroseconds) => new(atMicroseconds, ClusterActionKind.Heal, 0);

    /// <summary>Schedules a jump in a process's clock.</summary>
    /// <param name="atMicroseconds">The time since the run started; at least 0.</param>
    /// <param name="process">The process index.</param>
    /// <param name="byMicroseconds">The size of a clock jump in microseconds; negative for a backward jump.</param>
    public static ScheduledFault ClockJump(long atMicroseconds, int process, long byMicroseconds) =>
        new(atMicroseconds, ClusterActionKind.ClockJump, process) { JumpMicroseconds = byMicroseconds };
}
