using System.Collections.Immutable;

namespace Interview.Judge;

/// <summary>One step of a run: a thread's uninterrupted work on a single line.</summary>
/// <param name="Thread">The thread, as an index into <see cref="Judgment.Threads"/>.</param>
/// <param name="Place">The line.</param>
/// <param name="Did">A short label, with code in backticks: "Waits on `self.changed`".</param>
/// <param name="Told">A full sentence: "Consumer 1 finds `not self.items` true."</param>
/// <remarks>Steps never quote the check's source, because assessments keep it secret.</remarks>
public sealed record RunStep(int Thread, Place Place, string Did, string Told)
{
    /// <summary>The check's comment on the step, such as why it fails.</summary>
    public ImmutableArray<string> Said { get; init; } = [];

    /// <summary>Whether the step is needed to understand the run. Other steps can be collapsed.</summary>
    public bool Matters { get; init; }

    /// <summary>The shared data after the step.</summary>
    public ImmutableArray<Field> Fields { get; init; } = [];

    /// <summary>The arguments and local variables of the running function; empty on a line of the check.</summary>
    public ImmutableArray<Field> Locals { get; init; } = [];

    /// <summary>
    /// Whether the step is an event that the check reports, such as an expiry, instead of a thread's action.
    /// </summary>
    public bool IsEvent { get; init; }

    /// <summary>The nested steps if this step summarizes a finished single-threaded call. Otherwise empty.</summary>
    public ImmutableArray<RunStep> Details { get; init; } = [];

    /// <summary>Each thread's state after the step, in the order of <see cref="Judgment.Threads"/>.</summary>
    public ImmutableArray<ThreadStanding> Standings { get; init; } = [];
}

/// <summary>An attribute or a variable, as a run shows it.</summary>
/// <param name="Name">Its name, such as <c>items</c>.</param>
/// <param name="Value">Its value in at most 200 characters, such as <c>['a1']</c> or <c>held by Producer 1</c>.</param>
/// <param name="Changed">Whether this step changed it.</param>
public sealed record Field(string Name, string Value, bool Changed);

/// <summary>A thread's status and position after a step.</summary>
/// <param name="Status">The thread's scheduling state.</param>
/// <param name="Place">The thread's next line, or null before it starts and after it ends.</param>
/// <param name="WaitsFor">What the thread is blocked on, such as "a notify", or empty if it isn't waiting.</param>
public sealed record ThreadStanding(ThreadStatus Status, Place? Place, string WaitsFor);

/// <summary>The scheduling state of a thread.</summary>
public enum ThreadStatus
{
    /// <summary>The thread hasn't started.</summary>
    NotStarted,

    /// <summary>The thread can take its next step.</summary>
    Ready,

    /// <summary>The thread is blocked until another thread acts.</summary>
    Waiting,

    /// <summary>The thread has returned or crashed.</summary>
    Ended,
}
