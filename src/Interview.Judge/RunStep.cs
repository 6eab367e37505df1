using System.Collections.Immutable;

namespace Interview.Judge;

/// <summary>What one thread does on one line before another line or thread has its turn.</summary>
/// <param name="Thread">The thread, as an index into <see cref="Judgment.Threads"/>.</param>
/// <param name="Place">The line.</param>
/// <param name="Did">A few words for a list, with code between backticks: "Waits on `self.changed`".</param>
/// <param name="Told">All of it as a sentence: "Consumer 1 finds `not self.items` true."</param>
/// <remarks>A step on a line of the check never quotes the check, which an assessment keeps to itself.</remarks>
public sealed record RunStep(int Thread, Place Place, string Did, string Told)
{
    /// <summary>The check's comment on the step, such as why it fails.</summary>
    public ImmutableArray<string> Said { get; init; } = [];

    /// <summary>Whether a reader needs it to understand the run; the others can be folded.</summary>
    public bool Matters { get; init; }

    /// <summary>The shared data after the step.</summary>
    public ImmutableArray<Field> Fields { get; init; } = [];

    /// <summary>The arguments and local variables of the running function; empty on a line of the check.</summary>
    public ImmutableArray<Field> Locals { get; init; } = [];

    /// <summary>Whether it's an event that the check reports, such as an expiry, and not the thread's doing.</summary>
    public bool IsEvent { get; init; }

    /// <summary>If it summarizes a finished single-threaded call, the steps of that call; otherwise empty.</summary>
    public ImmutableArray<RunStep> Details { get; init; } = [];

    /// <summary>Where each thread stands after the step, in the order of <see cref="Judgment.Threads"/>.</summary>
    public ImmutableArray<ThreadStanding> Standings { get; init; } = [];
}

/// <summary>An attribute or a variable, as a run shows it.</summary>
/// <param name="Name">Its name, such as <c>items</c>.</param>
/// <param name="Value">Its value in at most 200 characters, such as <c>['a1']</c> or <c>held by Producer 1</c>.</param>
/// <param name="Changed">Whether this step changed it.</param>
public sealed record Field(string Name, string Value, bool Changed);

/// <summary>Where a thread stands.</summary>
/// <param name="Status">What it can do.</param>
/// <param name="Place">Its next line; null before it starts and after it ends.</param>
/// <param name="WaitsFor">What it waits for, such as "a notify"; empty unless it waits.</param>
public sealed record ThreadStanding(ThreadStatus Status, Place? Place, string WaitsFor);

/// <summary>What a thread can do.</summary>
public enum ThreadStatus
{
    /// <summary>It hasn't been started yet.</summary>
    NotStarted,

    /// <summary>It can take its next step.</summary>
    Ready,

    /// <summary>It can't go on until another thread does something.</summary>
    Waiting,

    /// <summary>It has returned or crashed.</summary>
    Ended,
}
