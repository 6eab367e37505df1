namespace Interview.Simulation.Programs;

/// <summary>Specifies what counts as a distinct run of a program. Each option gives a different count.</summary>
public enum Counting
{
    /// <summary>
    /// Counts all (nk)!/(k!)^n interleavings that preserve each thread's order. A blocked step runs as soon as it is
    /// unblocked, an ended thread's steps do nothing, and a compare-and-set retries within its own step.
    /// </summary>
    Schedules,

    /// <summary>
    /// Counts maximal sequences of steps that actually run. Blocked and ended threads take no steps, and each retry is
    /// a separate step.
    /// </summary>
    Executions,

    /// <summary>
    /// Like <see cref="Executions"/>, but a request that blocks also counts as a step. Waiters resume in FIFO order
    /// within the step that unblocks them.
    /// </summary>
    Requests,
}
